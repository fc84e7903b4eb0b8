import { rpc } from '@kontiki/proto';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { historyOf } from './replay.js';
import type { Session } from './session.js';

const SENT_AWAY = 'etcdserver: this member has fallen behind its cluster; use another member';

/** Reads a history whose streams fail after `limits` changes each. @returns the indexes of the changes that arrive */
async function replay(revisions: readonly number[], limits: number[], message = SENT_AWAY): Promise<number[]> {
  const events = revisions.map((modRevision, i) => ({ kv: { key: Uint8Array.of(i), modRevision } }));
  const stream = async () => {
    let [waiting, limit] = [events, limits.shift() ?? Number.POSITIVE_INFINITY];
    return {
      send(bytes: Uint8Array) {
        const request = rpc.WatchRequest.decode(bytes).requestUnion;
        if (request?.$case !== 'createRequest') return;
        waiting = events.filter(({ kv }) => kv.modRevision >= request.value.startRevision);
      },
      async receive() {
        if (limit-- === 0) throw Object.assign(new Error(message), { grpcCode: 14 });
        return [rpc.WatchResponse.encode(rpc.WatchResponse.create({ events: waiting.splice(0, 1) })).finish()];
      },
      cancel() {},
    };
  };
  const session = { client: { stream }, settings: { endpoints: ['a', 'b', 'c'] } } as unknown as Session;
  const indexes: number[] = [];
  for await (const { changes } of historyOf(session, { timeoutMs: 1000 }).watch({ from: '\0', end: '\0' }, 1)) {
    indexes.push(...changes.map(({ key }) => key.charCodeAt(0)));
    if (indexes.length >= revisions.length) break;
  }
  return indexes;
}

it('a history that members send away has each change once, also of a revision that was cut short', () =>
  fc.assert(
    fc.asyncProperty(
      fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 1 }),
      fc.array(fc.nat(8), { maxLength: 3 }),
      async (revisions, limits) => {
        expect(await replay(revisions.toSorted(), [...limits])).toEqual(revisions.map((_, i) => i));
      },
    ),
  ));

it('it fails if every member sends it away, and for any other error', async () => {
  await expect(replay([1], [0, 0, 0, 0])).rejects.toThrow(SENT_AWAY);
  await expect(replay([1], [0], 'connection reset')).rejects.toThrow('connection reset');
});
