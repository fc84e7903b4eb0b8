import { connectGrpc } from './adapters/grpc.js';
import { Client } from './client.js';
import type { ClientOptions } from './options.js';

/** Creates a client whose connections begin with this HTTP/2 setting, unless it is `undefined`. */
export function createClientWithSetting(options: ClientOptions, privateSetting: number | undefined): Client {
  return new Client(options, (endpoint, grpc) => connectGrpc(endpoint, { ...grpc, privateSetting }));
}
