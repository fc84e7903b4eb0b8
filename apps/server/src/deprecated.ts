/* Names of earlier releases, for programs written against them. */

export type {
  /** @deprecated Use `InitialClusterState`. */
  InitialClusterState as Founding,
} from '@kontiki/datadir';
export {
  /** @deprecated Use `LeaderTasks`. */
  LeaderTasks as LeaderDuties,
} from './consensus/leader-tasks.js';
export {
  /** @deprecated Use `parseRequests`. */
  parseRequests as requestsIn,
} from './gateway/parse-requests.js';
