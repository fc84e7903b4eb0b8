import { errors } from '@kontiki/proto';
import { toFailure } from '../call-errors.js';
import { decideRetry } from '../policy/retry.js';
import type { MessageStream, TransportFailure } from '../transport.js';
import type { CallExecutor } from './call-executor.js';

/** A stream whose requests are safe to send again. */
export interface StreamRead<Item> {
  readonly path: string;
  /** How long attempts are repeated without progress. There is at least one for each endpoint. */
  readonly timeoutMs: number;
  /** Ends all attempts. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Makes one attempt: sends the requests and yields what arrives. It must yield for the first response, which shows
   * that the endpoint does not hang. An error without a `grpcCode` ends all attempts.
   */
  read(stream: MessageStream): AsyncIterable<Item>;
  /** Whether a later attempt continues after this item. Default: each attempt starts anew. */
  isProgress?(item: Item): boolean;
}

const RANDOM_STEPS = 1024;

/**
 * Reads a stream from any endpoint that serves it, by the rules for a unary read: an endpoint that is down, hangs or
 * refuses is passed over.
 *
 * @throws the error of the last attempt
 */
export async function* readStream<Item>(
  calls: CallExecutor,
  endpoints: number,
  { path, timeoutMs, signal, read, isProgress }: StreamRead<Item>,
): AsyncGenerator<Item, void> {
  const { clock, random, backoff, attemptsMax } = calls.options;
  let sinceMs = clock.monotonic();
  for (let attempts = 1; ; attempts++) {
    const open = await calls.stream(path, signal);
    let isHung = false;
    const leave = (): void => {
      isHung = true;
      open.hung();
      open.stream.cancel();
    };
    // Doubles with each round, in case all members are only slow.
    const patienceMs = (timeoutMs / 2) * 2 ** Math.floor((attempts - 1) / endpoints);
    const silence = endpoints > 1 ? clock.after(patienceMs, leave) : undefined;
    let cause: unknown;
    try {
      for await (const item of read(open.stream)) {
        silence?.cancel();
        yield item;
        if (isProgress?.(item)) [attempts, sinceMs] = [1, clock.monotonic()];
      }
      if (!isHung) return;
    } catch (error) {
      if (!isHung && (error as Partial<TransportFailure>).grpcCode === undefined) throw error;
      cause = error;
    } finally {
      silence?.cancel();
      open.stream.cancel();
    }
    if (isHung) cause = timedOut();
    const { error, isFinal } = await open.failed(cause);
    if (isFinal) throw error.code === 'MISCONFIGURED' ? error : cause;
    const leftMs = attempts < endpoints ? Infinity : sinceMs + timeoutMs - clock.monotonic();
    const call = { isRepeatable: true, attempts, attemptsMax, endpoints, leftMs };
    const decision = decideRetry(toFailure(cause), call, backoff, random.int(RANDOM_STEPS) / RANDOM_STEPS);
    if (decision.kind === 'over' || leftMs <= 0) throw cause;
    // A stale token has been renewed by now.
    const delayMs = decision.kind === 'again' ? decision.delayMs : backoff.baseMs;
    if (delayMs > 0) await calls.sleep(delayMs, signal).catch(() => Promise.reject(cause));
  }
}

function timedOut(): Error {
  const { code, message } = errors.etcdErrors.ContextDeadlineExceeded;
  return Object.assign(new Error(message), { grpcCode: code });
}
