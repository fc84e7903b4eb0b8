import type { ClientRequest, IncomingMessage } from 'node:http';
import type { PeerContext } from './context.js';
import { type DialOptions, onceConnected } from './dial.js';
import { PeerError } from './errors.js';

/** A complete response. */
export interface PeerResponse {
  readonly status: number;
  readonly headers: IncomingMessage['headers'];
  /** One character per byte, cut after the limit of the request. */
  readonly body: string;
}

const MAX_BODY_BYTES = 4096;

/** A request to a peer whose body the caller must write. */
export interface InFlightRequest {
  readonly request: ClientRequest;
  /** Rejects if the connection fails, and with the error of {@link abort}. */
  readonly response: Promise<PeerResponse>;
  abort(error: PeerError): void;
}

/**
 * Starts a request.
 * @param responseMs  timeout from the connection to the end of the response; undefined if the caller has its own
 * @throws the error of Node if the options are invalid
 */
export function startRequest(
  options: DialOptions,
  responseMs: number | undefined,
  { dialer, clock, limits }: PeerContext,
  maxBodyBytes: number = MAX_BODY_BYTES,
): InFlightRequest {
  const request = dialer.request(options);
  let fail!: (error: unknown) => void;
  const result = new Promise<PeerResponse>((resolve, reject) => {
    fail = reject;
    request.once('response', (response) => {
      let body = '';
      response.setEncoding('latin1');
      response.on('data', (chunk: string) => {
        if (body.length < maxBodyBytes) body += chunk;
      });
      response.once('end', () => resolve({ status: response.statusCode ?? 0, headers: response.headers, body }));
      response.on('error', reject);
    });
    request.on('error', reject);
    request.once('close', () => reject(new PeerError('PEER_REFUSED', 'the connection was closed without a response')));
  });
  // It may reject before the caller awaits it.
  result.catch(() => {});
  const abort = (error: PeerError): void => {
    fail(error);
    request.destroy();
  };
  let deadline = clock.after(limits.dialMs, () => abort(new PeerError('PEER_SILENT', 'the connection timed out')));
  let closed = false;
  const connected = (): void => {
    deadline.cancel();
    if (responseMs === undefined || closed) return;
    deadline = clock.after(responseMs, () => abort(new PeerError('PEER_SILENT', 'the response timed out')));
  };
  request.once('socket', (socket) => onceConnected(socket, connected));
  request.once('close', () => {
    closed = true;
    deadline.cancel();
  });
  return { request, response: result, abort };
}
