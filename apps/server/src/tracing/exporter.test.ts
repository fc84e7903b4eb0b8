import { GrpcCallError } from '@kontiki/grpc/client';
import { noopLogger, SeededRandom } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import { Exporter } from './exporter.js';
import type { Span } from './span.js';

const ACCEPTED = new Uint8Array(0);
const field = (number: number, bytes: Uint8Array): Buffer => Buffer.from([(number << 3) | 2, bytes.length, ...bytes]);

/** @param seconds  of a `RetryInfo` in the details */
function failure(code: number, seconds?: number): GrpcCallError {
  if (seconds === undefined) return new GrpcCallError({ code, details: 'no' }, false);
  const any = (type: string, value: Uint8Array): Buffer =>
    field(3, Buffer.concat([field(1, Buffer.from(`type.googleapis.com/google.rpc.${type}`)), field(2, value)]));
  const status = Buffer.concat([any('BadRequest', ACCEPTED), any('RetryInfo', field(1, Uint8Array.of(8, seconds)))]);
  const trailers = { 'grpc-status-details-bin': status.toString('base64') };
  return new GrpcCallError({ code, details: 'slow down', trailers }, false);
}

/** @param answer  of the collector to the request with this number, from 0 */
function exporterOf(answer: (request: number) => Uint8Array | Error) {
  const clock = new ManualClock();
  const requests: { readonly atMs: number; readonly names: string }[] = [];
  const lines: (readonly [string, unknown])[] = [];
  const log = (message: string, fields?: unknown): void => void lines.push([message, fields]);
  const exporter = new Exporter({
    async send(spans) {
      const result = answer(
        requests.push({ atMs: clock.monotonic(), names: spans.map(({ name }) => name).join('') }) - 1,
      );
      if (result instanceof Error) throw result;
      return result;
    },
    clock,
    random: new SeededRandom(1),
    logger: { ...noopLogger, info: log, warn: log },
  });
  const add = (name: string): void => exporter.add({ name } as Span);
  return { exporter, clock, requests, lines, add, sent: () => requests.map(({ names }) => names) };
}

describe('a batch of spans', () => {
  it.each(Array.from({ length: 16 }, (_, i) => i + 1))(
    'is sent again after code %d only if OTLP says so',
    async (code) => {
      const { clock, add, sent } = exporterOf((request) => (request === 0 ? failure(code) : ACCEPTED));
      add('a');
      await clock.advance(60_000);
      expect(sent()).toEqual([1, 4, 10, 11, 14, 15].includes(code) ? ['a', 'a'] : ['a']);
    },
  );

  it.each([8, 14])('waits as long as the collector asks with code %d', async (code) => {
    const { clock, add, requests } = exporterOf((request) => (request === 0 ? failure(code, 40) : ACCEPTED));
    add('a');
    await clock.advance(120_000);
    expect(requests).toHaveLength(2);
    expect(requests[1]!.atMs - requests[0]!.atMs).toBeGreaterThanOrEqual(40_000);
  });

  it('is dropped after a minute of growing delays; the log has the outage once, and what it cost', async () => {
    let isDown = true;
    const { clock, add, requests, lines, sent } = exporterOf(() => (isDown ? failure(14) : ACCEPTED));
    add('a');
    await clock.advance(120_000);
    expect(requests.length).toBeGreaterThan(4);
    expect(requests.length).toBeLessThan(10);
    isDown = false;
    requests.length = 0;
    add('b');
    await clock.advance(5000);
    expect(sent()).toEqual(['b']);
    expect(lines).toEqual([
      ['cannot send spans to the trace collector', { error: 'no' }],
      ['spans were dropped before the trace collector accepted these', { dropped: 1 }],
    ]);
  });

  it('is not sent again after a partial success, which is logged', async () => {
    const response = field(1, Buffer.concat([Uint8Array.of(8, 2), field(2, Buffer.from('too old'))]));
    const { clock, add, lines, sent } = exporterOf(() => response);
    add('a');
    await clock.advance(60_000);
    expect(sent()).toEqual(['a']);
    expect(lines).toEqual([['the trace collector objects to spans', { rejected: 2, error: 'too old' }]]);
  });

  it('counts as accepted if the response is empty in another way, or cannot be read', async () => {
    const { clock, add, lines, sent } = exporterOf((request) => [field(1, ACCEPTED), Uint8Array.of(10, 9)][request]!);
    for (const name of 'ab') {
      add(name);
      await clock.advance(60_000);
    }
    expect([sent(), lines]).toEqual([['a', 'b'], []]);
  });
});

describe('the exporter', () => {
  it('keeps a limited number of spans during an outage', async () => {
    const { clock, add, lines, sent } = exporterOf((request) => (request === 0 ? failure(14) : ACCEPTED));
    for (let i = 0; i < 10_000; i++) add('a');
    await clock.advance(60_000);
    expect(sent().slice(1).join('')).toHaveLength(512 + 4096);
    expect(lines.at(-1)![1]).toEqual({ dropped: 10_000 - 512 - 4096 });
  });

  it.each([
    [undefined, ['a', 'a']],
    [40, ['a']],
  ])('closes without a delay, and tries once more unless it was asked to wait: %s s', async (seconds, expected) => {
    const { exporter, clock, add, sent } = exporterOf(() => failure(14, seconds));
    add('a');
    await clock.advance(5000);
    add('b');
    await exporter.close();
    expect(sent()).toEqual(expected);
  });
});
