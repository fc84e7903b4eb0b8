import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { ServerLogger } from '@kontiki/daemon/log';
import type { TlsHandshaker } from '@kontiki/daemon/tls';
import { noopLogger } from '@kontiki/std';
import { expect, it, onTestFinished } from 'vitest';
import { parseCommandLine } from '../config/parse.js';
import { openListeners } from './server-listeners.js';

/** A complete TLS record of one byte, at which a handshake would start. */
const HELLO = Uint8Array.of(0x16, 3, 1, 0, 1, 0);

it('spends no handshake on clients until they are served, and then keeps those that have waited', async () => {
  const flags = ['--cert-file=unread', '--key-file=unread', '--listen-peer-urls=http://127.0.0.1:0'];
  const urls = ['--listen-client-urls=https://127.0.0.1:0', '--advertise-client-urls=https://127.0.0.1:0'];
  const parsed = parseCommandLine([...flags, ...urls], {}, () => '');
  if (parsed.kind !== 'run') throw new Error(JSON.stringify(parsed));
  const handshakes: Socket[] = [];
  const accept = (socket: Socket): void => void handshakes.push(socket);
  const client = { accept, refresh: async () => {} } as unknown as TlsHandshaker;
  const logger = { named: () => noopLogger } as unknown as ServerLogger;
  const listeners = await openListeners(parsed.options, { client, peer: undefined }, logger);
  onTestFinished(() => listeners.close());
  const [clientPort, peerPort] = listeners.urls.map((url) => Number(new URL(url).port)) as [number, number];
  const send = (port: number, bytes: string | Uint8Array): Socket => {
    const socket = connect(port, '127.0.0.1').on('error', () => {});
    socket.write(bytes);
    return socket;
  };

  await once(send(clientPort, HELLO), 'connect');
  // Peers are served first. After their round trips the server has had the bytes of the client, too.
  listeners.serve('peer', (socket) => socket.end('served'));
  for (let i = 0; i < 3; i++) await once(send(peerPort, 'GET'), 'data');
  listeners.serve('grpc', () => {});
  await once(send(peerPort, 'GET'), 'data');
  expect(handshakes).toHaveLength(0);
  listeners.serve('http', () => {});
  await expect.poll(() => handshakes.length, { timeout: 20_000 }).toBe(1);
});
