/* Names of earlier releases, for programs written against them. */
export {
  /** @deprecated Use `parseRequests`. */
  parseRequests as requestsIn,
} from './gateway/parse-requests.js';
export {
  /** @deprecated Use `LeaderTasks`. */
  LeaderTasks as LeaderDuties,
} from './consensus/leader-tasks.js';
export type {
  /** @deprecated Use `InitialClusterState`. */
  InitialClusterState as Founding,
} from '../../../packages/datadir/src/log/open-log.js';
