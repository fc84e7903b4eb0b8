/*
 * Entry point of tracing: loaded only by a server with `--enable-distributed-tracing`.
 */
import { GrpcChannel } from '@kontiki/grpc/client';
import type { Logger } from '@kontiki/std';
import { systemClock, systemRandom } from '@kontiki/std/node';
import type { ServerOptions, TracingOptions } from '../config/options.js';
import { Exporter } from './exporter.js';
import { EXPORT_PATH, encodeSpans } from './otlp.js';
import { Tracer } from './tracer.js';
import type { Tracing } from './tracing.js';

const SEND_TIMEOUT_MS = 10_000;

/** Records spans and sends them to the collector by OTLP over gRPC. */
export function openTracing(tracing: TracingOptions, { limits }: ServerOptions, logger: Logger): Tracing {
  const { address, serviceName, instanceId, samplesPerMillion } = tracing;
  const clock = systemClock;
  const channel = new GrpcChannel({ address, clock });
  const resource = {
    'service.name': serviceName,
    ...(instanceId !== '' && { 'service.instance.id': instanceId }),
  };
  const exporter = new Exporter({
    send: (spans) => channel.unary(EXPORT_PATH, encodeSpans(spans, resource), { timeoutMs: SEND_TIMEOUT_MS }),
    clock,
    random: systemRandom,
    logger,
  });
  const tracer = new Tracer({
    samplesPerMillion,
    maxRequestBytes: limits.maxRequestBytes,
    clock,
    random: systemRandom,
    record: (span) => exporter.add(span),
  });
  return {
    method: (path, method) => tracer.method(path, method),
    logWriter: (writer) => tracer.logWriter(writer),
    stateMachine: (machine) => tracer.stateMachine(machine),
    async close() {
      await exporter.close();
      await channel.close();
    },
  };
}
