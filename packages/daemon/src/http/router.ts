import { posix } from 'node:path';
import { type HttpHandler, type HttpRequest, type HttpResponse, NOT_FOUND, type Routes, TEXT } from './response.js';

/** The handler of a request, and the part of the URL it gets. */
export interface Route {
  readonly handler: HttpHandler;
  /** Decoded. */
  readonly path: string;
  readonly query: URLSearchParams;
}

const BAD_REQUEST: HttpResponse = { status: 400, headers: { 'Content-Type': TEXT }, body: '400 Bad Request' };

/** Paths that need not be decoded or normalized: nearly all of them. */
const PLAIN = /^(?!\/v3beta\/)(?:\/[\w-]+)+$/;

interface Target {
  /** As sent, with all characters encoded that must be. */
  readonly path: string;
  /** With its question mark; empty if there is no query. */
  readonly search: string;
}

/**
 * Finds the handler of a request as Go's `http.ServeMux` does, because clients of etcd rely on it: a path that is not
 * normalized, or lacks the final slash of its route, is redirected with 307, which preserves method and body.
 *
 * @param url  path and query as sent, or an absolute URL
 */
export function findRoute(routes: Routes, method: string, url: string): Route | HttpResponse {
  if (PLAIN.test(url) && !routes.has(`${url}/`)) {
    const handler = handlerOf(routes, url);
    return handler === undefined ? NOT_FOUND : { handler, path: url, query: new URLSearchParams() };
  }
  const target = parseTarget(url);
  if (target === undefined) return BAD_REQUEST;
  const { path, search } = target;
  const clean = posix.normalize(path);
  const name = routeNameOf(clean);
  if (!routes.has(name) && routes.has(`${name}/`)) return redirect(method, `${clean}/${search}`);
  if (clean !== path) return redirect(method, clean + search);
  const handler = handlerOf(routes, name);
  return handler === undefined ? NOT_FOUND : { handler, path: decoded(path), query: new URLSearchParams(search) };
}

export function acceptsWebSocket(
  routes: Routes,
  url: string,
  caller: Pick<HttpRequest, 'headers' | 'identity'>,
): boolean {
  const target = parseTarget(url);
  if (target === undefined) return false;
  const handler = handlerOf(routes, routeNameOf(target.path));
  const request = { ...caller, path: decoded(target.path), query: new URLSearchParams(target.search) };
  return handler?.supportsWebSocket === true && handler.rejectionOf?.(request) === undefined;
}

/** The handler of the path itself, else of the longest prefix that ends in a slash. */
function handlerOf(routes: Routes, name: string): HttpHandler | undefined {
  const exact = routes.get(name);
  if (exact !== undefined) return exact;
  for (let slash = name.lastIndexOf('/'); slash > 0; slash = name.lastIndexOf('/', slash - 1)) {
    const below = routes.get(name.slice(0, slash + 1));
    if (below !== undefined) return below;
  }
  return undefined;
}

/** A path as in `Routes`: decoded, except for encoded slashes. */
function routeNameOf(path: string): string {
  return path
    .split('/')
    .map((part) => decoded(part).replaceAll('/', '%2F'))
    .join('/');
}

/** @returns the path unchanged if it is not valid UTF-8: no route has such a name */
function decoded(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

/** Parses `/a?b` or `http://host/a?b`. @returns `undefined` if the URL has another form or an invalid encoding */
function parseTarget(url: string): Target | undefined {
  const [, path = '', search = ''] = /^(?:https?:\/\/[^/?#]*)?([^?#]*)(\?[^#]*)?/i.exec(url) ?? [];
  if ((path !== '' && !path.startsWith('/')) || /%(?![\da-f]{2})/i.test(path)) return undefined;
  const encoded = path.replace(
    /[^\w.~!$&'()*+,;=:@/%[\]-]/g,
    (each) => `%${each.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  // The prefix of the gateway before etcd 3.4.
  return { path: encoded.replace(/^\/v3beta\//, '/v3/') || '/', search };
}

function redirect(method: string, location: string): HttpResponse {
  const page = `<a href="${location.replaceAll('&', '&amp;').replaceAll('"', '&#34;')}">Temporary Redirect</a>.\n\n`;
  const isRead = method === 'GET' || method === 'HEAD';
  return {
    status: 307,
    headers: { ...(isRead && { 'Content-Type': 'text/html; charset=utf-8' }), Location: location },
    body: isRead ? page : '',
  };
}
