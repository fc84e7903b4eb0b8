import { setMaxListeners } from 'node:events';
import type { Agent, IncomingMessage } from 'node:http';
import { type Dialer, type DialOptions, peerUrls, plainDialer, requestTarget } from '@kontiki/rafthttp';
import { type Clock, Deferred, messageOf } from '@kontiki/std';
import { PeerRequestError } from './peer-request-error.js';

export interface PeerHttpRequest {
  readonly method: 'GET' | 'POST';
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
  /** For all URLs together. */
  readonly timeoutMs: number;
  /** Limit for the response. */
  readonly maxBytes: number;
  /**
   * Whether the request may be executed twice. If not, another URL is tried only if the request cannot have reached the
   * member.
   */
  readonly repeatable: boolean;
  readonly signal?: AbortSignal | undefined;
}

export interface PeerHttpResponse {
  readonly status: number;
  /** The header `X-Etcd-Cluster-ID`, hexadecimal. */
  readonly clusterId: string | undefined;
  readonly body: Uint8Array;
  /** The URL that responded. */
  readonly url: string;
}

export interface PeerHttpClientOptions {
  readonly clock: Clock;
  /** Default: plain HTTP. */
  readonly dialer?: Dialer;
}

/**
 * Maximum number of connections to one address, and the time after which idle ones are closed. The number allows many
 * lease renewals that wait for a revoke, without delaying other requests.
 */
const MAX_SOCKETS = 256;
const IDLE_MS = 5000;

/** Errors after which it is certain that no byte was sent. */
const NOT_CONNECTED: ReadonlySet<string> = new Set([
  'ECONNREFUSED',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'EADDRNOTAVAIL',
  'ENOENT',
  'EACCES',
]);

/** The port of `PeerClient`. */
export type PeerHttpPort = Pick<PeerHttpClient, 'call' | 'close'>;

/** Sends an HTTP request to one member, and tries its URLs one after another. */
export class PeerHttpClient {
  readonly #clock: Clock;
  readonly #dialer: Dialer;
  readonly #agent: Agent;

  constructor({ clock, dialer = plainDialer }: PeerHttpClientOptions) {
    this.#clock = clock;
    this.#dialer = dialer;
    this.#agent = dialer.createAgent({ keepAlive: true, maxSockets: MAX_SOCKETS, timeout: IDLE_MS });
  }

  /**
   * @param peerUrls  URLs of one member, each of which gets an equal share of the remaining time
   * @returns a response with any status
   * @throws PeerRequestError that of the last URL
   */
  async call(peerUrls: readonly string[], call: PeerHttpRequest): Promise<PeerHttpResponse> {
    if (peerUrls.length === 0) throw new PeerRequestError('REMOTE_UNREACHABLE', 'the member has no URL');
    const deadlineMs = this.#clock.monotonic() + call.timeoutMs;
    let last: PeerRequestError | undefined;
    for (const [tried, url] of peerUrls.entries()) {
      const remainingMs = deadlineMs - this.#clock.monotonic();
      if (remainingMs <= 0) break;
      try {
        return await this.#send(url, call, this.#clock.monotonic() + remainingMs / (peerUrls.length - tried));
      } catch (error) {
        last = error as PeerRequestError;
        if (last.code === 'REMOTE_ABORTED' || !(call.repeatable || neverSent(last))) throw last;
      }
    }
    throw last ?? new PeerRequestError('REMOTE_TIMEOUT', `${peerUrls[0]!}${call.path}: no response in time`);
  }

  /** Closes all connections. */
  close(): void {
    this.#agent.destroy();
  }

  async #send(url: string, call: PeerHttpRequest, deadlineMs: number): Promise<PeerHttpResponse> {
    const where = `${url}${call.path}`;
    const target = targetOf(url, call.path);
    const result = new Deferred<PeerHttpResponse>();
    const fail = (code: PeerRequestError['code'], reason: string, cause?: unknown): void =>
      result.reject(new PeerRequestError(code, `${where}: ${reason}`, { cause }));
    if (call.signal?.aborted)
      throw new PeerRequestError('REMOTE_ABORTED', `${where}: cancelled`, cause(call.signal.reason));

    const request = this.#dialer.request({
      ...target,
      // If a reused connection fails, it is unknown whether the request was executed.
      agent: call.repeatable ? this.#agent : false,
      method: call.method,
      headers: { ...call.headers, ...(call.body && { 'Content-Length': String(call.body.length) }) },
    });
    request.once('response', (response) => {
      collect(response, call.maxBytes).then(
        (body) => {
          const id = response.headers['x-etcd-cluster-id'];
          result.resolve({
            status: response.statusCode ?? 0,
            clusterId: typeof id === 'string' ? id : undefined,
            body,
            url,
          });
        },
        (error: unknown) => {
          if (error instanceof ResponseTooLargeError)
            fail('REMOTE_TOO_LARGE', `the response exceeds ${call.maxBytes} bytes`);
          else fail('REMOTE_UNREACHABLE', `the response is incomplete: ${textOf(error)}`, error);
          request.destroy();
        },
      );
    });
    request.on('error', (error) => fail('REMOTE_UNREACHABLE', textOf(error), error));
    const timer = this.#clock.after(Math.max(0, deadlineMs - this.#clock.monotonic()), () => {
      fail('REMOTE_TIMEOUT', 'no response in time');
      request.destroy();
    });
    const cancel = (): void => {
      fail('REMOTE_ABORTED', 'cancelled', call.signal?.reason);
      request.destroy();
    };
    // The renewals of a stream share one signal, and Node takes more than ten listeners for a leak.
    if (call.signal !== undefined) setMaxListeners(0, call.signal);
    call.signal?.addEventListener('abort', cancel, { once: true });
    request.end(call.body);
    try {
      return await result.promise;
    } catch (error) {
      // The member closed an idle connection at the same moment: tries again with a new one.
      if (request.reusedSocket && codeOf((error as PeerRequestError).cause) === 'ECONNRESET') {
        return await this.#send(url, call, deadlineMs);
      }
      throw error;
    } finally {
      timer.cancel();
      call.signal?.removeEventListener('abort', cancel);
    }
  }
}

class ResponseTooLargeError extends Error {}

/** Uses listeners, which cost less than an async iterator. Every forwarded lease renewal waits for this. */
function collect(response: IncomingMessage, maxBytes: number): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    response.on('data', (chunk: Uint8Array) => {
      bytes += chunk.length;
      if (bytes > maxBytes) reject(new ResponseTooLargeError());
      else chunks.push(chunk);
    });
    response.on('end', () => resolve(Buffer.concat(chunks))).on('error', reject);
  });
}

function targetOf(text: string, path: string): DialOptions {
  const [url] = peerUrls([text]);
  if (url === undefined) throw new PeerRequestError('REMOTE_UNREACHABLE', `${text} is not a valid URL`);
  return requestTarget(url, path);
}

/** Whether the request has failed before there was a connection. */
export function neverSent(error: PeerRequestError): boolean {
  return error.cause === undefined ? error.code === 'REMOTE_UNREACHABLE' : NOT_CONNECTED.has(codeOf(error.cause) ?? '');
}

function codeOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException | undefined)?.code;
}

/** Node's error has an empty message if several addresses of a host name refused the connection. */
function textOf(error: unknown): string {
  const text = messageOf(error);
  return text === '' ? (codeOf(error) ?? 'the connection failed') : text;
}

function cause(reason: unknown): ErrorOptions {
  return { cause: reason };
}
