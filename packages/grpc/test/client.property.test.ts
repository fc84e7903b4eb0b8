/**
 * Our client and server without sockets, with bytes split anywhere; and the client's headers, decoded by another HPACK
 * implementation.
 */
import * as fc from 'fast-check';
import hpack from 'hpack.js';
import { expect, it } from 'vitest';
import { RequestEncoder } from '../src/client/request-encoder.js';
import type { StreamCall } from '../src/client/stream-call.js';
import type { StreamCall as ServedStream } from '../src/method.js';
import { Client, head, outcome, trailers } from './client-raw.js';
import { data, frame, message, Peer, settings, windowUpdate } from './raw.js';
import { stream, unary } from './support.js';

type Step =
  | { readonly kind: 'unary'; readonly bytes: number; readonly fails: boolean }
  | { readonly kind: 'open' }
  | { readonly kind: 'send' | 'push'; readonly call: number; readonly sizes: readonly number[] }
  | { readonly kind: 'read' | 'end' | 'cancel'; readonly call: number }
  | { readonly kind: 'move'; readonly bytes: number };

const size = fc.oneof(fc.integer({ min: 0, max: 50 }), fc.integer({ min: 0, max: 200_000 }));
const which = fc.nat(3);
const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ kind: fc.constant('unary' as const), bytes: size, fails: fc.boolean() }),
  fc.record({ kind: fc.constant('open' as const) }),
  fc.record({
    kind: fc.constantFrom('send' as const, 'push' as const),
    call: which,
    sizes: fc.array(size, { maxLength: 4 }),
  }),
  fc.record({
    kind: fc.constantFrom('read' as const, 'read' as const, 'end' as const, 'cancel' as const),
    call: which,
  }),
  fc.record({ kind: fc.constant('move' as const), bytes: fc.oneof(fc.integer({ min: 1, max: 40 }), size) }),
);

/** What both ends of a stream were asked to do. */
interface Model {
  readonly call: StreamCall;
  served: ServedStream | undefined;
  readonly sent: Buffer[];
  readonly events: Buffer[];
  readonly pushed: Buffer[];
  readonly received: Buffer[];
  ended: boolean;
  cancelled: boolean;
}

