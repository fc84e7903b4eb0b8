import { isStarted, type Member } from '@kontiki/cluster';
import type { Condition } from '../errors.js';

/** Minimum time without an interruption after which a connection counts as healthy. */
export const HEALTHY_MS = 5000;

/** The voters and their connections, as seen by the member that handles the request. */
export interface ClusterView {
  readonly self: bigint;
  readonly voters: readonly Member[];
  isConnected(id: bigint): boolean;
  /** Whether the member has been connected for {@link HEALTHY_MS}. */
  isHealthy(id: bigint): boolean;
}

/*
 * The checks of `--strict-reconfig-check`: each returns the error if the change could cost the cluster its quorum. They
 * depend on the connections of the member that handles the request. Rules that all members must agree on are checked
 * when the change is applied: see `Membership`.
 */

export function riskOfAdding(isLearner: boolean, { voters, ...view }: ClusterView): Condition | undefined {
  const size = voters.length + 1;
  const started = voters.filter(isStarted).length;
  // A cluster of one member can always grow.
  const isSingleVoter = voters.length === 1;
  if (!isLearner && !(isSingleVoter && started === 1) && started < quorum(size)) return 'MemberNotEnoughStarted';
  // The new member counts as down.
  return isSingleVoter || healthy(voters, view) >= quorum(size) ? undefined : 'Unhealthy';
}

export function riskOfRemoving(id: bigint, { voters, ...view }: ClusterView): Condition | undefined {
  if (!voters.some((voter) => voter.id === id)) return undefined;
  const remaining = voters.filter((voter) => voter.id !== id);
  if (remaining.filter(isStarted).length < quorum(remaining.length)) return 'MemberNotEnoughStarted';
  // The removal of a disconnected member does not reduce the number of healthy ones.
  if (id !== view.self && !view.isConnected(id)) return undefined;
  return healthy(voters, view) - 1 >= quorum(remaining.length) ? undefined : 'Unhealthy';
}

export function riskOfPromoting({ voters }: Pick<ClusterView, 'voters'>): Condition | undefined {
  const started = voters.filter(isStarted).length + 1;
  return started >= quorum(voters.length + 1) ? undefined : 'MemberNotEnoughStarted';
}

function healthy(voters: readonly Member[], { self, isHealthy }: Omit<ClusterView, 'voters'>): number {
  return voters.filter(({ id }) => id === self || isHealthy(id)).length;
}

export function quorum(size: number): number {
  return Math.floor(size / 2) + 1;
}
