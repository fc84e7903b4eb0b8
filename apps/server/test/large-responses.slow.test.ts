import { once } from 'node:events';
import { connect } from 'node:http2';
import { rpc } from '@kontiki/proto';
import { toJson } from '@kontiki/proto/json';
import { type Client, ok } from '@kontiki-tools/harness';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { processMemory } from '../src/member/system/process-memory.js';
import { InProcess } from './in-process.js';

/** Together more than the 32 MiB that all responses of the smallest budget may take. */
const KEYS = 90;
const VALUE_BYTES = 500_000;
const bytes = (text: string): Uint8Array => Buffer.from(text);
const all = { key: bytes('k/'), rangeEnd: bytes('k0') };
const some = { key: bytes('k/10'), rangeEnd: bytes('k/15') };
const asJson = ({ key, rangeEnd }: typeof all): object => ({ key: btoa(`${key}`), range_end: btoa(`${rangeEnd}`) });
/** The first byte of each value, which is the number of its key. */
const numbersOf = (kvs: readonly ({ value: Uint8Array } | undefined)[]): unknown[] =>
  kvs.map((kv) => kv?.value.length === VALUE_BYTES && kv.value[0]);
const NUMBERS = Array.from({ length: KEYS }, (_, i) => 10 + i);

const CLOSED = expect.stringContaining('closed a connection for lack of memory');
const warnings = (): string[] => server.lines.filter(({ level }) => level === 'warn').map(({ message }) => message);

let server: InProcess;
let client: Client;

beforeAll(async () => {
  // The process also runs the clients.
  vi.spyOn(processMemory, 'ownBytes').mockReturnValue(0);
  server = await InProcess.start(['--memory-budget=192MiB']);
  client = server.client();
});

beforeEach(async () => {
  const { kvs } = await ok(client.kv.range({ ...all, keysOnly: true }));
  const present = new Set(kvs.map(({ key }) => `${Buffer.from(key)}`));
  for (const number of NUMBERS.filter((each) => !present.has(`k/${each}`))) {
    await ok(client.kv.put({ key: bytes(`k/${number}`), value: new Uint8Array(VALUE_BYTES).fill(number) }));
  }
});

afterAll(async () => {
  client?.close();
  await server?.dispose();
});

/** Sends requests on a connection of their own, and reads no response. */
function stall(request: Partial<rpc.RangeRequest>, count: number, keyOf = (_: number) => request.key): void {
  const session = connect(`http://${server.endpoint}`, { settings: { initialWindowSize: 1024 } }).on('error', () => {});
  onTestFinished(() => session.destroy());
  const headers = {
    ':method': 'POST',
    ':path': rpc.KVDefinition.methods.range.path,
    'content-type': 'application/grpc',
  };
  for (let i = 0; i < count; i++) {
    const message = rpc.RangeRequest.encode(
      rpc.RangeRequest.fromPartial({ ...request, key: keyOf(i) ?? bytes('') }),
    ).finish();
    const stream = session.request({ ...headers, te: 'trailers' }).on('error', () => {});
    stream.pause().end(Buffer.concat([Uint8Array.of(0, 0, 0, 0, message.length), message]));
  }
}

it('serves a page and a sorted range of any size, beside clients that do not read', async () => {
  stall(all, 4);
  expect(numbersOf((await ok(client.kv.range({ ...all, limit: 10_000 }))).kvs)).toEqual(NUMBERS);
  const { DESCEND } = rpc.RangeRequest_SortOrder;
  const { MOD, VALUE } = rpc.RangeRequest_SortTarget;
  const newest = await ok(client.kv.range({ ...all, sortTarget: MOD, sortOrder: DESCEND, limit: 1 }));
  expect(numbersOf(newest.kvs)).toEqual(NUMBERS.slice(-1));
  const byValue = await ok(client.kv.range({ ...all, sortTarget: VALUE, sortOrder: DESCEND }));
  expect(numbersOf(byValue.kvs)).toEqual(NUMBERS.toReversed());
  expect(warnings()).not.toContainEqual(CLOSED);
});

it('sends the JSON of the message, also over WebSocket, and the message to a client that accepts it', async () => {
  const url = `://${server.endpoint}/v3/kv/range`;
  const body = JSON.stringify(asJson(some));
  const encoded = await fetch(`http${url}`, { method: 'POST', body, headers: { accept: 'application/protobuf' } });
  const message = new Uint8Array(await encoded.arrayBuffer());
  expect(numbersOf(rpc.RangeResponse.decode(message).kvs)).toEqual(NUMBERS.slice(0, 5));
  const expected = JSON.stringify(toJson('etcdserverpb.RangeResponse', message));
  expect((await (await fetch(`http${url}`, { method: 'POST', body })).text()) === expected).toBe(true);
  const socket = new WebSocket(`ws${url}`).on('open', () => socket.send(body));
  expect(`${(await once(socket, 'message'))[0]}` === expected).toBe(true);
});

it('sends a revision as one line of JSON, and as one message of a WebSocket', async () => {
  const { revision } = (await ok(client.kv.deleteRange(some))).header!;
  await ok(client.kv.put({ key: some.key, value: new Uint8Array(VALUE_BYTES).fill(10) }));
  const socket = new WebSocket(`ws://${server.endpoint}/v3/watch`);
  onTestFinished(() => socket.terminate());
  const eventCounts: number[] = [];
  socket.on('message', (line) => eventCounts.push(JSON.parse(`${line}`).result.events?.length ?? 0));
  await once(socket, 'open');
  socket.send(JSON.stringify({ create_request: { ...asJson(some), prev_kv: true, start_revision: revision } }));
  await expect.poll(() => eventCounts).toEqual([0, 5, 1]);
});

it('sends the previous values of a large delete to its client, and to watchers with and without fragments', async () => {
  const watchers = [false, true].map((fragment) => {
    const responses: rpc.WatchResponse[] = [];
    const stream = client.watch((response) => void responses.push(response));
    onTestFinished(() => stream.cancel());
    stream.send({ requestUnion: { $case: 'createRequest', value: { ...all, prevKv: true, fragment } } });
    return responses;
  });
  await expect.poll(() => watchers.flat().length).toBe(2);
  expect(numbersOf((await ok(client.kv.deleteRange({ ...all, prevKv: true }))).prevKvs)).toEqual(NUMBERS);
  for (const responses of watchers) {
    const previous = (): unknown[] => numbersOf(responses.flatMap(({ events }) => events.map(({ prevKv }) => prevKv)));
    await expect.poll(previous, { timeout: 20_000 }).toEqual(NUMBERS);
  }
  expect(watchers.map(({ length }) => length - 1)).toEqual([1, Math.ceil(KEYS / 4)]);
});

it('closes no connection on which many small ranges wait', async () => {
  const small = { key: bytes('k/10'), rangeEnd: bytes('k/12') };
  // One after the other, so that each could be built in memory.
  for (let i = 0; i < 60; i++) {
    stall(small, 1);
    expect(numbersOf((await ok(client.kv.range(small))).kvs)).toEqual([10, 11]);
  }
  expect(warnings()).not.toContainEqual(CLOSED);
});

it('logs a connection that it closes because gets fill the memory', async () => {
  // Of different values, since a value is in memory once for all its clients.
  for (let first = 10; first < 10 + KEYS; first += 30) stall({}, 30, (i) => bytes(`k/${first + i}`));
  await expect.poll(warnings).toContainEqual(CLOSED);
});
