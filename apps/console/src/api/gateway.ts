import { isRefusal } from '@kontiki/transfer';
import { NotOpenedError, type Poll, socketLines } from './socket-lines.js';

/** A call that the server rejected, or that did not reach it. */
export class GatewayError extends Error {
  override readonly name = 'GatewayError';
  /** The code of gRPC. */
  readonly code: number;
  /** Whether the call changes something, and may have been applied or may still be. */
  readonly isOutcomeUnknown: boolean;

  constructor(code: number, message: string, isOutcomeUnknown = false) {
    super(message);
    this.code = code;
    this.isOutcomeUnknown = isOutcomeUnknown;
  }
}

export const Code = {
  Canceled: 1,
  InvalidArgument: 3,
  PermissionDenied: 7,
  OutOfRange: 11,
  Unavailable: 14,
  Unauthenticated: 16,
} as const;

/** The methods that change nothing. */
const READS = /\/(authenticate|get|leases|list|range|status|timetolive|usage)$/;

/** A member that sends other clients away still serves calls with this header or query parameter. */
const CONSOLE_MARK = 'kontiki-console';

const NO_SOCKET = 'no WebSocket could be opened; if a proxy is in front of the member, let it forward WebSockets';

/** @param path  on the server of the page */
export type OpenSocket = (path: string, protocols: string[]) => WebSocket;

interface ErrorBody {
  readonly code?: number;
  readonly message?: string;
  readonly error?: ErrorBody | string;
}

/**
 * The JSON gateway of the member that serves the page. All calls of the console are made here. Messages have the names of
 * etcd's `.proto` files, with bytes in base64 and 64-bit numbers as text; absent fields are zero or empty.
 */
export class Gateway {
  readonly #fetch: typeof fetch;
  readonly #openSocket: OpenSocket | undefined;
  /** Of the login. It is sent in a header, never as a cookie, so no other site can make a call with it. */
  token: string | undefined;

  /**
   * @param fetcher     for tests. Default: the browser's `fetch`
   * @param openSocket  for streams. Default: they are requests like all others
   */
  constructor(fetcher: typeof fetch = (...args) => fetch(...args), openSocket?: OpenSocket) {
    this.#fetch = fetcher;
    this.#openSocket = openSocket;
  }

  /** Identifies all further calls. */
  async logIn(name: string, password: string): Promise<void> {
    const { token } = await this.call<{ readonly token: string }>('auth/authenticate', { name, password });
    this.token = token;
  }

  logOut(): void {
    this.token = undefined;
  }

