/*
 * The remaining times of leases, in two forms. Checkpoints are etcd's form, which only its feature gate writes.
 * Countdowns are ours, in fields that etcd and earlier releases ignore.
 *
 * A countdown is safe only if every renewal since has removed it on this member. So countdowns belong to a series,
 * which a member has either completely or not at all, and which ends at the first sign of a gap: see
 * `docs/internals/raft.md#lease-countdowns`.
 */
import { encodeRequest, headerOf } from '@kontiki/datadir';
import type { internal, rpc } from '@kontiki/proto';
import type { Request } from '@kontiki/rules';
import { revisionHeader } from '@kontiki/rules/internal';
import { EMPTY } from '@kontiki/std';
import type { State } from './state.js';

/** Applies an entry with checkpoints, their removals, or a step of the countdowns. */
export function applyLeaseCheckpoint(request: Request, state: State, index: number): rpc.LeaseCheckpointResponse {
  const { leaseCheckpoint, leaseCountdown, header } = request;
  // The lease may have been revoked after the checkpoint was proposed.
  const checkpoints = (leaseCheckpoint?.checkpoints ?? []).filter(({ ID }) => state.leases.has(ID));
  for (const { ID, remainingTTL } of checkpoints) state.leases.checkpoint(ID, remainingTTL);
  saveLeases(checkpoints, state);
  if (leaseCountdown !== undefined) {
    applyCountdown(leaseCountdown, { id: Number(BigInt.asUintN(48, header?.ID ?? 0n)), firstIndex: index }, state);
  }
  return { header: revisionHeader(state.store.revision) };
}

/**
 * The data of the entry at `index`, with which this member begins its term as the leader. It says that the member
 * maintains the countdowns. Every other leader begins with an empty entry, which discards them.
 * @param appliedIndex  this member will also know any series that begins after it
 */
export function firstEntryOfTerm(
  index: number,
  appliedIndex: number,
  { leases, leaseStore }: Pick<State, 'leases' | 'leaseStore'>,
): Uint8Array {
  const series = leases.countdowns > 0 ? leaseStore.series() : undefined;
  if (series === undefined && (leases.size === 0 || index === appliedIndex + 1)) return EMPTY;
  const leaseCountdown = { knownSince: series?.firstIndex ?? appliedIndex + 1 };
  return encodeRequest({ header: headerOf(0n, undefined), leaseCheckpoint: { checkpoints: [] }, leaseCountdown });
}

/** @param entry  identifies the series if the entry begins one */
function applyCountdown(
  { knownSince, step }: internal.LeaseCountdownRequest,
  entry: { readonly id: number; readonly firstIndex: number },
  state: State,
): void {
  const { leases, leaseStore } = state;
  const held = leases.countdowns > 0 ? leaseStore.series() : undefined;
  const isMaintained = held !== undefined && knownSince > 0 && held.firstIndex >= knownSince;
  if (!isMaintained) leases.discardCountdowns();
  // A member that has missed the beginning of the series takes no part in it.
  if (step === undefined || (!isMaintained && knownSince > 0)) return;
  const { clock, leases: listed } = step;
  leaseStore.saveSeries({ ...(isMaintained ? held : entry), clockSeconds: clock });
  leases.countDown({
    clockSeconds: clock,
    idle: listed.filter(({ end }) => end === 0).map(({ ID }) => ID),
    ends: listed.filter(({ end }) => end > 0).map(({ ID, end }) => ({ id: ID, endSeconds: end })),
  });
  saveLeases(listed, state);
}

/** Checkpoints are stored if the cluster version is 3.6 or later, or with the feature gate `LeaseCheckpointPersist`. */
function saveLeases(
  listed: readonly { readonly ID: bigint }[],
  { leases, leaseStore, keepCheckpoints, membership }: State,
): void {
  const persists = keepCheckpoints || isAtLeast36(membership.clusterVersion);
  const series = leaseStore.series()?.id ?? 0;
  for (const { ID: id } of listed) {
    const lease = leases.get(id);
    if (lease === undefined) continue;
    const countdown = lease.endSeconds === undefined ? undefined : { series, end: lease.endSeconds };
    leaseStore.save(id, lease.ttlSeconds, persists ? lease.remainingSeconds : 0, countdown);
  }
}

function isAtLeast36(version: string | undefined): boolean {
  const [major = 0, minor = 0] = (version ?? '').split('.').map(Number);
  return major > 3 || (major === 3 && minor >= 6);
}
