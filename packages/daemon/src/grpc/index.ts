/** Errors and messages of gRPC calls. */

export {
  type CreateGrpcEngine,
  GRPC_ENGINES,
  type GrpcEngine,
  type GrpcEngineName,
  type GrpcEngineOptions,
  needsBuiltinEngine,
} from './engine.js';
export { decode, encode, joinIfMany } from './message.js';
export { AT_MEMORY_BUDGET, NOT_SERVING_YET } from './refusal-texts.js';
export { RpcError } from './rpc-error.js';
export { unknownPath } from './unknown-path.js';
