import { Deferred } from '@kontiki/std';
import { beforeEach, expect, it } from 'vitest';
import { RenewalStream } from './renewal-stream.js';

let alone: boolean;
let open: boolean;
let revision: number;
/** Batches of renewals, and the promises that complete them. */
let rounds: { ids: readonly bigint[]; go: Deferred<void>; signal: AbortSignal | undefined }[];
let answers: string[];
let failures: unknown[];
let stream: RenewalStream;

const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

beforeEach(() => {
  alone = false;
  open = true;
  revision = 1;
  rounds = [];
  answers = [];
  failures = [];
  stream = new RenewalStream({
    readBarrier: async () => {},
    leases: {
      authRevision: 0,
      renewNow: () => (alone ? 10 : undefined),
      async renewAll(ids, respond, signal) {
        const go = new Deferred<void>();
        rounds.push({ ids, go, signal });
        await go.promise;
        for (const id of ids) await respond(id, 10);
      },
    },
    revision: () => revision,
    respond: (at, id, ttlSeconds) => void answers.push(`${id} for ${ttlSeconds} at ${at}`),
    isOpen: () => open,
    admit: async (id) => {
      if (id < 0n) throw new Error('not yours');
    },
    fail: (error) => void failures.push(error),
  });
});

it('responds synchronously if nothing has to be awaited', () => {
  alone = true;
  expect(stream.renew(1n)).toBeUndefined();
  expect(answers).toEqual(['1 for 10 at 1']);
});

it('renews requests that arrive together in one batch, and those that arrive meanwhile in the next', async () => {
  for (const id of [1n, 2n, 3n]) stream.renew(id);
  await settle();
  for (const id of [4n, 5n]) stream.renew(id);
  revision = 2;
  // Renewing it synchronously would change the order of the responses.
  alone = true;
  stream.renew(6n);
  expect(rounds.map(({ ids }) => ids)).toEqual([[1n, 2n, 3n]]);
  rounds[0]!.go.resolve();
  await settle();
  rounds[1]!.go.resolve();
  await stream.settled();
  expect(answers).toEqual(
    [1, 2, 3].map((id) => `${id} for 10 at 1`).concat([4, 5, 6].map((id) => `${id} for 10 at 2`)),
  );
  stream.renew(7n);
  expect(answers).toHaveLength(7);
});

it('pauses reading when the queue is full', async () => {
  let waits: void | Promise<void>;
  let count = 0n;
  while ((waits = stream.renew(++count)) === undefined && count < 5000n);
  expect(count).toBe(1000n);
  await settle();
  await waits;
});

it('responds to the requests before one that is not permitted, and fails then', async () => {
  open = false;
  for (const id of [1n, 2n, -3n, 4n]) stream.renew(id);
  await settle();
  rounds[0]!.go.resolve();
  await stream.settled();
  expect(answers).toHaveLength(2);
  expect(failures).toEqual([new Error('not yours')]);
});

it('cancelling aborts the renewals in progress, and reports no failure', async () => {
  stream.renew(1n);
  await settle();
  stream.cancel();
  await stream.settled();
  expect(rounds[0]!.signal?.aborted).toBe(true);
  rounds[0]!.go.reject(rounds[0]!.signal?.reason);
  await settle();
  expect(failures).toEqual([]);
});
