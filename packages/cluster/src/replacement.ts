/** How a removed member finds out whether a new member at its address is meant to be its own process. */
import { type Clock, type Logger, pause } from '@kontiki/std';
import { findAdded, type RunningCluster } from './bootstrap.js';
import type { Membership } from './membership.js';
import { REBUILD_PHASES, type RebuildPhase } from './rebuild.js';

/** What one member knows about the removal of another. `member`: nothing, or not yet. `removed`: there is no rebuild. */
export type Removal =
  { readonly state: 'member' | 'removed' } | { readonly state: RebuildPhase; readonly peerUrls: readonly string[] };

/** From the least informed answer to the most informed one. */
const STATES: readonly Removal['state'][] = ['member', 'removed', ...REBUILD_PHASES];

export function removalOf(membership: Membership, id: bigint): Removal {
  const rebuild = membership.rebuildOf(id);
  if (rebuild !== undefined) return { state: rebuild.phase, peerUrls: rebuild.peerUrls };
  return { state: membership.isRemoved(id) ? 'removed' : 'member' };
}

export interface ReplacementPorts {
  /** Id of the removed member. */
  readonly id: bigint;
  /** Peer URLs of the other members. */
  readonly others: readonly (readonly string[])[];
  /** Resolves with `undefined` if the member does not know rebuilds. Rejects if it does not respond. */
  removalAt(peerUrls: readonly string[]): Promise<Removal | undefined>;
  /** Rejects if the member does not respond. */
  membersOf(peerUrls: readonly string[]): Promise<RunningCluster>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly signal: AbortSignal;
}

const ATTEMPTS = 10;
const PAUSE_MS = 500;

/**
 * Waits until a rebuild has added the address of a removed member anew. Waits also while no member responds.
 *
 * @param own  what the removed member knows itself
 * @returns the peer URLs of the replacement; `undefined` if no rebuild waits for this process
 * @throws the signal's reason
 */
export async function awaitRebuild(own: Removal, ports: ReplacementPorts): Promise<readonly string[] | undefined> {
  const { others, removalAt, clock, logger, signal } = ports;
  if (own.state === 'removed' || others.length === 0) return undefined;
  let isRecorded = own.state !== 'member';
  for (let attempt = 1; ; attempt++) {
    const responses = await responsesOf(others, removalAt);
    const best = responses.reduce<Removal>(
      (a, b) => (b !== undefined && STATES.indexOf(b.state) > STATES.indexOf(a.state) ? b : a),
      { state: 'member' },
    );
    if (best.state === 'joining') return best.peerUrls;
    isRecorded ||= best.state === 'adding';
    if (STATES.indexOf(best.state) > STATES.indexOf('joining')) return undefined;
    if (!isRecorded) {
      if (best.state === 'removed') return undefined;
      // Members of etcd cannot tell. One that can gets some time to respond.
      const unaware = responses.filter((response) => response === undefined).length;
      if (unaware === others.length || (unaware > 0 && attempt >= ATTEMPTS)) return undefined;
    }
    if (attempt === ATTEMPTS) {
      logger.warn(
        isRecorded
          ? 'this member is being rebuilt, and waits for the others to add its address anew'
          : 'this member was removed, and waits for another one to tell whether it is being rebuilt',
      );
    }
    await pause(clock, PAUSE_MS, signal);
  }
}

/**
 * For `--rejoin`: whether somebody adds the peer URLs of a removed member anew within some seconds.
 * @throws the signal's reason
 */
export async function isAddedAnew(peerUrls: readonly string[], ports: ReplacementPorts): Promise<boolean> {
  const { id, others, membersOf, clock, signal } = ports;
  for (let attempt = 1; others.length > 0; attempt++) {
    const clusters = await responsesOf(others, membersOf);
    if (clusters.some((cluster) => findAdded(cluster, peerUrls, id) !== undefined)) return true;
    if (attempt === ATTEMPTS) break;
    await pause(clock, PAUSE_MS, signal);
  }
  return false;
}

async function responsesOf<T>(
  members: readonly (readonly string[])[],
  ask: (peerUrls: readonly string[]) => Promise<T>,
): Promise<T[]> {
  const responses = await Promise.allSettled(members.map((peerUrls) => ask(peerUrls)));
  return responses.flatMap((response) => (response.status === 'fulfilled' ? [response.value] : []));
}
