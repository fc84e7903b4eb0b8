import { lstat, unlink } from 'node:fs/promises';
import { connect, isIPv6, type ListenOptions, type Server } from 'node:net';
import { messageOf } from '@kontiki/std';
import type { EndpointUrl } from '../flags/urls.js';

/**
 * Connections that the system completes before they are accepted. Beyond it, clients retry only after a second. The
 * system lowers it to its own limit, `net.core.somaxconn` on Linux, which is what etcd uses.
 */
const BACKLOG = 65_535;

export interface BindOptions {
  /** Whether other processes may listen on the same TCP address. */
  readonly reusePort?: boolean;
  /** The other addresses of the process. */
  readonly beside?: readonly EndpointUrl[];
}

/** Has a server listen at an address. @throws Error with a human-readable message if the address cannot be bound */
export async function bindTo(server: Server, url: EndpointUrl, options: BindOptions = {}): Promise<void> {
  const { reusePort = false, beside = [] } = options;
  try {
    if (url.kind === 'unix') await bindUnix(server, url.path);
    else await bindFirst(server, hostsOf(url, beside), { port: url.port, ...(reusePort && { reusePort }) });
  } catch (error) {
    throw new Error(`cannot listen on ${url.text}: ${reasonOf(error)}`, { cause: error });
  }
}

/** The address to listen on, and the one for a machine that lacks its family. */
function hostsOf(
  { host, port }: Extract<EndpointUrl, { kind: 'tcp' }>,
  beside: readonly EndpointUrl[],
): readonly [string, string?] {
  // Node may choose IPv6 only, but clients that resolve the name try IPv4 first.
  if (host === 'localhost') return ['127.0.0.1', '::1'];
  if (host !== '0.0.0.0' && host !== '::') return [host];
  const hasOwnIpv6 = port !== 0 && beside.some((url) => url.kind === 'tcp' && url.port === port && isIPv6(url.host));
  // As in etcd, either wildcard stands for all addresses of both families, unless that takes one from another listener.
  return host === '0.0.0.0' && hasOwnIpv6 ? [host] : ['::', '0.0.0.0'];
}

/** How systems say that a family of addresses, or one socket for both, is not available. */
const NO_SUCH_FAMILY: ReadonlySet<string | undefined> = new Set([
  'EADDRNOTAVAIL',
  'EAFNOSUPPORT',
  'EPROTONOSUPPORT',
  'EINVAL',
]);

async function bindFirst(
  server: Server,
  [host, fallback]: readonly [string, string?],
  options: ListenOptions,
): Promise<void> {
  try {
    await bind(server, { host, ...options });
  } catch (error) {
    if (fallback === undefined || !NO_SUCH_FAMILY.has(codeOf(error))) throw error;
    await bind(server, { host: fallback, ...options });
  }
}

/** A killed process leaves its socket file: one that refuses connections is replaced. */
export async function bindUnix(
  server: Server,
  path: string,
  platform: NodeJS.Platform = process.platform,
): Promise<void> {
  if (platform === 'win32') throw new Error('Node.js has no unix sockets on Windows');
  try {
    await bind(server, { path });
  } catch (error) {
    if (codeOf(error) !== 'EADDRINUSE' || !(await isAbandoned(path))) throw error;
    await unlink(path);
    await bind(server, { path });
  }
}

function bind(server: Server, options: ListenOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    const onError = (error: Error): void => reject(error);
    server.once('error', onError);
    server.listen({ backlog: BACKLOG, ...options }, () => {
      server.off('error', onError);
      resolve();
    });
  });
}

async function isAbandoned(path: string): Promise<boolean> {
  if (!(await lstat(path)).isSocket()) return false;
  return new Promise((resolve) => {
    const socket = connect({ path });
    socket.once('connect', () => {
      socket.destroy();
      resolve(false);
    });
    socket.once('error', (error) => resolve(codeOf(error) === 'ECONNREFUSED'));
  });
}

/** The URL of a listening server, with the port that the system chose for port 0. */
export function boundUrl(server: Server, url: EndpointUrl): string {
  const address = server.address();
  if (url.kind === 'unix' || address === null || typeof address === 'string' || url.port !== 0) return url.text;
  return `${url.text.slice(0, url.text.lastIndexOf(':'))}:${address.port}`;
}

function codeOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException).code;
}

function reasonOf(error: unknown): string {
  const reasons: Readonly<Record<string, string>> = {
    EADDRINUSE: 'address already in use',
    EADDRNOTAVAIL: 'address not available on this machine',
    EACCES: 'permission denied',
    ENOENT: 'no such folder',
  };
  const code = codeOf(error) ?? '';
  return reasons[code] ?? messageOf(error);
}
