/*
 * The local ports that stand for members' URLs while an SSH tunnel is open. Calls, HTTP requests and probes all look
 * here, so that their messages and their checks of certificates keep the member's real address.
 */
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { hostOf, portOf } from '../formats/member-address.js';

/** Options for `tls.connect`. */
export interface Route {
  readonly host: string;
  readonly port: number;
  checkServerIdentity(name: string, certificate: PeerCertificate): Error | undefined;
}

const routes: Set<{ readonly url: string; readonly localPort: number }> = new Set();

export function addRoute(url: string, localPort: number): Disposable {
  const entry = { url, localPort };
  routes.add(entry);
  return { [Symbol.dispose]: () => void routes.delete(entry) };
}

/** @returns `undefined` if the URL is reached directly */
export function routeOf(url: string): Route | undefined {
  if (routes.size === 0 || !url.startsWith('https://') || !URL.canParse(url)) return undefined;
  const entry = [...routes].findLast((each) => hostOf(each.url) === hostOf(url) && portOf(each.url) === portOf(url));
  if (entry === undefined) return undefined;
  return {
    host: '127.0.0.1',
    port: entry.localPort,
    checkServerIdentity: (_, certificate) => checkServerIdentity(hostOf(url), certificate),
  };
}

/** A tunnel resets the connection if nothing listens at its far end. */
export function isRefusedByTunnel(url: string, { code, syscall }: NodeJS.ErrnoException): boolean {
  return routeOf(url) !== undefined && syscall !== undefined && (code === 'ECONNRESET' || code === 'EPIPE');
}
