/** The gRPC proxy and the TCP gateway. */
export { type ProxyFlags, parseArguments, type ValuesOf } from './arguments.js';
export { proxyCommand } from './command.js';
export { resolveEndpoints, splitAddress } from './endpoints.js';
export { GATEWAY_PURPOSE, gatewayFlags } from './gateway-flags.js';
export { startGateway } from './gateway-program.js';
export { startGrpcProxy } from './grpc-proxy.js';
export { GRPC_PROXY_PURPOSE, grpcProxyFlags } from './grpc-proxy-flags.js';
export { openProxyMethods } from './proxy-methods.js';
