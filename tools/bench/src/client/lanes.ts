import type { Work } from '../load.js';

/** Sends one request and calls back when it is answered. */
export type Lane = (done: () => void) => void;

/**
 * Runs several sequences of requests concurrently for a duration; each sends its next request when it has the
 * response.
 * Waits for the pending responses at the end.
 * @param count  ends the run after this many requests, but each lane sends one
 */
export function runLanes(
  lanes: readonly Lane[],
  seconds: number,
  count: number = Number.POSITIVE_INFINITY,
): Promise<Work & { latenciesMs: Float64Array }> {
  return new Promise((resolve) => {
    const latencies: number[] = [];
    const startedAt = performance.now();
    const endAt = startedAt + seconds * 1e3;
    let busy = lanes.length;
    for (const lane of lanes) {
      let sentAt = startedAt;
      const done = (): void => {
        const now = performance.now();
        latencies.push(now - sentAt);
        sentAt = now;
        if (now < endAt && latencies.length + busy <= count) {
          lane(done);
        } else if (--busy === 0) {
          const took = (now - startedAt) / 1e3;
          resolve({ count: latencies.length, seconds: took, latenciesMs: Float64Array.from(latencies).sort() });
        }
      };
      lane(done);
    }
  });
}
