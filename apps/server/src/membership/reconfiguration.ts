import { isStarted, type Member } from '@kontiki/cluster';
import * as raft from '@kontiki/raft';
import type { Condition } from '../errors.js';

export { quorum } from '@kontiki/raft/internal';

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

export function riskOfAdding(isLearner: boolean, view: ClusterView): Condition | undefined {
  const { voters } = view;
  // A cluster of one member can always grow.
  if (voters.length === 1 && (isLearner || voters.every(isStarted))) return undefined;
  return conditionOf(raft.riskOfAdding(healthOf(view), { isLearner }));
}

export function riskOfRemoving(id: bigint, view: ClusterView): Condition | undefined {
  return conditionOf(raft.riskOfRemoving(healthOf(view), id));
}

export function riskOfPromoting({ voters }: Pick<ClusterView, 'voters'>): Condition | undefined {
  return conditionOf(raft.riskOfPromoting(voters.map((voter) => ({ isStarted: isStarted(voter) }))));
}

function healthOf(view: ClusterView): readonly raft.VoterHealth[] {
  return view.voters.map((voter) => ({
    id: voter.id,
    isStarted: isStarted(voter),
    isConnected: voter.id === view.self || view.isConnected(voter.id),
    isHealthy: voter.id === view.self || view.isHealthy(voter.id),
  }));
}

function conditionOf(risk: raft.ChangeRisk | undefined): Condition | undefined {
  return risk && ({ notEnoughStarted: 'MemberNotEnoughStarted', unhealthy: 'Unhealthy' } as const)[risk];
}
