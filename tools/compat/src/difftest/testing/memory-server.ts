import type { Transport, TransportFailure } from '@kontiki/client';
import { memoryEtcd } from '@kontiki/client/testing';
import type { RawAnswer, RawStream } from '@kontiki-tools/harness';
import type { Server } from '../server-session.js';
import type { Caller } from '../watch-stream.js';

/** The in-process etcd as a server under test. */
export async function memoryServer(): Promise<Server> {
  const etcd = memoryEtcd();
  return {
    kind: 'kontiki',
    endpoint: 'localhost:2379',
    addresses: new Map([
      ['localhost:2379', '<client>'],
      ['localhost:2380', '<peer>'],
    ]),
    pid: process.pid,
    log: () => '',
    connect: () => callerOf(etcd.connect()),
    stop: () => etcd.close(),
    startAgain: () => Promise.reject(new Error('what was in memory is gone')),
    dispose: () => etcd.close(),
  };
}

function callerOf(transport: Transport): Caller {
  return {
    unary: (path, message, options) =>
      transport.unary(path, message, options).then((body) => ({ code: 0, details: '', body }), answerOf),
    duplex: (path, onMessage, options) => {
      const stream = transport.stream(path, options);
      const hear = async (): Promise<RawAnswer> => {
        for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
          for (const message of messages) onMessage(message);
        }
        return { code: 0, details: '' };
      };
      return {
        send: (message) => void stream.send(message),
        end: () => stream.end(),
        cancel: () => stream.cancel(),
        ended: hear().catch(answerOf),
      } satisfies RawStream;
    },
    close: () => void transport.close(),
  };
}

function answerOf({ grpcCode, message }: TransportFailure): RawAnswer {
  return { code: grpcCode, details: message };
}
