import type { IncomingHttpHeaders } from 'node:http';

export interface HttpRequest {
  readonly method: string;
  /** Decoded and normalized, without the query. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
  /** Complete; empty for handlers that do not read it (see {@link readingBody}). */
  readonly body: Uint8Array;
  /** For a handler that waits long and keeps nothing of the body: it then keeps no other request waiting. */
  readonly releaseBody?: () => void;
  /** Further messages of a WebSocket client, which follow the one in `body`. Absent for other requests. */
  readonly more?: AsyncIterator<Uint8Array, undefined>;
  /** Aborted if the client disconnects before the response is complete. */
  readonly signal: AbortSignal;
  /** The client's address as host:port; empty for a unix socket. */
  readonly peer: string;
  /** The user that the client certificate of this connection logs in as. */
  readonly identity: string | undefined;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array;
}

/** A response whose body is sent chunk by chunk. The next chunk is requested when the socket has accepted the last one. */
export interface StreamedHttpResponse extends Omit<HttpResponse, 'body'> {
  readonly body: AsyncIterable<Uint8Array>;
}

export interface HttpHandler {
  (request: HttpRequest): HttpResponse | Promise<HttpResponse | StreamedHttpResponse>;
  /** Called when the body is complete. Other handlers are called at once, and the body is discarded. */
  readonly readsBody?: true;
  /** Limit of the body, if it is not the server's. */
  readonly maxBodyBytes?: number;
  /** The response to a longer body, if it is not the server's. */
  readonly tooLarge?: HttpResponse;
  readonly supportsWebSocket?: true;
  /** The response to a request that the handler must not be called for. Such a request opens no WebSocket either. */
  readonly rejectionOf?: (
    request: Pick<HttpRequest, 'path' | 'query' | 'headers' | 'identity'>,
  ) => HttpResponse | undefined;
}

/** Handlers by path. A path that ends in a slash matches everything below it that has no handler of its own. */
export type Routes = ReadonlyMap<string, HttpHandler>;

export const TEXT = 'text/plain; charset=utf-8';

/** A one-line text response with the headers of Go's `http.Error`. */
export function textResponse(
  status: number,
  line: string,
  headers: Readonly<Record<string, string>> = {},
): HttpResponse {
  return {
    status,
    headers: { ...headers, 'Content-Type': TEXT, 'X-Content-Type-Options': 'nosniff' },
    body: `${line}\n`,
  };
}

export const NOT_FOUND: HttpResponse = textResponse(404, '404 page not found');

/** Creates a handler that gets the request body. */
export function readingBody(
  handler: (request: HttpRequest) => HttpResponse | Promise<HttpResponse | StreamedHttpResponse>,
  more: Pick<HttpHandler, 'maxBodyBytes' | 'tooLarge' | 'supportsWebSocket' | 'rejectionOf'> = {},
): HttpHandler {
  return Object.assign((request: HttpRequest) => handler(request), { readsBody: true, ...more } as const);
}

/** Rejects all methods but GET with 405; HEAD too, as etcd does. */
export function onlyGet(handler: HttpHandler, onRejected: (request: HttpRequest) => void = () => {}): HttpHandler {
  return (request) => {
    if (request.method === 'GET') return handler(request);
    onRejected(request);
    return textResponse(405, 'Method Not Allowed', { Allow: 'GET' });
  };
}
