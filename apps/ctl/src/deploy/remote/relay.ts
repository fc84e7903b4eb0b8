import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { shellWord } from '@kontiki/diagnosis/shell';
import { addRoute } from '../../certificates/routes.js';
import { hostOf, portOf } from '../../formats/member-address.js';
import relayScript from './scripts/relay.sh?raw';
import { READY, type SshTarget, startSsh } from './ssh.js';

const ONE_LINE = relayScript.match(/^[^#\n].*/gm)!.join('; ');

/** Until it is disposed of, connections to this URL go through the machine. */
export async function openRoute(target: SshTarget, url: string): Promise<Disposable> {
  const server = createServer((socket) => relay(target, socket, hostOf(url), portOf(url)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const route = addRoute(url, (server.address() as AddressInfo).port);
  return {
    [Symbol.dispose]: () => {
      route[Symbol.dispose]();
      server.close();
    },
  };
}

/** Connects a socket to a port that the machine can reach. Hardened SSH servers forbid forwarding, so bash does it. */
export function relay(target: SshTarget, socket: Socket, host: string, port: number): void {
  const words = ['bash', '-c', ONE_LINE, 'bash', host, String(port), READY];
  const ssh = startSsh(target, 'no', words.map(shellWord).join(' '));
  let front = '';
  const skipFront = (chunk: Buffer): void => {
    front += chunk.toString('latin1');
    // The client speaks first, so nothing follows that line yet.
    if (!front.endsWith(`${READY}\n`)) return;
    ssh.stdout.off('data', skipFront).pipe(socket).pipe(ssh.stdin);
  };
  ssh.stdout.on('data', skipFront);
  ssh.stderr.resume();
  ssh
    .on('error', () => socket.destroy())
    .on('close', () => {
      if (front.endsWith(`${READY}\n`)) socket.end().resume();
      else if (!socket.destroyed) socket.resetAndDestroy();
    });
  // The client reports a broken connection.
  socket.on('error', () => {}).on('close', () => ssh.kill());
}
