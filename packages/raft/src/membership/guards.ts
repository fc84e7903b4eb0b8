/*
 * Whether a change of the members could cost the cluster its quorum. The guards depend on what one member sees, so they
 * run before a change is proposed, and never when it is applied.
 */
import type { NodeId } from '../types.js';

/** A voter, as seen by the member that is asked for a change. */
export interface VoterHealth {
  readonly id: NodeId;
  /** False if it was added, but has not taken part yet. */
  readonly isStarted: boolean;
  readonly isConnected: boolean;
  /** Whether it can be counted on for the next commit. */
  readonly isHealthy: boolean;
}

/** Too few voters would be started, or healthy, for the majority after the change. */
export type ChangeRisk = 'notEnoughStarted' | 'unhealthy';

/** The size of a majority. */
export function quorum(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** For a member that is not running yet, and so counts as down. A learner is judged by the time of its promotion. */
export function riskOfAdding(
  voters: readonly VoterHealth[],
  { isLearner = false }: { readonly isLearner?: boolean } = {},
): ChangeRisk | undefined {
  const needed = quorum(voters.length + 1);
  if (!isLearner && count(voters, 'isStarted') < needed) return 'notEnoughStarted';
  return count(voters, 'isHealthy') >= needed ? undefined : 'unhealthy';
}

/** For a learner that has caught up. */
export function riskOfPromoting(voters: readonly Pick<VoterHealth, 'isStarted'>[]): ChangeRisk | undefined {
  return count(voters, 'isStarted') + 1 >= quorum(voters.length + 1) ? undefined : 'notEnoughStarted';
}

/** For any member; the removal of one that does not vote has no risk. */
export function riskOfRemoving(voters: readonly VoterHealth[], id: NodeId): ChangeRisk | undefined {
  const removed = voters.find((voter) => voter.id === id);
  if (removed === undefined) return undefined;
  const remaining = voters.filter((voter) => voter !== removed);
  const needed = quorum(remaining.length);
  if (count(remaining, 'isStarted') < needed) return 'notEnoughStarted';
  // The removal of a disconnected member does not reduce the number of healthy ones.
  if (!removed.isConnected) return undefined;
  return count(voters, 'isHealthy') - 1 >= needed ? undefined : 'unhealthy';
}

function count<Flag extends string>(voters: readonly Readonly<Record<Flag, boolean>>[], flag: Flag): number {
  return voters.filter((voter) => voter[flag]).length;
}
