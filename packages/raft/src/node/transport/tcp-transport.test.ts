import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import type { Logger } from '@kontiki/std';
import { freePorts, until } from '@kontiki-tools/harness';
import { afterEach, describe, expect, it } from 'vitest';
import type { Message } from '../../message.js';
import { everyMessage, transportSuite } from '../../testing/transport-suite.js';
import { frame } from '../encoding/frames.js';
import { encodeHello } from './hello.js';
import { type MessageReceiver, TcpTransport, type TcpTransportOptions } from './tcp-transport.js';

/** Records what a transport reports. */
class Receiver implements MessageReceiver {
  readonly received: Message[] = [];
  readonly reports: string[] = [];
  receive(message: Message): void {
    this.received.push(message);
  }
  reportUnreachable(id: bigint): void {
    this.reports.push(`unreachable ${id}`);
  }
  reportSnapshot(id: bigint, delivered: boolean): void {
    this.reports.push(`snapshot ${id} ${delivered}`);
  }
  reportProcessExit(id: bigint): void {
    this.reports.push(`exit ${id}`);
  }
}

class Warnings implements Logger {
  readonly warnings: Record<string, unknown>[] = [];
  debug(): void {}
  info(): void {}
  error(): void {}
  warn(message: string, fields?: Record<string, unknown>): void {
    this.warnings.push({ message, ...fields });
  }
}

const transports: TcpTransport[] = [];
const servers: Server[] = [];
const sockets: Socket[] = [];
afterEach(async () => {
  for (const transport of transports.splice(0)) await transport.close();
  for (const socket of sockets.splice(0)) socket.destroy();
  for (const server of servers.splice(0)) server.close();
});

async function listen(
  id: bigint,
  options: Partial<TcpTransportOptions> = {},
): Promise<{ readonly transport: TcpTransport; readonly receiver: Receiver }> {
  const transport = await TcpTransport.listen({ id, listen: '127.0.0.1:0', ...options });
  transports.push(transport);
  const receiver = new Receiver();
  transport.attach(receiver);
  return { transport, receiver };
}

const heartbeat: Message = { type: 'timeoutNow', from: 1n, to: 2n, term: 4 };

describe('TcpTransport implements Transport', () => {
  const suite = transportSuite({
    async open() {
      const one = await listen(1n);
      const two = await listen(2n);
      one.transport.connect(2n, two.transport.address);
      return {
        transport: one.transport,
        received: two.receiver.received,
        /** Until a last message and every snapshot have arrived. */
        async settle() {
          const last: Message = { ...heartbeat, type: 'heartbeat', commit: 123_456, context: new Uint8Array(0) };
          const { received } = two.receiver;
          const isLast = (message: Message): boolean => message.type === 'heartbeat' && message.commit === last.commit;
          one.transport.send([last]);
          await until(() => received.some(isLast));
          received.splice(received.findIndex(isLast), 1);
          // A second snapshot to the same member waits for the report of the first.
          await until(() => !one.transport.isSendingSnapshot(2n));
        },
        close: async () => {
          await one.transport.close();
          await two.transport.close();
        },
      };
    },
  });
  const cases = suite.filter(({ name }) => name !== 'carries many at once');
  it.each(cases.map((each) => [each.name, each] as const))('%s', (_, { run }) => run());
});

