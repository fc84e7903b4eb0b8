/** The simulator's members and checks, for scripted tests. See tools/sim/README.md. */
export { GrpcChannel } from './cluster/grpc-channel.js';
export { removeTree } from './cluster/member-ports.js';
export { SimulatedCluster } from './scripted/cluster.js';
export { OPTIONS, open, start, startAndStop, time, withWal } from './scripted/lone-member.js';
export { Machine } from './scripted/machine.js';
export { startClientProcess } from './world/host.js';
