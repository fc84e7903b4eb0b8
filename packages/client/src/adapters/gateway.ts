import { errors } from '@kontiki/proto';
import { messagesOf } from '@kontiki/proto/internal';
import { fromJson, httpPathOf, toJson } from '@kontiki/proto/json';
import type { Endpoint } from '../endpoints/endpoint.js';
import type { CallOptions, MessageStream, Transport, TransportFailure } from '../transport.js';
import { GatewayStream } from './gateway-stream.js';

const { GrpcCode } = errors;

/** Error of a failed call. */
class GatewayFailure extends Error implements TransportFailure {
  override readonly name = 'GatewayFailure';
  readonly grpcCode: number;
  /** `fetch` does not report how far a request got. */
  readonly unsent: boolean;

  constructor(
    grpcCode: number,
    message: string,
    options: { readonly unsent?: boolean; readonly cause?: unknown } = {},
  ) {
    super(message, { cause: options.cause });
    this.grpcCode = grpcCode;
    this.unsent = options.unsent ?? false;
  }
}

/** Makes calls with `fetch` through the JSON gateway on the client addresses of etcd and Kontiki. */
export function connectGateway({ url }: Pick<Endpoint, 'url'>): Transport {
  const closing = new AbortController();

  /** @throws GatewayFailure unless the status is OK */
  const post = async (path: string, message: Uint8Array, options: CallOptions, query = ''): Promise<Response> => {
    const httpPath = httpPathOf(path);
    if (httpPath === undefined) {
      throw new GatewayFailure(GrpcCode.Unimplemented, `${path} can not be called over HTTP`, { unsent: true });
    }
    const body = JSON.stringify(toJson(messagesOf(path).request, message));
    // The only header that CORS preflight requests of the gateway allow. Without a token there is no preflight.
    const token = options.metadata?.['token'];
    const headers: Record<string, string> = token === undefined ? {} : { authorization: token };
    const signals = [closing.signal];
    if (options.signal !== undefined) signals.push(options.signal);
    if (options.timeoutMs !== undefined) signals.push(AbortSignal.timeout(options.timeoutMs));
    let response: Response;
    try {
      response = await fetch(url + httpPath + query, {
        method: 'POST',
        headers,
        body,
        signal: AbortSignal.any(signals),
      });
    } catch (cause) {
      throw failureOf(cause);
    }
    if (response.ok) return response;
    throw failureOfResponse(await response.text().catch(() => ''), response.status);
  };

  return {
    async unary(path, message, options = {}) {
      const response = await post(path, message, options);
      let json: unknown;
      try {
        json = await response.json();
      } catch (cause) {
        throw failureOf(cause);
      }
      return read(path, json);
    },

    stream(path, options = {}): MessageStream {
      return new GatewayStream(path, {
        async open(message, signal) {
          // CORS forbids the header for this. etcd ignores the parameter.
          const query = options.metadata?.['hasleader'] === undefined ? '' : '?hasleader=true';
          const response = await post(path, message, { ...options, signal }, query);
          return response.body!;
        },
        read(line) {
          const { result, error } = JSON.parse(line) as { readonly result?: unknown; readonly error?: Refusal };
          if (error !== undefined) throw new GatewayFailure(error.code, error.message);
          return read(path, result);
        },
        failureOf,
        signal: options.signal,
        closing: closing.signal,
      });
    },

    async close() {
      closing.abort();
    },
  };
}

interface Refusal {
  readonly code: number;
  readonly message: string;
}

function read(path: string, json: unknown): Uint8Array {
  try {
    return fromJson(messagesOf(path).response, json);
  } catch (cause) {
    throw new GatewayFailure(GrpcCode.Internal, `an answer that is none: ${(cause as Error).message}`, { cause });
  }
}

/** A response that is not JSON comes from a proxy. */
function failureOfResponse(body: string, status: number): GatewayFailure {
  try {
    const parsed = JSON.parse(body) as Refusal & { readonly error?: Refusal | string };
    // Errors within a stream have another format.
    const { code, message } = typeof parsed.error === 'object' ? parsed.error : parsed;
    if (typeof code === 'number') return new GatewayFailure(code, message);
  } catch {
    // Not a response of the gateway.
  }
  const text = `HTTP status ${status}: ${body.slice(0, 200)}`;
  return new GatewayFailure(status === 404 ? GrpcCode.Unimplemented : GrpcCode.Unavailable, text);
}

function failureOf(cause: unknown): TransportFailure {
  if (cause instanceof GatewayFailure) return cause;
  const { name, message } = cause as Error;
  if (name === 'TimeoutError')
    return new GatewayFailure(GrpcCode.DeadlineExceeded, 'context deadline exceeded', { cause });
  if (name === 'AbortError') return new GatewayFailure(GrpcCode.Canceled, 'the call was canceled', { cause });
  return new GatewayFailure(GrpcCode.Unavailable, message, { cause });
}
