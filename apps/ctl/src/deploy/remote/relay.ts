import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { shellWord } from '@kontiki/diagnosis/shell';
import { addRoute } from '../../certificates/routes.js';
import { hostOf, portOf } from '../../formats/member-address.js';
import relayScript from './scripts/relay.sh?raw';
import { READY, type SshTarget, startSsh } from './ssh.js';

const ONE_LINE = relayScript.match(/^[^#\n].*/gm)!.join('; ');
const MAX_CONNECT_SECONDS = 3;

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
  const ssh = startSsh(target, 'no', relayCommand(host, port));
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

function relayCommand(host: string, port: number): string {
  return ['bash', '-c', ONE_LINE, 'bash', host, String(port), READY].map(shellWord).join(' ');
}

/**
 * Whether the URL's host accepts or refuses a connection from the machine. A route to one that does neither would make
 * it seem to run, because the local end accepts every connection.
 */
export async function reaches(target: SshTarget, url: string): Promise<boolean> {
  if (hostOf(url) === target.machine) return true;
  const ssh = startSsh(target, 'no', `timeout ${MAX_CONNECT_SECONDS} ${relayCommand(hostOf(url), portOf(url))}`);
  ssh.stdin.end();
  const [output, errors] = await Promise.all([text(ssh.stdout), text(ssh.stderr), once(ssh, 'close')]);
  return output.includes(READY) || /\/dev\/tcp\/.*: Connection refused/.test(errors);
}
