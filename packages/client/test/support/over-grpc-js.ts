/** Stands in for `adapters/grpc.ts` in a run with KONTIKI_CLIENT_TRANSPORT=grpc-js; see `vitest.config.ts`. */
export { connectGrpcJs as connectGrpc } from '../../src/grpc-js/transport.js';
