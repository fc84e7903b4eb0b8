import { setTimeout as sleep } from 'node:timers/promises';
import { rpc } from '@kontiki/proto';
import { UnaryCalls } from './calls.js';
import type { Target } from './connection.js';

/**
 * Sends serializable gets a millisecond apart until `work` has ended. They need no disk, so the slowest shows how long the server did not
 * read its sockets.
 * @returns its latency in milliseconds
 */
export async function longestTurnMs(target: Target, work: Promise<unknown>): Promise<number> {
  let hasEnded = false;
  const end = (): void => {
    hasEnded = true;
  };
  work.then(end, end);
  const get = rpc.RangeRequest.encode(rpc.RangeRequest.create({ key: Buffer.from('x'), serializable: true })).finish();
  const calls = await UnaryCalls.open(target, '/etcdserverpb.KV/Range');
  try {
    let longestMs = 0;
    while (!hasEnded) {
      const sentAt = performance.now();
      const response = await new Promise((resolve) => calls.call(get, resolve));
      if (response === undefined) throw new Error(`a get failed: ${calls.failure ?? 'no response'}`);
      longestMs = Math.max(longestMs, performance.now() - sentAt);
      await sleep(1);
    }
    return longestMs;
  } finally {
    calls.close();
  }
}
