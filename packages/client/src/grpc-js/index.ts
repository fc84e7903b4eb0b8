/**
 * The client on `@grpc/grpc-js`, for programs that have interceptors, credentials, proxies or instrumentation for it.
 *
 * @packageDocumentation
 */
export { createClient, type GrpcJsClientOptions } from './client.js';