it('transfers any calls and streams intact, however the bytes are split', () =>
  fc.assert(
    fc.property(fc.array(step, { maxLength: 40, size: 'max' }), async (steps) => {
      const opened: ServedStream[] = [];
      const server = new Peer(
        {
          '/t.T/Unary': unary((call) => (call.message[0] === 1 ? call.fail(9, 'no') : call.respond(call.message))),
          '/t.T/Stream': stream((call) => void opened.push(call)),
        },
        {},
        false,
      );
      const client = new Client();
      const models: Model[] = [];
      const calls: Promise<void>[] = [];
      const listening: Promise<void>[] = [];
      let fill = 2;
      // Bytes on their way.
      let there = Buffer.alloc(0);
      let back = Buffer.alloc(0);

      const move = (bytes: number): void => {
        if (client.connections.length === 0) return;
        there = Buffer.concat([there, client.bytes()]);
        server.connection.receive(Buffer.from(there.subarray(0, bytes)), server.nowMs);
        there = there.subarray(bytes);
        server.connection.outputTaken();
        back = Buffer.concat([back, ...server.connection.output.take().chunks]);
        server.connection.congested = false;
        client.connection.receive(Buffer.from(back.subarray(0, bytes)), client.nowMs);
        back = back.subarray(bytes);
      };
      const arrival = async <T>(next: Promise<T>): Promise<T> => {
        const turn = (): Promise<string> => new Promise((resolve) => setImmediate(resolve, 'none yet'));
        do move(100_000);
        while ((await Promise.race([next, turn()])) === 'none yet');
        return next;
      };
      const read = async (model: Model): Promise<void> => {
        for (const each of (await arrival(model.call.receive())) ?? []) model.received.push(Buffer.from(each));
      };
      const listen = async (model: Model): Promise<void> => {
        for (let next = await model.served!.read(); next !== undefined; next = await model.served!.read()) {
          model.events.push(Buffer.from(next));
        }
      };
      /** The server's end of the stream, once it exists. */
      const serve = (model: Model): void => {
        while (model.served === undefined) {
          move(100_000);
          model.served = opened[models.indexOf(model)];
        }
      };

      for (const each of steps) {
        const model = 'call' in each ? models[each.call % Math.max(models.length, 1)] : undefined;
        switch (each.kind) {
          case 'unary': {
            const body = Buffer.alloc(each.bytes + 1, ++fill);
            body[0] = each.fails ? 1 : 0;
            const expected = each.fails ? '9: no' : `answered ${body.toString()}`;
            calls.push(outcome(client.unary('/t.T/Unary', body)).then((got) => expect(got === expected).toBe(true)));
            break;
          }
          case 'open': {
            const call = client.stream('/t.T/Stream');
            const sides = { sent: [], events: [], pushed: [], received: [] };
            models.push({ call, served: undefined, ...sides, ended: false, cancelled: false });
            serve(models.at(-1)!);
            listening.push(listen(models.at(-1)!));
            break;
          }
          case 'send':
          case 'push':
            if (model === undefined || model.cancelled || model.ended) break;
            for (const bytes of each.sizes) {
              const message = Buffer.alloc(bytes, ++fill);
              if (each.kind === 'send') {
                model.sent.push(message);
                model.call.send(message);
              } else {
                model.pushed.push(message);
                model.served!.write(message);
              }
            }
            break;
          case 'read':
            if (model !== undefined && !model.cancelled && model.received.length < model.pushed.length)
              await read(model);
            break;
          case 'end':
            if (model === undefined) break;
            model.ended = true;
            model.call.end();
            break;
          case 'cancel':
            if (model === undefined) break;
            model.cancelled = true;
            model.call.cancel();
            break;
          case 'move':
            move(each.bytes);
        }
      }
      for (const [index, model] of models.entries()) {
        if (model.cancelled) {
          expect(await outcome(model.call.receive())).toBe('1: context canceled');
          continue;
        }
        model.call.end();
        await arrival(listening[index]!);
        expect(Buffer.concat(model.events).equals(Buffer.concat(model.sent))).toBe(true);
        while (model.received.length < model.pushed.length) await read(model);
        expect(Buffer.concat(model.received).equals(Buffer.concat(model.pushed))).toBe(true);
        model.served!.end(0);
        await read(model);
        expect(await model.call.receive()).toBeUndefined();
      }
      for (let i = 0; i < 20 || there.length + back.length > 0; i++) {
        move(100_000);
        await new Promise((resolve) => setImmediate(resolve));
      }
      await Promise.all(calls);
      expect([client.connections.length <= 1, server.connection.calls.size]).toEqual([true, 0]);
      expect([client.connections[0]?.calls ?? 0, client.connections[0]?.endedReason]).toEqual([0, undefined]);
    }),
    { numRuns: 60 },
  ));

it('reads frames that are split at every byte', async () => {
  const whole = new Client();
  const server = new Peer({ '/t.T/Unary': unary((call) => call.respond(call.message)) }, {}, false);
  const first = outcome(whole.unary('/t.T/Unary', 'abc'));
  const exchange = (): Buffer => {
    server.connection.receive(whole.bytes(), server.nowMs);
    server.connection.outputTaken();
    return Buffer.concat(server.connection.output.take().chunks);
  };
  const answers: Buffer[] = [];
  for (let answer = exchange(); answer.length > 0; answer = exchange()) {
    answers.push(answer);
    whole.connection.receive(answer, whole.nowMs);
  }
  expect(await first).toBe('answered abc');
  const bytes = Buffer.concat(answers);
  for (let cut = 0; cut <= bytes.length; cut++) {
    const client = new Client();
    const call = outcome(client.unary('/t.T/Unary', 'abc'));
    for (const piece of [bytes.subarray(0, cut), bytes.subarray(cut)]) {
      client.connection.receive(Buffer.from(piece), client.nowMs);
      client.taken();
    }
    expect(await call).toBe('answered abc');
  }
});

const notInherited = (text: string): boolean => !(text in {});
const metadata = fc.option(
  fc.dictionary(
    fc.constantFrom('token', 'a', 'b', 'traceparent'),
    fc.oneof(fc.constantFrom('x', 'y'), fc.stringMatching(/^[ -~]{0,60}$/).filter(notInherited)),
  ),
);

