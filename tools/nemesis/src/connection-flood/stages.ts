import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { connect as connectTls, type TLSSocket } from 'node:tls';

/** The addresses of a connection. */
export interface Target {
  readonly port: number;
  readonly localAddress: string;
}

/** The point at which connections stop. Each stage costs the server more than the previous one. */
export interface Stage {
  readonly name: string;
  /** Opens a connection and resolves when it has reached the stage. */
  open(target: Target): Promise<Socket>;
  /** Whether the connection has not sent its first request or HTTP/2 preface. Many of these from one address are closed early. */
  readonly isSilent: boolean;
  /** Sent periodically, so that the connection looks active. */
  readonly trickle?: string;
}

const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';

export const STAGES: readonly Stage[] = [
  { name: 'silent', isSilent: true, open: dial },
  {
    name: 'half a ClientHello',
    isSilent: true,
    open: async (target) => send(await dial(target), (await clientHello).subarray(0, 20)),
  },
  {
    name: 'a ClientHello and no answer',
    isSilent: true,
    open: async (target) => send(await dial(target), await clientHello),
  },
  { name: 'silent behind TLS', isSilent: true, open: secure },
  {
    name: 'half an HTTP/2 preface',
    isSilent: true,
    open: async (target) => send(await secure(target), PREFACE.slice(0, 10)),
  },
  {
    name: 'HTTP/2 without SETTINGS',
    isSilent: false,
    open: async (target) => send(await secure(target), PREFACE),
  },
  {
    name: 'HTTP headers byte by byte',
    isSilent: false,
    open: async (target) => send(await secure(target), 'GET /health HTTP/1.1\r\nHost: a\r\nX-Slow: '),
    trickle: 'loris',
  },
];

async function dial({ port, localAddress }: Target): Promise<Socket> {
  const socket = connect({ port, host: '127.0.0.1', localAddress });
  socket.on('error', ignore);
  await once(socket, 'connect');
  return socket;
}

async function secure(target: Target): Promise<TLSSocket> {
  const socket = connectTls({ socket: await dial(target), rejectUnauthorized: false, ALPNProtocols: ['h2'] });
  socket.on('error', ignore);
  await once(socket, 'secureConnect');
  return socket;
}

function send(socket: Socket, bytes: string | Uint8Array): Socket {
  socket.write(bytes);
  return socket;
}

/** The ClientHello of Node, captured from a stream. */
const clientHello: Promise<Buffer> = new Promise((resolve) => {
  const capture = new Duplex({
    read() {},
    write(chunk: Buffer, _, done) {
      resolve(chunk);
      done();
    },
  });
  connectTls({ socket: capture, ALPNProtocols: ['h2'] }).on('error', ignore);
});

function ignore(): void {}
