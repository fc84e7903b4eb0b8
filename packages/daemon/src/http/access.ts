import type { HttpRequest, HttpResponse } from './response.js';
import { textResponse } from './response.js';

/** Restrictions for requests of browsers. `undefined` allows everything. */
export interface AccessRules {
  readonly corsOrigins: readonly string[] | undefined;
  /** Accepted `Host` names, compared exactly: `a` matches neither `A` nor `a.b`. */
  readonly hostWhitelist: readonly string[] | undefined;
}

/** Either the final response, or headers for the response of the handler. */
export type AccessDecision =
  { readonly response: HttpResponse } | { readonly headers: Readonly<Record<string, string>> };

export interface AccessRequest extends Pick<HttpRequest, 'method' | 'headers'> {
  /** With TLS the client has verified the host name, so `Host` is not checked. */
  readonly secure: boolean;
}

/** Checks host, origin and OPTIONS, in etcd's order. */
export function checkAccess(
  { hostWhitelist, corsOrigins }: AccessRules,
  { method, headers, secure }: AccessRequest,
): AccessDecision {
  const host = hostname(headers.host ?? '');
  if (!secure && hostWhitelist !== undefined && !hostWhitelist.includes(host)) return { response: misdirected(host) };
  const cors = corsHeaders(corsOrigins, headers.origin);
  return method === 'OPTIONS' ? { response: { status: 200, headers: cors, body: '' } } : { headers: cors };
}

/** @see CVE-2018-5702: through DNS rebinding, any web page can make a browser send requests here under its own host name */
export function misdirected(host: string): HttpResponse {
  const shown = host.replace(/[^\w.:[\]-]/g, '?').slice(0, 255);
  return textResponse(
    421,
    `The Host header of this request, "${shown}", is not a name of this server.\n` +
      `Add it to the accepted names, for example: --host-whitelist "${shown}"\n` +
      'The check keeps web pages from reaching the server through DNS rebinding (CVE-2018-5702).',
  );
}

function corsHeaders(
  origins: readonly string[] | undefined,
  origin: string | undefined,
): Readonly<Record<string, string>> {
  const allowed = origins === undefined ? '*' : origin !== undefined && origins.includes(origin) ? origin : undefined;
  if (allowed === undefined) return {};
  return {
    'Access-Control-Allow-Headers': 'accept, content-type, authorization',
    'Access-Control-Allow-Methods': 'POST, GET, OPTIONS, PUT, DELETE',
    'Access-Control-Allow-Origin': allowed,
  };
}

/** Removes the port, and the brackets of an IPv6 address. */
export function hostname(host: string): string {
  const match = /^(?:\[([^\]]*)\]|([^:]*)):\d*$/.exec(host);
  return match === null ? host : (match[1] ?? match[2] ?? '');
}
