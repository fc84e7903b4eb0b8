import { storageVersionOf } from '@kontiki/cluster';
import type { Logger } from '@kontiki/std';
import type { ClientGate } from '../availability/client-gate.js';
import type { Parts } from '../member-parts.js';
import type { ServerMetrics } from '../observability/server-metrics.js';
import type { RaftStatus } from './debug-vars.js';
import { createHealthProbe } from './health-probe.js';
import type { EndpointDependencies } from './routes.js';

/** Connects the operational endpoints to a running member. */
export function createEndpointDependencies(
  member: Parts<'consensus' | 'store' | 'membership' | 'alarms' | 'trouble' | 'autopilot'>,
  gate: ClientGate,
  metrics: ServerMetrics,
  logger: Logger,
): EndpointDependencies {
  return {
    probe: { ...createHealthProbe(member), gateRefusal: () => gate.refusal },
    metrics,
    versions: {
      clusterVersion: () => member.membership.clusterVersion,
      storageVersion: () => storageVersionOf(member.membership.clusterVersion),
      isReadReplica: member.consensus.isReadReplica,
    },
    raftStatus: () => raftStatusOf(member),
    logger,
  };
}

function raftStatusOf(member: Parts<'consensus'>): RaftStatus {
  const { id, term, vote, leader, commit, applied, role, followers } = member.consensus.raft();
  const raftState = `State${role[0]!.toUpperCase()}${role.slice(1)}` as 'StateLeader';
  return { id, term, vote, commit, applied, lead: leader, raftState, followers };
}
