/** Listen sockets, which serve gRPC and HTTP on one address. */
export { bindTo } from './bind.js';
export { ConnectionLimit } from './connection-limit.js';
export {
  type ConnectionHandler,
  type ConnectionInfo,
  ConnectionMux,
  listen,
  type ProtocolHandlers,
} from './connection-mux.js';
export { ConnectionQueue } from './connection-queue.js';
export { IdleConnections } from './idle-connections.js';
export { OPERATOR_SETTING } from './operator-setting.js';
export { type StallTimer, startStallTimer } from './stall-timer.js';
