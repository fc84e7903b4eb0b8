import { expect, it } from 'vitest';
import { Gateway } from './gateway.js';

function gatewayThat(respond: (path: string, options: RequestInit) => Response): Gateway {
  return new Gateway(async (input, options) => respond(String(input), options ?? {}));
}

async function all<T>(stream: AsyncIterable<T>): Promise<readonly T[]> {
  const messages: T[] = [];
  for await (const message of stream) messages.push(message);
  return messages;
}

it('sends the token of the login with each call, until the logout', async () => {
  const seen: (string | null)[] = [];
  const gateway = gatewayThat((_, { headers }) => {
    seen.push(new Headers(headers).get('authorization'));
    return Response.json({ token: 'secret.7' });
  });
  await gateway.logIn('root', 'password');
  await gateway.call('kv/range', {});
  gateway.logOut();
  await gateway.call('kv/range', {});
  expect(seen).toEqual([null, 'secret.7', null]);
});

it('reads a stream whose lines arrive in parts', async () => {
  const parts = ['{"result":{"a":1}}\n{"res', 'ult":{"a":2}}', '\n'];
  const body = new ReadableStream({
    start(controller) {
      for (const part of parts) controller.enqueue(new TextEncoder().encode(part));
      controller.close();
    },
  });
  const gateway = gatewayThat(() => new Response(body));
  expect(await all(gateway.stream('watch', {}, new AbortController().signal))).toEqual([{ a: 1 }, { a: 2 }]);
});

it('throws the error of the server, also within a stream', async () => {
  const denied = { code: 7, message: 'etcdserver: permission denied' };
  await expect(gatewayThat(() => Response.json(denied, { status: 403 })).call('kv/range', {})).rejects.toMatchObject(
    denied,
  );
  const gateway = gatewayThat(() => new Response(`${JSON.stringify({ error: denied })}\n`));
  await expect(all(gateway.stream('watch', {}, new AbortController().signal))).rejects.toMatchObject(denied);
});

it('names the status of a response that is not JSON', async () => {
  const gateway = gatewayThat(() => new Response('', { status: 502 }));
  await expect(gateway.call('kv/range', {})).rejects.toMatchObject({ code: 14, message: 'HTTP 502' });
});

/** A gateway whose WebSocket has these events: it opens, gets a message, or is closed with a code. */
function gatewayWithSocket(...events: readonly ('open' | object | number)[]): Gateway {
  return new Gateway(
    async () => new Response('{"result":"by request"}\n'),
    () => {
      const socket = { send() {}, close() {} } as unknown as WebSocket;
      queueMicrotask(() => {
        for (const event of events) {
          if (event === 'open') socket.onopen!(new Event('open'));
          else if (typeof event === 'number') socket.onclose!({ code: event } as CloseEvent);
          else socket.onmessage!({ data: JSON.stringify(event) } as MessageEvent);
        }
      });
      return socket;
    },
  );
}

it('reads a stream from a WebSocket, and from a request only if none can be opened', async () => {
  const read = (...events: ('open' | object | number)[]): Promise<readonly unknown[]> =>
    all(gatewayWithSocket(...events).stream('watch', {}, new AbortController().signal));
  expect(await read('open', { result: 1 }, { result: 2 }, 1000)).toEqual([1, 2]);
  expect(await read(1006)).toEqual(['by request']);
  await expect(read('open', { result: 1 }, 1006)).rejects.toMatchObject({ code: 14 });
  await expect(read('open', { code: 16, message: 'invalid auth token' }, 1000)).rejects.toMatchObject({ code: 16 });
});
