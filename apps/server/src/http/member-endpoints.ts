import { storageVersionOf } from '@kontiki/cluster';
import type { Logger } from '@kontiki/std';
import type { Node } from '../consensus/node.js';
import type { ServerMetrics } from '../observability/metrics.js';
import type { RaftStatus } from './debug-vars.js';
import { createHealthProbe } from './health-probe.js';
import type { EndpointDependencies } from './routes.js';

/** Connects the operational endpoints to a running member. */
export function createEndpointDependencies(node: Node, metrics: ServerMetrics, logger: Logger): EndpointDependencies {
  return {
    probe: createHealthProbe(node),
    metrics,
    versions: {
      clusterVersion: () => node.membership.clusterVersion,
      storageVersion: () => storageVersionOf(node.membership.clusterVersion),
      isReadReplica: node.isReadReplica,
    },
    raftStatus: () => raftStatusOf(node),
    logger,
  };
}

function raftStatusOf(node: Node): RaftStatus {
  const { id, term, vote, leader, commit, applied, role, followers } = node.raft();
  const raftState = `State${role[0]!.toUpperCase()}${role.slice(1)}` as 'StateLeader';
  return { id, term, vote, commit, applied, lead: leader, raftState, followers };
}
