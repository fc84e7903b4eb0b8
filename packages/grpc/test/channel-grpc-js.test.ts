/** The client against an unmodified gRPC server. */
import * as grpc from '@grpc/grpc-js';
import { systemClock } from '@kontiki/std/node';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { GrpcChannel } from '../src/client.js';
import { outcome } from './client-raw.js';

const same = (value: Buffer): Buffer => value;
const method = (path: string, requestStream: boolean, responseStream: boolean): object => ({
  path,
  requestStream,
  responseStream,
  requestSerialize: same,
  requestDeserialize: same,
  responseSerialize: same,
  responseDeserialize: same,
});

let server: grpc.Server;
let channel: GrpcChannel;
let cancelled: Promise<void>;

beforeAll(async () => {
  server = new grpc.Server({ 'grpc.max_concurrent_streams': 5, 'grpc.default_compression_algorithm': 2 });
  let onCancelled: () => void = () => {};
  cancelled = new Promise((resolve) => {
    onCancelled = resolve;
  });
  type Call = grpc.ServerUnaryCall<Buffer, Buffer>;
  type Chat = grpc.ServerDuplexStream<Buffer, Buffer>;
  server.addService(
    {
      echo: method('/t.T/Echo', false, false),
      fail: method('/t.T/Fail', false, false),
      meta: method('/t.T/Meta', false, false),
      chat: method('/t.T/Chat', true, true),
      hold: method('/t.T/Hold', true, true),
    } as grpc.ServiceDefinition,
    {
      echo: (call: Call, respond: grpc.sendUnaryData<Buffer>) => respond(null, call.request),
      fail: (_: Call, respond: grpc.sendUnaryData<Buffer>) =>
        respond({
          code: 9,
          details: 'nö: 100%',
          metadata: grpc.Metadata.fromHttp2Headers({ 'grpc-status-details-bin': 'CAk' }),
        }),
      meta: (call: Call, respond: grpc.sendUnaryData<Buffer>) =>
        respond(null, Buffer.from(call.metadata.get('a').concat(call.metadata.get('b-bin')).map(String).join())),
      chat: (call: Chat) => {
        call.on('data', (message: Buffer) => call.write(message));
        call.on('end', () => call.end());
      },
      hold: (call: Chat) => {
        call.write(Buffer.from('open'));
        call.on('cancelled', onCancelled);
      },
    } as unknown as grpc.UntypedServiceImplementation,
  );
  const port = await new Promise<number>((resolve, reject) =>
    server.bindAsync('127.0.0.1:0', grpc.ServerCredentials.createInsecure(), (error, bound) =>
      error === null ? resolve(bound) : reject(error),
    ),
  );
  channel = new GrpcChannel({ address: `127.0.0.1:${port}`, clock: systemClock });
});

afterAll(async () => {
  await channel.close();
  server.forceShutdown();
});

it('makes calls, more than it accepts at once, with messages of all sizes, compressed by the server', async () => {
  const messages = [0, 1, 5000, 100_000, 2_000_000].flatMap((size) =>
    [1, 2, 3].map((fill) => Buffer.alloc(size, fill)),
  );
  const answers = await Promise.all(messages.map((message) => channel.unary('/t.T/Echo', message)));
  for (const [i, answer] of answers.entries()) expect(Buffer.from(answer).equals(messages[i]!)).toBe(true);
});

it('receives its status, and sends metadata to it', async () => {
  expect(await outcome(channel.unary('/t.T/Fail', Buffer.alloc(0)))).toBe('9: nö: 100%');
  await expect(channel.unary('/t.T/Fail', Buffer.alloc(0))).rejects.toMatchObject({ statusDetails: Buffer.of(8, 9) });
  expect(await outcome(channel.unary('/t.T/None', Buffer.alloc(0)))).toMatch(/^12: /);
  const metadata = { a: 'text', 'b-bin': 'bytes' };
  // The first time in full, then from the HPACK table.
  for (let i = 0; i < 4; i++) {
    expect(await outcome(channel.unary('/t.T/Meta', Buffer.alloc(0), { metadata }))).toBe('answered text,bytes');
  }
});

it('exchanges messages with it, and disconnects in between', async () => {
  const chat = channel.stream('/t.T/Chat');
  const sent = Array.from({ length: 300 }, (_, i) => Buffer.alloc(i * 20, i));
  for (const message of sent) if (!chat.send(message)) await chat.drained();
  chat.end();
  const received: Uint8Array[] = [];
  for (let next = await chat.receive(); next !== undefined; next = await chat.receive()) received.push(...next);
  expect(Buffer.concat(received).equals(Buffer.concat(sent))).toBe(true);
  const hold = channel.stream('/t.T/Hold');
  expect((await hold.receive())!.map((each) => Buffer.from(each).toString())).toEqual(['open']);
  hold.cancel();
  await cancelled;
  expect(await outcome(hold.receive())).toBe('1: context canceled');
});
