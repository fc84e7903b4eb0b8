import { check, made } from '../arguments.js';
import type { Observer } from './observer.js';

/** The required part of the Tracer of `@opentelemetry/api`. */
export interface Tracer {
  /** Starts a child of the active span. */
  startSpan(name: string, options?: { kind?: number; attributes?: Record<string, string | number> }): TracedSpan;
}

/** The required part of an OpenTelemetry Span. */
export interface TracedSpan {
  /** The position in the trace. Without it, the spans of the server are not children of this one. */
  spanContext?(): {
    readonly traceId: string;
    readonly spanId: string;
    readonly traceFlags: number;
    readonly traceState?:
      | {
          /** The value of the header `tracestate`. */
          serialize(): string;
        }
      | undefined;
  };
  /** Adds attributes. */
  setAttributes(attributes: Record<string, string | number>): unknown;
  /** 1: success; 2: error. */
  setStatus(status: { code: number; message?: string }): unknown;
  /** Adds an exception event. */
  recordException(exception: Error): void;
  /** Ends the span. */
  end(): void;
}

/** Constants of OpenTelemetry. */
const KIND_CLIENT = 2;
const STATUS_ERROR = 2;

/**
 * Creates a span for each call, as a child of the active span, and passes it on to the server as `traceparent`.
 *
 * @example
 * createClient({ endpoints, observers: [traced(trace.getTracer('app'))] })
 */
export function traced(tracer: Tracer): Observer {
  check('tracer', tracer, made("a tracer of OpenTelemetry's", 'startSpan'));
  return ({ path }, metadata) => {
    const [, service = '', method = ''] = path.split('/');
    const attributes = { 'rpc.system': 'grpc', 'rpc.service': service, 'rpc.method': method };
    const span = tracer.startSpan(path.slice(1), { kind: KIND_CLIENT, attributes });
    if (metadata !== undefined) Object.assign(metadata, traceContextOf(span));
    return ({ error, endpoint, attempts }) => {
      span.setAttributes({
        'server.address': endpoint,
        'rpc.grpc.status_code': error === undefined ? 0 : (error.grpcCode ?? 2),
        'kontiki.attempts': attempts,
      });
      if (error !== undefined) {
        span.recordException(error);
        span.setStatus({ code: STATUS_ERROR, message: error.message });
      }
      span.end();
    };
  };
}

/** The headers for a span. @see W3C, "Trace Context" */
function traceContextOf(span: TracedSpan): Readonly<Record<string, string>> {
  const { traceId = '', spanId = '', traceFlags = 0, traceState } = span.spanContext?.() ?? {};
  // The ids of a tracer that is not set up are all zeros.
  if (/^0*$/.test(traceId) || /^0*$/.test(spanId)) return {};
  const traceparent = `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, '0')}`;
  const tracestate = traceState?.serialize();
  return tracestate ? { traceparent, tracestate } : { traceparent };
}
