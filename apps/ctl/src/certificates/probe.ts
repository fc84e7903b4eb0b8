import { isIP } from 'node:net';
import { connect } from 'node:tls';
import { presentedWith } from '@kontiki/daemon/tls';
import { systemResolver } from '@kontiki/std/node';
import { hostOf, portOf } from '../formats/member-address.js';
import type { Chain } from './chain.js';
import { isRefusedByTunnel, routeOf } from './routes.js';

/** With an empty SETTINGS frame. */
const HTTP2_PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0';

export type Probe =
  | { readonly kind: 'unreachable'; readonly reason: string }
  /** The server has ended the connection. It may have done so before its certificate was seen. */
  | { readonly kind: 'rejected'; readonly chain: Chain }
  /** It has shown its certificate, and then not answered. */
  | { readonly kind: 'silent'; readonly chain: Chain }
  /** `clockMs` is the server's time, if it tells it. A port for gRPC only has no HTTP/1. */
  | {
      readonly kind: 'accepted';
      readonly chain: Chain;
      readonly clockMs: number | undefined;
      readonly hasHttp: boolean;
    };

export interface ProbeOptions {
  /** PEM. */
  readonly identity: { readonly cert: string | Buffer; readonly key: string | Buffer } | undefined;
  readonly timeoutMs: number;
}

/**
 * Finds out which certificate a server presents on a new connection, and whether it admits a client. With TLS 1.3 only an
 * answer shows that, so it asks for `/version`. The server is not verified, and gets no secret.
 */
export async function probe(url: string, options: ProbeOptions): Promise<Probe> {
  const first = await ask(url, options, false);
  // A port for gRPC only also ends the connection.
  if (first.kind !== 'rejected') return first;
  const second = await ask(url, options, true);
  return second.kind === 'accepted' ? second : first;
}

function ask(url: string, { identity, timeoutMs }: ProbeOptions, isHttp2: boolean): Promise<Probe> {
  const host = hostOf(url);
  const servername = isIP(host) === 0 ? { servername: host } : {};
  const socket = connect({
    host,
    port: portOf(url),
    lookup: systemResolver.lookup,
    ...servername,
    ...routeOf(url),
    ...identity,
    ...(isHttp2 && { ALPNProtocols: ['h2'] }),
    ca: [],
    rejectUnauthorized: false,
  });
  return new Promise((resolve) => {
    let chain: Chain = [];
    const end = (result: Probe): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(result);
    };
    const timer = setTimeout(
      () => end(chain.length > 0 ? { kind: 'silent', chain } : { kind: 'unreachable', reason: 'no answer in time' }),
      timeoutMs,
    );
    const ended = (reason: string): void =>
      end(chain.length > 0 || /alert/.test(reason) ? { kind: 'rejected', chain } : { kind: 'unreachable', reason });
    socket.once('secureConnect', () => {
      const leaf = socket.getPeerX509Certificate();
      chain = leaf === undefined ? [] : presentedWith(leaf);
      socket.write(
        isHttp2 ? HTTP2_PREFACE : `GET /version HTTP/1.1\r\nHost: ${new URL(url).host}\r\nConnection: close\r\n\r\n`,
      );
    });
    socket.once('data', (data: Buffer) => {
      const head = data.toString('latin1');
      const date = Date.parse(/^date: (.*)\r$/im.exec(head)?.[1] ?? '');
      end({
        kind: 'accepted',
        chain,
        clockMs: Number.isNaN(date) ? undefined : date,
        hasHttp: head.startsWith('HTTP/1'),
      });
    });
    socket.on('error', (error: NodeJS.ErrnoException & { readonly reason?: string }) => {
      const { code, reason, message } = error;
      if (isRefusedByTunnel(url, error)) return ended('connection refused');
      const isPlain = code === 'ECONNRESET' || code === 'ERR_SSL_WRONG_VERSION_NUMBER';
      ended(isPlain ? 'it ends the handshake, as a port without TLS does' : (reason ?? (message || String(code))));
    });
    socket.once('close', () => ended('it closes the connection'));
  });
}
