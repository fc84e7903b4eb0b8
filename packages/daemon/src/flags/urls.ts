import { isIP } from 'node:net';
import { canonicalHost } from './host.js';
import type { Parsed } from './parsed.js';

/** An address of the configuration. `text` is the URL as it is printed and advertised. */
export type EndpointUrl =
  | {
      readonly kind: 'tcp';
      readonly scheme: 'http' | 'https';
      /** Without brackets. A name is allowed only if the URL is not listened on. */
      readonly host: string;
      readonly port: number;
      readonly text: string;
    }
  | {
      readonly kind: 'unix';
      readonly scheme: 'unix' | 'unixs';
      /** Path of the socket; may be relative to the working directory. */
      readonly path: string;
      readonly text: string;
    };

/**
 * Parses comma-separated URLs: `http://10.0.0.1:2379,unix:///run/kontiki.sock`. The result is sorted by text, without
 * duplicates; empty for an empty text.
 */
export function parseUrls(text: string): Parsed<readonly EndpointUrl[]> {
  const urls = new Map<string, EndpointUrl>();
  if (text.trim() === '') return { value: [] };
  for (const part of text.split(',')) {
    const parsed = parseUrl(part.trim());
    if ('problem' in parsed) return parsed;
    urls.set(parsed.value.text, parsed.value);
  }
  return { value: [...urls.values()].sort((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : 0)) };
}

function parseUrl(text: string): Parsed<EndpointUrl> {
  // The forms of gRPC's names: `unix:/absolute/path` and `unix:relative/path`.
  const [, unixScheme, socketPath] = /^(unixs?):(?!\/\/)([^?#\s]+)$/.exec(text) ?? [];
  if (socketPath !== undefined) {
    return { value: { kind: 'unix', scheme: unixScheme as 'unix' | 'unixs', path: socketPath, text } };
  }
  const match = /^([a-zA-Z][a-zA-Z0-9+.-]*):\/\/([^/?#]*)([^?#]*)$/.exec(text);
  const scheme = match?.[1]?.toLowerCase() ?? '';
  if (match === null || !['http', 'https', 'unix', 'unixs'].includes(scheme)) {
    return { problem: `URL scheme must be http, https, unix, or unixs: ${text}` };
  }
  const authority = match[2]!;
  const path = match[3]!;
  if (scheme === 'unix' || scheme === 'unixs') {
    if (authority + path === '') return { problem: `URL names no socket file: ${text}` };
    return { value: { kind: 'unix', scheme, path: authority + path, text: `${scheme}://${authority}${path}` } };
  }
  const address = /^(?:\[([^\]]*)\]|([^:@[\]]*)):(\d+)$/.exec(authority);
  const port = Number(address?.[3]);
  if (address === null || port > 65_535) {
    return { problem: `URL address does not have the form "host:port": ${text}` };
  }
  if (path !== '') return { problem: `URL must not contain a path: ${text}` };
  // etcd accepts the zone of an IPv6 address only after an escaped percent sign.
  const host = address[1]?.replace(/%25(?=.)/, '%') ?? address[2]!;
  return { value: { kind: 'tcp', scheme: scheme as 'http' | 'https', host, port, text: `${scheme}://${authority}` } };
}

/** @returns the problem, if a URL cannot be listened on: it needs an IP address or `localhost` */
export function bindProblem(urls: readonly EndpointUrl[]): string | undefined {
  for (const url of urls) {
    if (url.kind === 'tcp' && url.host !== 'localhost' && isIP(url.host.split('%')[0]!) === 0) {
      return `expected IP in URL for binding (${url.text})`;
    }
  }
  return undefined;
}

export function isSecure(url: EndpointUrl): boolean {
  return url.scheme === 'https' || url.scheme === 'unixs';
}

/** Whether other machines can reach the listener. */
export function isReachable(url: EndpointUrl): boolean {
  if (url.kind === 'unix') return false;
  const host = canonicalHost(url.host);
  return host !== 'localhost' && host !== '::1' && !host.startsWith('127.');
}

/** Whether the host stands for all addresses of the machine. */
export function isWildcard(url: EndpointUrl): boolean {
  return url.kind === 'tcp' && ['0.0.0.0', '::'].includes(canonicalHost(url.host));
}

/** Whether both URLs have the same address, regardless of the scheme. Port 0 always differs. */
export function isSameAddress(a: EndpointUrl, b: EndpointUrl): boolean {
  if (a.kind === 'unix' || b.kind === 'unix') return a.kind === b.kind && a.text === b.text;
  return canonicalHost(a.host) === canonicalHost(b.host) && a.port === b.port && a.port !== 0;
}

/** Removes URLs with the same scheme and address, also if they are written differently. */
export function distinctListeners(urls: readonly EndpointUrl[]): readonly EndpointUrl[] {
  return urls.filter(
    (url, i) => !urls.slice(0, i).some((before) => before.scheme === url.scheme && isSameAddress(before, url)),
  );
}
