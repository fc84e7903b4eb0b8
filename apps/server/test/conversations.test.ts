import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { InProcess } from './in-process.js';
import { Talk } from './talk.js';

const KEY = Buffer.from('k').toString('base64');
const CREATE = { create_request: { key: KEY } };
const created = expect.objectContaining({ result: expect.objectContaining({ created: true }) });

let server: InProcess;
let url: string;

beforeAll(async () => {
  server = await InProcess.start(['--cors=http://good.example:8080']);
  url = `http://${server.endpoint}`;
});
afterAll(() => server.dispose());

/** Sends raw bytes, and returns all that the server sends until it closes the connection. */
async function answerTo(text: string): Promise<string> {
  const [host, port] = server.endpoint.split(':');
  const socket = connect({ host: host!, port: Number(port) });
  let heard = '';
  socket.setEncoding('latin1').on('data', (part) => (heard += part));
  socket.write(text, 'latin1');
  await once(socket, 'close');
  return heard;
}

it('closing a WebSocket cancels its watchers', async () => {
  const watchers = async (): Promise<string | undefined> =>
    /^etcd_debugging_mvcc_watcher_total (\d+)$/m.exec((await server.get('/metrics')).body)?.[1];
  const talk = await Talk.begin(url, 'watch');
  talk.say(CREATE);
  talk.say(CREATE);
  await expect.poll(watchers).toBe('2');
  talk.leave();
  await expect.poll(watchers).toBe('0');
});

it('a WebSocket of a foreign origin is rejected and changes nothing', async () => {
  const talk = await Talk.begin(url, 'kv/put', { headers: { Origin: 'http://evil.example' } });
  talk.say({ key: KEY });
  await expect.poll(() => talk.heard).toEqual([{ code: 7, message: expect.any(String) }, 1000]);
  const { body } = await fetch(`${url}/v3/kv/range`, { method: 'POST', body: JSON.stringify({ key: KEY }) });
  expect(await new Response(body).json()).not.toHaveProperty('count');
  const welcome = await Talk.begin(url, 'watch', { headers: { Origin: 'http://good.example:8080' } });
  welcome.say(CREATE);
  await expect.poll(() => welcome.heard).toEqual([created]);
  welcome.leave();
});

it('a message that is too large closes the WebSocket with 1009', async () => {
  const talk = await Talk.begin(url, 'kv/put');
  talk.say({ key: KEY, value: 'A'.repeat(5_000_000) });
  await expect.poll(() => talk.heard).toEqual([1009]);
});

it('a request with Upgrade: h2c is served over HTTP/1.1, including its body', async () => {
  const body = JSON.stringify({ key: KEY });
  const wish = 'Upgrade: h2c\r\nHTTP2-Settings: AAMAAABkAAQCAAAAAAIAAAAA\r\nConnection: Upgrade, HTTP2-Settings';
  const post = (more: string): string =>
    `POST /v3/kv/range HTTP/1.1\r\nHost: localhost\r\n${wish}${more}\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
  expect(await answerTo(post(', close'))).toMatch(/^HTTP\/1\.1 200 OK.*"revision":"1"/s);
  // An upgrade that is pipelined after a request closes the connection.
  const webSocket = 'GET /v3/watch HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n';
  expect(await answerTo(post('').replace(`${wish}\r\n`, '') + webSocket)).toBe('');
  // Where Node itself can decline an upgrade, it discards a request that is pipelined after that.
  if (!('shouldUpgradeCallback' in createServer())) expect(await answerTo(post('') + post(', close'))).toBe('');
});

it('an upgrade to a WebSocket is ignored on a path that is no method', async () => {
  const wish =
    'Connection: Upgrade, close\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AA==\r\n';
  expect(await answerTo(`GET /health HTTP/1.1\r\nHost: localhost\r\n${wish}\r\n`)).toMatch(
    /^HTTP\/1\.1 200.*"health"/s,
  );
});

it('a token is passed as a subprotocol, and a watch without one is cancelled', async () => {
  const post = async (path: string, body: object): Promise<{ readonly token?: string }> => {
    const response = await fetch(`${url}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) });
    return (await response.json()) as { readonly token?: string };
  };
  const root = { name: 'root', password: 'secret' };
  await post('auth/user/add', root);
  await post('auth/user/grant', { user: 'root', role: 'root' });
  await post('auth/enable', {});
  const { token = '' } = await post('auth/authenticate', root);
  const nobody = await Talk.begin(url, 'watch');
  const somebody = await Talk.begin(url, 'watch', { protocols: ['Bearer', token] });
  for (const talk of [nobody, somebody]) talk.say(CREATE);
  await expect.poll(() => somebody.heard).toEqual([created]);
  await expect.poll(() => nobody.heard).toEqual([{ result: expect.objectContaining({ canceled: true }) }]);
  for (const talk of [nobody, somebody]) talk.leave();
});
