import type { MetricFamily } from '@kontiki/daemon/metrics';
import { errors } from '@kontiki/proto';
import { assert, type Counter, type Histogram, noopHistogram } from '@kontiki/std';

/** Label values by status code. */
const GRPC_CODES: readonly string[] = Object.keys(errors.GrpcCode);

/** Metrics of one method. Look them up once, not for every call. */
export interface MethodMetrics {
  readonly started: Counter;
  readonly messagesReceived: Counter;
  readonly messagesSent: Counter;
  /** @param code  gRPC status code; one outside the table counts as Unknown */
  handled(code: number): Counter;
  /** Duration of a call. For streams only with `--metrics=extensive`. */
  readonly handlingSeconds: Histogram;
}

export interface CountedMethod {
  readonly name: string;
  readonly requestStream: boolean;
  readonly responseStream: boolean;
}

/** Service definitions of `@kontiki/proto` fit. */
export interface CountedService {
  readonly fullName: string;
  readonly methods: Readonly<Record<string, CountedMethod>>;
}

export interface GrpcFamilies {
  readonly started: MetricFamily;
  readonly received: MetricFamily;
  readonly sent: MetricFamily;
  readonly handled: MetricFamily;
  readonly seconds: MetricFamily;
}

/**
 * Counts calls by method and outcome, as the Go middleware does: every counter of a registered method starts at 0. With
 * `extensive` so does every histogram of durations. Otherwise only unary methods have one, from their first call, because
 * etcd's alert on slow requests uses it.
 */
export class GrpcMetrics {
  readonly #families: GrpcFamilies;
  readonly #extensive: boolean;
  /** By the definition object, so that a call needs no string as a key. */
  readonly #methods = new Map<CountedMethod, MethodMetrics>();

  constructor(families: GrpcFamilies, options: { readonly extensive: boolean }) {
    this.#families = families;
    this.#extensive = options.extensive;
  }

  /** Must be called for every service before its calls are counted. */
  register(service: CountedService): void {
    for (const method of Object.values(service.methods)) {
      this.#methods.getOrInsertComputed(method, () => this.#create(service.fullName, method));
    }
  }

  /** @param method  the definition object of a registered service */
  of(method: CountedMethod): MethodMetrics {
    const metrics = this.#methods.get(method);
    assert(metrics !== undefined, `${method.name} belongs to a registered service`);
    return metrics;
  }

  #create(service: string, method: CountedMethod): MethodMetrics {
    const kind = kindOf(method);
    const labels = [kind, service, method.name];
    const { started, received, sent, handled, seconds } = this.#families;
    const outcomes = GRPC_CODES.map((code) => handled.value(...labels, code));
    return {
      started: started.value(...labels),
      messagesReceived: received.value(...labels),
      messagesSent: sent.value(...labels),
      handled: (code) => outcomes[code] ?? outcomes[2]!,
      handlingSeconds: this.#extensive
        ? seconds.buckets(...labels)
        : kind === 'unary'
          ? createOnFirstUse(() => seconds.buckets(...labels))
          : noopHistogram,
    };
  }
}

/** A histogram that is created, and thereby exposed, with its first value. */
function createOnFirstUse(create: () => Histogram): Histogram {
  let histogram: Histogram | undefined;
  return {
    observe(value) {
      histogram ??= create();
      histogram.observe(value);
    },
  };
}

function kindOf({ requestStream, responseStream }: CountedMethod): string {
  if (requestStream) return responseStream ? 'bidi_stream' : 'client_stream';
  return responseStream ? 'server_stream' : 'unary';
}
