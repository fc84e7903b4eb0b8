import { noopLogger } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { expect, it } from 'vitest';
import type { KnownMember } from './bootstrap.js';
import { awaitRebuild, isAddedAnew, type Removal, type ReplacementPorts } from './replacement.js';

const peerUrls = ['http://10.0.0.3:2380'];

/** Runs a search for a minute. @returns 'waits' if it has not ended then */
async function within<T>(search: (ports: ReplacementPorts) => Promise<T>, ports: Partial<ReplacementPorts>) {
  const clock = new ManualClock();
  const down = () => Promise.reject(new Error('down'));
  const { signal } = new AbortController();
  const all = {
    id: 3n,
    others: [['0'], ['1']],
    removalAt: down,
    membersOf: down,
    logger: noopLogger,
    signal,
    ...ports,
  };
  const result = search({ ...all, clock });
  return Promise.race([result, clock.advance(60_000).then(() => 'waits')]);
}

type Answer = Removal['state'] | 'etcd' | 'down';

it.each<[own: Removal['state'], answers: Answer[], outcome: string]>([
  ['member', ['joining', 'down'], 'joins'],
  ['member', ['removed', 'joining'], 'joins'],
  ['adding', ['etcd', 'joining'], 'joins'],
  ['member', ['joining', 'done'], 'ends'],
  ['adding', ['abandoned', 'adding'], 'ends'],
  ['member', ['member', 'removed'], 'ends'],
  ['removed', ['down', 'down'], 'ends'],
  ['member', ['etcd', 'etcd'], 'ends'],
  ['member', ['etcd', 'down'], 'ends'],
  ['member', ['down', 'down'], 'waits'],
  ['member', ['adding', 'etcd'], 'waits'],
  ['adding', ['etcd', 'down'], 'waits'],
])('a removed member that knows %s and hears %j %s', async (own, answers, outcome) => {
  const result = await within((ports) => awaitRebuild({ state: own, peerUrls }, ports), {
    async removalAt([index]) {
      const state = answers[Number(index)]!;
      if (state === 'down') throw new Error('down');
      return state === 'etcd' ? undefined : { state, peerUrls };
    },
  });
  expect(result).toEqual({ joins: peerUrls, ends: undefined, waits: 'waits' }[outcome]);
});

it('an address counts as added anew if it has another id, and has not been started', async () => {
  const member = (id: bigint, isStarted: boolean): KnownMember => ({
    id,
    name: '',
    peerUrls,
    clientUrls: isStarted ? ['http://a:1'] : [],
  });
  const search = (...lists: readonly KnownMember[][]) => {
    let requests = 0;
    const membersOf = async () => ({ clusterId: 1n, members: lists[Math.min(requests++, lists.length - 1)]! });
    return within((ports) => isAddedAnew(peerUrls, ports), { others: [['0']], membersOf });
  };
  expect(await search([member(3n, true)], [], [member(4n, false)])).toBe(true);
  expect(await search([member(3n, false)])).toBe(false);
  expect(await search([member(4n, true)])).toBe(false);
  expect(await search([])).toBe(false);
});