describe('TcpTransport', () => {
  it('streams snapshots in both directions to and from where they are stored', async () => {
    const megabytes = 20;
    const stored: number[] = [];
    const one = await listen(1n, {
      snapshots: {
        async *read() {
          for (let i = 0; i < megabytes; i++) yield new Uint8Array(1024 * 1024).fill(i);
        },
        write: () => Promise.reject(new Error('unexpected')),
      },
    });
    const two = await listen(2n, {
      snapshots: {
        read: () => expect.unreachable(),
        async write(_, chunks) {
          let bytes = 0;
          for await (const chunk of chunks) bytes += chunk.length;
          stored.push(bytes);
          return Uint8Array.of(42);
        },
      },
    });
    one.transport.connect(2n, two.transport.address);
    const snapshot = everyMessage.find((message) => message.type === 'snapshot')!;
    one.transport.send([snapshot]);
    await until(() => one.receiver.reports.length > 0);
    expect(one.receiver.reports).toEqual(['snapshot 2 true']);
    expect(stored).toEqual([megabytes * 1024 * 1024]);
    const { meta } = (snapshot as Extract<Message, { type: 'snapshot' }>).snapshot;
    expect(two.receiver.received).toEqual([{ ...snapshot, snapshot: { meta, data: Uint8Array.of(42) } }]);
  });

  it('reports a snapshot that could not be delivered or stored', async () => {
    const one = await listen(1n);
    const two = await listen(2n, {
      snapshots: { read: () => expect.unreachable(), write: () => Promise.reject(new Error('the disk is full')) },
    });
    const snapshot = everyMessage.find((message) => message.type === 'snapshot')!;
    one.transport.send([snapshot]);
    await until(() => one.receiver.reports.length === 1);
    one.transport.connect(2n, two.transport.address);
    one.transport.send([snapshot]);
    await until(() => one.receiver.reports.length === 2);
    expect(one.receiver.reports).toEqual(['snapshot 2 false', 'snapshot 2 false']);
    expect(two.receiver.received).toEqual([]);
  });

  it('learns the address of a peer that connects, connects again after it has restarted, and reports its end', async () => {
    const one = await listen(1n);
    const [port] = await freePorts(1);
    const first = await listen(2n, { listen: `127.0.0.1:${port}` });
    first.transport.connect(1n, one.transport.address);
    await until(() => one.transport.isKnown(2n));
    one.transport.send([heartbeat]);
    await until(() => first.receiver.received.length === 1);
    await first.transport.close();
    await until(() => one.receiver.reports.includes('exit 2'));

    const second = await listen(2n, { listen: first.transport.address });
    await until(() => {
      one.transport.send([heartbeat]);
      return second.receiver.received.length > 0;
    });
  });

  it('drops messages for a peer that does not read, and reports it', async () => {
    const server = createServer((socket) => {
      sockets.push(socket);
      socket.once('data', () => {
        // Accepts the connection, and reads nothing more.
        socket.pause();
        socket.write(frame(Uint8Array.of(0)));
      });
    }).listen(0, '127.0.0.1');
    servers.push(server);
    await once(server, 'listening');
    const one = await listen(1n, { maxQueuedBytes: 1024 * 1024 });
    one.transport.connect(2n, `127.0.0.1:${(server.address() as { port: number }).port}`);
    const data = new Uint8Array(256 * 1024);
    const large: Message = { ...heartbeat, type: 'propose', entries: [{ kind: 'normal', data }] };
    for (let sent = 0; !one.receiver.reports.includes('unreachable 2'); sent++) {
      expect(sent, 'messages that were not dropped').toBeLessThan(1000);
      one.transport.send([large]);
      await new Promise((resolve) => setImmediate(resolve));
    }
  });

  /** Sends bytes to a transport, and returns its warnings and what it replied. */
  async function refusal(...chunks: readonly Uint8Array[]): Promise<{ warnings: unknown[]; reply: string }> {
    const logger = new Warnings();
    const { transport, receiver } = await listen(2n, { logger, cluster: 'blue' });
    const socket = connect(Number(transport.address.split(':')[1]), '127.0.0.1');
    sockets.push(socket);
    let reply = '';
    socket.on('data', (data) => (reply += data.toString('latin1')));
    socket.on('error', () => {});
    for (const chunk of chunks) socket.write(chunk);
    await once(socket, 'close');
    expect(receiver.received).toEqual([]);
    return { warnings: logger.warnings, reply };
  }
  const hello = {
    purpose: 'messages',
    cluster: 'blue',
    from: 1n,
    to: 2n,
    identity: '',
    address: '127.0.0.1:1',
  } as const;

  it('refuses a program that is not a member, and names its address', async () => {
    const { warnings } = await refusal(Buffer.from('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'));
    expect(warnings).toEqual([
      expect.objectContaining({
        message: 'refused a peer',
        peer: 'unknown',
        address: expect.stringMatching(/^127\.0\.0\.1:\d+$/),
      }),
    ]);
  });

  it('refuses a member that sends invalid messages, names it, and tells it the reason', async () => {
    const { warnings, reply } = await refusal(frame(encodeHello(hello)), frame(Uint8Array.of(99)));
    expect(warnings).toContainEqual(
      expect.objectContaining({
        message: 'refused a peer',
        peer: '1',
        problem: expect.stringContaining('unknown type'),
      }),
    );
    expect(reply).toContain('unknown type');
  });

  it('refuses members of other clusters, and connections for another member', async () => {
    expect((await refusal(frame(encodeHello({ ...hello, cluster: 'red' })))).reply).toContain(
      "this is cluster 'blue', and not 'red'",
    );
    expect((await refusal(frame(encodeHello({ ...hello, to: 3n })))).reply).toContain('this is member 2, and not 3');
  });
});