it('sends the requested headers, whatever was sent before, and repeated ones in a few bytes', () =>
  fc.assert(
    fc.property(
      fc.array(fc.record({ path: fc.constantFrom('/a', '/b', '/c'), metadata, table: fc.option(fc.nat(5000)) }), {
        maxLength: 40,
      }),
      (requests) => {
        const encoder = new RequestEncoder({ scheme: 'https', authority: 'host:1', userAgent: 'me' });
        const other = hpack.decompressor.create({ table: { maxSize: 4096 } });
        for (const { path, metadata: given, table } of requests) {
          if (table !== null) encoder.setTableLimit(table);
          other.write(Buffer.concat([encoder.head(path, given ?? undefined), encoder.timeout(10)]));
          other.execute();
          const fields: Record<string, string> = {};
          for (let field = other.read(); field !== null; field = other.read()) fields[field.name] = field.value;
          expect(fields).toEqual({
            ':method': 'POST',
            ':scheme': 'https',
            ':path': path,
            ':authority': 'host:1',
            'content-type': 'application/grpc',
            te: 'trailers',
            'grpc-accept-encoding': 'identity,gzip',
            'user-agent': 'me',
            ...given,
            'grpc-timeout': '10m',
          });
        }
        encoder.setTableLimit(4096);
        for (let i = 0; i < 3; i++) encoder.head('/a', { token: 'the same' });
        expect(encoder.head('/a', { token: 'the same' })).toHaveLength(9);
      },
    ),
    { numRuns: 200 },
  ));

const id = fc.constantFrom(0, 1, 1, 3, 3, 5, 7);
const anyFrame = fc
  .record({
    type: fc.oneof(fc.integer({ min: 0, max: 10 }), fc.nat(255)),
    flags: fc.oneof(fc.constantFrom(0, 1, 4, 5, 8, 13, 0x20), fc.nat(255)),
    id,
    payload: fc.uint8Array({ maxLength: 60 }),
  })
  .map((each) => frame(each.type, each.flags, each.id, each.payload));
const goodFrame = fc.oneof(
  id.map(head),
  fc.record({ id, code: fc.nat(20) }).map((each) => trailers(each.id, each.code)),
  fc
    .record({ id, text: fc.string(), flags: fc.constantFrom(0, 1), compressed: fc.constantFrom(0, 0, 0, 1) })
    .map((each) => data(each.id, message(each.text, each.compressed), each.flags)),
  fc
    .record({ name: fc.integer({ min: 1, max: 6 }), value: fc.nat(2 ** 24) })
    .map((each) => settings([each.name, each.value])),
  fc.record({ id, increment: fc.nat(2 ** 31 - 1) }).map((each) => windowUpdate(each.id, each.increment)),
);

it('survives all input from a server, and every call ends', () =>
  fc.assert(
    fc.property(
      fc.array(fc.oneof(goodFrame, goodFrame, goodFrame, anyFrame), { maxLength: 30 }),
      fc.array(fc.integer({ min: 1, max: 300 }), { minLength: 1, maxLength: 5 }),
      async (frames, cuts) => {
        const client = new Client();
        const calls = [outcome(client.unary('/a', 'x', { timeoutMs: 5000 })), outcome(client.unary('/b'))];
        const reading = client.stream('/c');
        client.sendSettings();
        const [connection] = client.connections;
        const bytes = Buffer.concat(frames);
        for (let at = 0, turn = 0; at < bytes.length; turn++) {
          const size = cuts[turn % cuts.length]!;
          connection!.receive(Buffer.from(bytes.subarray(at, at + size)), client.nowMs);
          // The output must consist of frames, or this throws.
          client.taken();
          at += size;
        }
        client.dispatcher.close();
        for (const each of client.connections) each.close();
        await Promise.all(calls);
        for (let end = false; !end;) end = (await reading.receive().catch(() => undefined)) === undefined;
        expect(client.connections.map(({ calls: open }) => open)).toEqual(client.connections.map(() => 0));
        expect([client.dispatcher.deadlines.size, client.dispatcher.waiting]).toEqual([0, 0]);
      },
    ),
    { numRuns: 300 },
  ));
