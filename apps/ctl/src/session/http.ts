import type { IncomingHttpHeaders } from 'node:http';
import { request as requestTls } from 'node:https';
import type { ConnectionOptions, TLSSocket } from 'node:tls';
import type { Failure } from '@kontiki/diagnosis';
import { explainTlsRefusal, systemResolver } from '@kontiki/std/node';
import { isRefusedByTunnel, routeOf } from '../certificates/routes.js';
import { httpTargetOf } from './endpoint-url.js';

const { request: requestPlain } = process.getBuiltinModule('node:http');
const MAX_BODY_CHARACTERS = 16 * 2 ** 20;
const REFUSED: Failure = { kind: 'refused', message: 'connection refused' };

export interface HttpResult {
  readonly failure?: Failure;
  /** Present if the status is 200. */
  readonly body?: string;
  readonly headers?: IncomingHttpHeaders;
}

/** The end of a sample, which all its requests share. */
export interface Deadline {
  readonly signal: AbortSignal;
  leftMs(): number;
}

/** Requests a path from a server. It never rejects, and ends at the deadline. */
export function get(
  url: string,
  path: string,
  tls: ConnectionOptions | undefined,
  { signal }: Partial<Pick<Deadline, 'signal'>>,
  token?: string,
): Promise<HttpResult> {
  // Each request has a new connection, which shows how far it gets.
  const options = {
    path,
    signal,
    headers: { connection: 'close', ...(token && { authorization: token }) },
  };
  const { lookup } = systemResolver;
  let isConnected = false;
  let isTls = false;
  return new Promise<HttpResult>((resolve, reject) => {
    const target = httpTargetOf(url, false);
    const { origin, socketPath } = target;
    isTls = target.isTls;
    const route = routeOf(origin);
    const request = isTls
      ? requestTls(origin, {
          ...tls,
          ...options,
          ...(route && { ...route, hostname: route.host }),
          socketPath,
          lookup,
          defaultPort: 443,
        })
      : requestPlain(origin, { ...options, socketPath, lookup });
    request.on('socket', (socket) =>
      socket.once('connect', () => {
        isConnected = true;
      }),
    );
    if (isTls) request.on('socket', (socket) => explainTlsRefusal(socket as TLSSocket));
    request.on('error', reject);
    request.on('response', (response) => {
      const { statusCode, headers } = response;
      let body = '';
      response.setEncoding('utf8').on('data', (chunk: string) => {
        body += chunk;
        if (body.length > MAX_BODY_CHARACTERS) request.destroy(new Error('the response is too long'));
      });
      response.on('error', reject);
      response.on('end', () =>
        resolve(
          statusCode === 200
            ? { body, headers }
            : { headers, failure: { kind: 'other', message: `HTTP status ${statusCode}` } },
        ),
      );
    });
    request.end();
  }).catch((error: NodeJS.ErrnoException) => ({
    failure: isRefusedByTunnel(url, error) ? REFUSED : failureOf(error, isConnected, isTls),
  }));
}

function failureOf({ code = '', message }: NodeJS.ErrnoException, isConnected: boolean, isTls: boolean): Failure {
  if (code === 'ECONNREFUSED' || code === 'ENOENT') return REFUSED;
  if (code === 'ENOTFOUND' || code.startsWith('EAI_'))
    return { kind: 'dns', message: 'the host name does not resolve' };
  if (!isConnected)
    return { kind: 'unreachable', message: code === 'ABORT_ERR' ? 'no connection in time' : message || code };
  if (code === 'ABORT_ERR') return { kind: 'silent', message: 'connected, but no response in time' };
  // OpenSSL surrounds its reason with the place in its source.
  return { kind: isTls ? 'tls' : 'other', message: /SSL routines:[^:]*:([^:]+)/.exec(message)?.[1] ?? message };
}

/** @returns `undefined` if it is no JSON */
export function parseJson(text = ''): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
