/*
 * The calls with which a proxy finds out whether a server serves clients. They need no user: a server that refuses a
 * call has answered it.
 */
import { GrpcCallError } from '@kontiki/grpc/client';
import { health, rpc } from '@kontiki/proto';
import { EMPTY } from '@kontiki/std';
import { mayBeOfServer, unavailable } from './call-errors.js';
import type { UpstreamServer } from './upstream-server.js';

const metadata = { hasleader: 'true' };
const READ = rpc.RangeRequest.encode(rpc.RangeRequest.create({ key: Buffer.from('health'), countOnly: true })).finish();

/** Whether a server answers, has a leader and calls itself healthy. @returns the error if not */
export async function checkHealth(server: UpstreamServer, timeoutMs: number): Promise<GrpcCallError | undefined> {
  try {
    const response = await server.probe(health.HealthDefinition.methods.check.path, EMPTY, { metadata, timeoutMs });
    const { status } = health.HealthCheckResponse.decode(response);
    return status === health.HealthCheckResponse_ServingStatus.NOT_SERVING
      ? unavailable(`${server.endpoint.address} reports that it does not serve`)
      : undefined;
  } catch (error) {
    return problemOf(error);
  }
}

/** Whether it also answers a linearizable read, for which it must have applied the log. @returns the error if not */
export async function checkReading(server: UpstreamServer, timeoutMs: number): Promise<GrpcCallError | undefined> {
  const read = server.probe(rpc.KVDefinition.methods.range.path, READ, { metadata, timeoutMs });
  const problems = await Promise.all([checkHealth(server, timeoutMs), read.then(() => undefined, problemOf)]);
  return problems.find((problem) => problem !== undefined);
}

function problemOf(error: unknown): GrpcCallError | undefined {
  if (!(error instanceof GrpcCallError)) return unavailable(`invalid response: ${String(error)}`);
  return mayBeOfServer(error) ? error : undefined;
}
