/** A real control plane and its workload, for tools that have a store of their own. */
export { ControlPlane } from './control-plane.js';
export { churn, deploy, scale } from './workload.js';
export { Workspace } from './workspace.js';