  /** @param method  the path below `/v3/`, such as `kv/range`. @throws GatewayError */
  async call<Response>(method: string, request: object, signal?: AbortSignal): Promise<Response> {
    try {
      return (await (await this.#post(method, request, signal)).json()) as Response;
    } catch (error) {
      const { code, message } = error instanceof GatewayError ? error : unreachable(error);
      throw new GatewayError(code, message, !READS.test(method) && !isRefusal(message));
    }
  }

  /**
   * {@link call} that returns the encoded message, which is much faster for many keys and for long values.
   * @param metadata  of the gRPC call
   */
  async message(
    method: string,
    request: object,
    signal?: AbortSignal,
    metadata: Readonly<Record<string, string>> = {},
  ): Promise<Uint8Array<ArrayBuffer>> {
    const headers = Object.entries(metadata).map(([name, value]) => [`Grpc-Metadata-${name}`, value] as const);
    const accepted = { Accept: 'application/protobuf', ...Object.fromEntries(headers) };
    const response = await this.#post(method, request, signal, accepted);
    const buffer: ArrayBuffer = await response.arrayBuffer().catch((error) => Promise.reject(unreachable(error)));
    return new Uint8Array(buffer);
  }

  /**
   * Yields the messages of a streaming method until the server ends it or the signal aborts.
   * @throws GatewayError, but not for the signal
   */
  stream<Message>(method: string, request: object, signal: AbortSignal, poll?: Poll): AsyncGenerator<Message, void> {
    return this.#messages(this.#lines(method, request, signal, poll), signal);
  }

  /** {@link stream} for a caller that cannot finish without its polls, which only a WebSocket can send. */
  exchange<Message>(method: string, request: object, signal: AbortSignal, poll: Poll): AsyncGenerator<Message, void> {
    return this.#messages(this.#lines(method, request, signal, poll, true), signal);
  }

  /** {@link stream} for much data. It is never a WebSocket, which receives faster than the page may read. */
  download<Message>(method: string, request: object, signal: AbortSignal): AsyncGenerator<Message, void> {
    return this.#messages(this.#postedLines(method, request, signal), signal);
  }

  async *#messages<Message>(lines: AsyncIterable<string>, signal: AbortSignal): AsyncGenerator<Message, void> {
    try {
      for await (const line of lines) {
        const body = JSON.parse(line) as ErrorBody & { readonly result?: Message };
        if (body.result === undefined) throw errorOf(body, 500);
        yield body.result;
      }
    } catch (error) {
      if (!signal.aborted) throw error instanceof GatewayError ? error : unreachable(error);
    }
  }

  /** Reads a file that the member writes for the console, such as `load.json`. */
  async file<Content>(name: string, signal?: AbortSignal): Promise<Content> {
    const response = await this.#request(name, { headers: this.#credentials(), signal: signal ?? null });
    return (await response.json()) as Content;
  }

  /** A browser has six connections for the requests of all tabs to a server. WebSockets are not among them. */
  async *#lines(
    method: string,
    request: object,
    signal: AbortSignal,
    poll?: Poll,
    needsSocket = false,
  ): AsyncGenerator<string, void> {
    try {
      const socket = this.#openSocket?.(
        `/v3/${method}?${CONSOLE_MARK}`,
        this.token === undefined ? [] : ['Bearer', this.token],
      );
      if (socket !== undefined) return yield* socketLines(socket, JSON.stringify(request), signal, poll);
    } catch (error) {
      // A proxy before the member may not pass WebSockets.
      if (!(error instanceof NotOpenedError)) throw error;
    }
    if (needsSocket) throw new GatewayError(Code.Unavailable, NO_SOCKET);
    yield* this.#postedLines(method, request, signal);
  }

  async *#postedLines(method: string, request: object, signal: AbortSignal): AsyncGenerator<string, void> {
    yield* linesOf((await this.#post(method, request, signal)).body!);
  }

  #credentials(): Record<string, string> {
    return this.token === undefined ? {} : { Authorization: this.token };
  }

  #post(method: string, request: object, signal?: AbortSignal, accepted: object = {}): Promise<Response> {
    const headers = { ...this.#credentials(), ...accepted, 'Content-Type': 'application/json', [CONSOLE_MARK]: '1' };
    return this.#request(`/v3/${method}`, {
      method: 'POST',
      headers,
      body: JSON.stringify(request),
      signal: signal ?? null,
    });
  }

  async #request(path: string, options: RequestInit): Promise<Response> {
    let response: Response;
    try {
      response = await this.#fetch(path, options);
    } catch (error) {
      const isCanceled = options.signal?.aborted && (error as Error).name !== 'TimeoutError';
      throw isCanceled ? new GatewayError(Code.Canceled, 'canceled') : unreachable(error);
    }
    if (response.ok) return response;
    const text = await response.text().catch(() => '');
    let body: ErrorBody = {};
    try {
      body = JSON.parse(text) as ErrorBody;
    } catch {
      // Not a response of the gateway: its text is the best explanation.
      body = { message: text.trim() };
    }
    throw errorOf(body, response.status);
  }
}

function errorOf(body: ErrorBody, status: number): GatewayError {
  // Errors of a stream are one level deeper.
  const { code, message } = typeof body.error === 'object' ? body.error : body;
  return new GatewayError(code ?? Code.Unavailable, message || `HTTP ${status}`);
}

function unreachable(error: unknown): GatewayError {
  return new GatewayError(Code.Unavailable, (error as Error).message);
}

async function* linesOf(body: ReadableStream<Uint8Array>): AsyncGenerator<string> {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let rest = '';
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return;
      const lines = (rest + decoder.decode(value, { stream: true })).split('\n');
      rest = lines.pop()!;
      yield* lines.filter((line) => line !== '');
    }
  } finally {
    await reader.cancel().catch(() => {});
  }
}
