/**
 * A gRPC server with its own HTTP/2 implementation on plain sockets, and a limit on everything a client can cause.
 * Messages are bytes; it knows no service.
 *
 * @packageDocumentation
 */

export { GrpcServer, type GrpcServerOptions } from './driver/server.js';
export type { AcceptOptions } from './driver/server-socket.js';
export { GrpcError, type GrpcErrorCode } from './errors.js';
export { DEFAULT_LIMITS, type GrpcLimits } from './limits/limits.js';
export type {
  CallInfo,
  MessagePieces,
  MessageSource,
  Method,
  OutgoingMessage,
  RequestCounter,
  StreamCall,
  UnaryCall,
} from './method.js';
export type { PlainHttpHandler, PlainHttpRequest, PlainHttpResponse } from './plain-http.js';
export type { ConnectionObserver } from './server/server-context.js';
export { type Status, StatusCode } from './status.js';
