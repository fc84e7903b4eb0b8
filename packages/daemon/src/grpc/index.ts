/** Errors and messages of gRPC calls. */
export { decode, encode, joinIfMany } from './message.js';
export { RpcError } from './rpc-error.js';
export { unknownPath } from './unknown-path.js';
