/** A large message of the JSON gateway is one HTTP chunk or one WebSocket frame, and is never in memory. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Authority, type Client, ok } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { InProcess } from './in-process.js';
import {
  http1Client,
  type JsonClient,
  type JsonRequest,
  type JsonResponse,
  Opcode,
  openWebSocket,
  type Target,
  webSocketClient,
} from './json-clients.js';

const MIB = 2 ** 20;
/** Their JSON exceeds the buffers of a socket. */
const KEYS = 8;
const VALUE_BYTES = MIB - 100;
const CLIENTS: readonly JsonClient[] = [http1Client, webSocketClient];

const request = (path: string, message: object): JsonRequest => ({ path, messages: [JSON.stringify(message)] });
const list = (from: string): JsonRequest => request('/v3/kv/range', { key: btoa(from), range_end: btoa('z') });

async function piecesOf(response: JsonResponse, max: number = Number.POSITIVE_INFINITY): Promise<string[]> {
  const pieces: string[] = [];
  for await (const piece of response.pieces) if (pieces.push(String(piece)) === max) break;
  response.close();
  return pieces;
}

function usedBytes(): number {
  setFlagsFromString('--expose-gc');
  // Buffers are freed by the collection after the one that finds them.
  runInNewContext('gc(); gc()');
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

describe.each(['plaintext', 'TLS'])('with %s', (security) => {
  let server: InProcess;
  let client: Client;
  let target: Target;

  beforeAll(async () => {
    const authority = await Authority.create('json');
    const tls = { ...(await authority.issue({ addresses: ['127.0.0.1'] })), ca: authority.certificate };
    server = await InProcess.start(['--unsafe-no-fsync'], security === 'TLS' ? { ...tls, clients: tls } : undefined);
    client = server.client();
    target = { endpoint: server.endpoint, tls: security === 'TLS' ? tls : undefined };
    for (const key of ['j', ...Array.from({ length: KEYS }, (_, i) => `k${i}`)]) {
      await ok(client.kv.put({ key: Buffer.from(key), value: Buffer.alloc(VALUE_BYTES, key) }));
    }
  });

  afterAll(async () => {
    client?.close();
    await server?.dispose();
  });

  async function expectWhole(asked: JsonRequest, expected: object): Promise<void> {
    for (const send of CLIENTS) {
      const [first] = await piecesOf(await send(target, asked), 1);
      expect(JSON.parse(first!)).toMatchObject(expected);
    }
  }

  it('a list of many megabytes is one piece', async () => {
    await expectWhole(list('j'), { kvs: { length: KEYS + 1 } });
  });

  it('so are the events of a revision that deletes as much', async () => {
    const keys = Array.from({ length: KEYS + 1 }, (_, i) => Buffer.from(`d${i}`));
    for (const key of keys) await ok(client.kv.put({ key, value: Buffer.alloc(VALUE_BYTES, key) }));
    const { header } = await ok(client.kv.deleteRange({ key: Buffer.from('d'), rangeEnd: Buffer.from('e') }));
    const watched = { key: btoa('d'), range_end: btoa('e'), start_revision: header!.revision, prev_kv: true };
    for (const send of CLIENTS) {
      const [, deleted] = await piecesOf(await send(target, request('/v3/watch', { create_request: watched })), 2);
      expect(JSON.parse(deleted!).result.events).toHaveLength(keys.length);
    }
  });

  it('so are the keys of a lease, a leader, and names that are not ASCII', async () => {
    const { ID: lease } = await ok(client.lease.leaseGrant({ TTL: 600 }));
    for (const letter of 'ab') await ok(client.kv.put({ key: Buffer.alloc(600_000, letter), lease }));
    await expectWhole(request('/v3/lease/timetolive', { ID: `${lease}`, keys: true }), { keys: { length: 2 } });

    await ok(client.election.campaign({ name: Buffer.from('e'), lease, value: Buffer.alloc(1_200_000) }));
    const leader = { kv: { value: expect.any(String) } };
    await expectWhole(request('/v3/election/leader', { name: btoa('e') }), leader);
    await expectWhole(request('/v3/election/observe', { name: btoa('e') }), { result: leader });

    const roles = Array.from({ length: 40 }, (_, i) => `${i}"\n${'ä'.repeat(15_000)}`);
    await Promise.all(roles.map((name) => ok(client.auth.roleAdd({ name }))));
    await expectWhole(request('/v3/auth/role/list', {}), { roles: { length: roles.length } });
  });

  it('clients that stop reading inside a message hold little memory and delay nobody', async () => {
    const stalledCount = 16;
    const before = usedBytes();
    const stalled = await Promise.all(
      Array.from({ length: stalledCount / 2 }, async () => {
        const socket = await openWebSocket(target, list('k'));
        onTestFinished(() => socket.close());
        // It never continues after the header of the frame.
        await new Promise<void>((resolve) => void socket.read(() => new Promise(() => resolve())));
        const response = await http1Client(target, list('k'));
        onTestFinished(() => response.close());
        return response;
      }),
    );
    await ok(client.kv.put({ key: Buffer.from('A') }));
    await expectWhole(list('k'), { kvs: { length: KEYS } });
    // A quarter of their messages leaves room for the caches of the store.
    expect(usedBytes() - before).toBeLessThan((stalledCount / 4) * KEYS * VALUE_BYTES);
    expect((await piecesOf(stalled[0]!)).map((piece) => JSON.parse(piece).kvs.length)).toEqual([KEYS]);
  });

  it('the answers to pings and to a close follow the frame during which they arrive', async () => {
    const socket = await openWebSocket(target, list('k'));
    onTestFinished(() => socket.close());
    const message = await socket.read(async () => {
      socket.send(Opcode.ping, Buffer.from('ping'));
      socket.send(Opcode.close, Uint8Array.of(0x0f, 0xa0));
      // The server has read both frames when it has answered a later request.
      await ok(client.kv.put({ key: Buffer.from('A') }));
    });
    expect(JSON.parse(String(message.payload)).kvs).toHaveLength(KEYS);
    expect(await socket.read()).toMatchObject({ opcode: Opcode.pong, payload: Buffer.from('ping') });
    expect(await socket.read()).toMatchObject({ opcode: Opcode.close, payload: Buffer.of(0x0f, 0xa0) });
  });
});
