/** Types of the client on grpc-js. Checked by the compiler, never executed. */
import { credentials, InterceptingCall } from '@grpc/grpc-js';
import { expectTypeOf } from 'vitest';
import { createClient, type GrpcJsClientOptions } from '../../src/grpc-js/index.js';
import type { Client } from '../../src/index.js';

const options: GrpcJsClientOptions = {
  endpoints: 'https://10.0.0.1:2379',
  credentials: credentials.createSsl(),
  interceptors: [(call, next) => new InterceptingCall(next(call))],
  channelOptions: { 'grpc.enable_http_proxy': 0 },
};
expectTypeOf(createClient(options)).toEqualTypeOf<Client>();
expectTypeOf<GrpcJsClientOptions>().not.toHaveProperty('transport');
