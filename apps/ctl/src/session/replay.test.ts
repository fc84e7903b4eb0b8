import { createClient, type Endpoint, type Transport } from '@kontiki/client';
import * as internal from '@kontiki/client/internal';
import { errors, rpc } from '@kontiki/proto';
import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { Log } from '../process/log.js';
import { historyOf } from './replay.js';
import { Session } from './session.js';
import type { Settings } from './settings.js';

const FAILURES = {
  down: { message: 'connect ECONNREFUSED', grpcCode: 14, unsent: true },
  reset: { message: 'connection reset', grpcCode: 14 },
  behind: { message: 'etcdserver: this member has fallen behind its cluster; use another member', grpcCode: 14 },
  learner: { message: errors.etcdErrors.NotSupportedForLearner.message, grpcCode: 9 },
  denied: { message: errors.etcdErrors.PermissionDenied.message, grpcCode: 7 },
};

/** What an endpoint does with each stream, after it has sent `after` changes. Default: it serves. */
interface Member {
  readonly fault?: keyof typeof FAILURES | 'hangs';
  readonly after?: number;
}

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Reads a history that has a change for each of `revisions`. @returns the indexes of the changes that arrive */
async function replay(revisions: readonly number[], members: readonly Member[]): Promise<number[]> {
  vi.useFakeTimers();
  const events = revisions.map((modRevision, i) => ({ kv: { key: Uint8Array.of(i), modRevision } }));
  const transport = ({ address }: Endpoint): Transport => ({
    unary: () => Promise.reject(new Error('only streams are served')),
    async close() {},
    stream() {
      const { fault, after = 0 } = members[Number(address[1])]!;
      const canceled = Promise.withResolvers<void>();
      let [waiting, left] = [events, fault === undefined ? Infinity : after];
      return {
        send(bytes) {
          const request = rpc.WatchRequest.decode(bytes).requestUnion;
          if (request?.$case === 'createRequest')
            waiting = events.filter(({ kv }) => kv.modRevision >= request.value.startRevision);
          return true;
        },
        async receive() {
          if (left-- > 0)
            return [rpc.WatchResponse.encode(rpc.WatchResponse.create({ events: waiting.splice(0, 1) })).finish()];
          if (fault !== 'hangs') throw Object.assign(new Error(), FAILURES[fault!]);
          await canceled.promise;
          throw Object.assign(new Error('context canceled'), { grpcCode: 1 });
        },
        cancel: () => canceled.resolve(),
        async drained() {},
        end() {},
      };
    },
  });
  vi.spyOn(internal, 'createClientWithSetting').mockImplementation((options) =>
    createClient({ ...options, transport }),
  );
  const settings = { endpoints: members.map((_, i) => `m${i}:2379`), keepalive: { timeMs: 0, timeoutMs: 0 } };
  await using session = await Session.open(settings as unknown as Settings, new Log({ write: () => {} }));
  const indexes: number[] = [];
  const read = async (): Promise<void> => {
    for await (const { changes } of historyOf(session, { timeoutMs: 1000 }).watch({ from: '\0', end: '\0' }, 1)) {
      indexes.push(...changes.map(({ key }) => key.charCodeAt(0)));
      if (indexes.length >= revisions.length) break;
    }
  };
  let isDone = false;
  const result = read().finally(() => (isDone = true));
  result.catch(() => {});
  while (!isDone) await vi.advanceTimersByTimeAsync(100);
  await result;
  return indexes;
}

const faultyMember = fc.oneof(
  fc.record({ fault: fc.constantFrom('down', 'learner', 'hangs') }),
  fc.record({ fault: fc.constantFrom('reset', 'behind'), after: fc.nat(8) }),
);

it('one endpoint that serves is enough for each change to arrive once, also of a revision that was cut short', () =>
  fc.assert(
    fc.asyncProperty(
      fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 1 }),
      fc.array(faultyMember, { maxLength: 4 }),
      fc.nat(4),
      async (revisions, faulty: Member[], at) => {
        expect(await replay(revisions.toSorted(), faulty.toSpliced(at, 0, {}))).toEqual(revisions.map((_, i) => i));
      },
    ),
  ));

it('it continues at another endpoint if a member becomes silent halfway', async () => {
  expect(await replay([1, 2, 2], [{ fault: 'hangs', after: 2 }, {}])).toEqual([0, 1, 2]);
});

it.each([
  ['behind', 'use another member'],
  ['learner', 'not supported for learner'],
  ['hangs', 'context deadline exceeded'],
] as const)('it fails if no endpoint serves: %s', async (fault, message) => {
  await expect(replay([1], [{ fault }, { fault }])).rejects.toThrow(message);
});

it('it does not ask another endpoint for what a member has denied', async () => {
  await expect(replay([1], [{ fault: 'denied' }, {}])).rejects.toThrow('permission denied');
});
