import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setImmediate as nextIteration } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { detectProtocol, protocolOf } from './detect-protocol.js';

const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';

describe('the protocol of the first bytes', () => {
  it('is known as early as possible and never changes with later bytes', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          fc.nat(24).map((n) => PREFACE.slice(0, n)),
        ),
        fc.string(),
        (head, tail) => {
          const bytes = Buffer.from(head + tail, 'latin1');
          const whole = protocolOf(bytes);
          for (let n = 0; n < bytes.length; n++) {
            const part = protocolOf(bytes.subarray(0, n));
            if (part !== undefined) expect(part).toBe(whole);
          }
          expect(whole === 'http2').toBe(bytes.toString('latin1').startsWith(PREFACE));
          expect(whole === undefined).toBe(
            PREFACE.startsWith(bytes.toString('latin1')) && bytes.length < PREFACE.length,
          );
        },
      ),
    );
  });

  it.each([
    ['GET / HTTP/1.1\r\n', 'http1'],
    ['POST ', 'http1'],
    ['PRIDE / HTTP/1.1\r\n', 'http1'],
    ['PRI * HTTP/2.1', 'http1'],
    ['P', undefined],
    ['', undefined],
    ['\x16\x03\x01\x00\x03abc', 'tls'],
    ['\x16\x03\x01\x00\x03ab', undefined],
    ['\x16\x03\x01\x40\x01', 'tls'],
    ['\x16', undefined],
    ['\r\n', 'other'],
  ])('%j is %s', (text, protocol) => {
    expect(protocolOf(Buffer.from(text, 'latin1'))).toBe(protocol);
  });
});

it('the protocol of a connection is detected however its bytes are split, and whenever they arrive', async () => {
  const starts = [`${PREFACE}settings`, `\x16\x03\x01\x00\x20${'h'.repeat(32)}`, 'POST / HTTP/1.1\r\n'];
  const cuts = fc.uniqueArray(fc.integer({ min: 1, max: 16 }), { maxLength: 5 });
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...starts), cuts, fc.nat(6), async (text, places, early) => {
      const bytes = Buffer.from(text, 'latin1');
      const ends = places.toSorted((a, b) => a - b);
      const parts = [0, ...ends].map((start, i) => bytes.subarray(start, ends[i]));
      const socket = new PassThrough();
      for (const part of parts.slice(0, early)) socket.write(part);
      await nextIteration();
      const found: [string, number][] = [];
      detectProtocol(socket as unknown as Socket, (protocol, head) => found.push([protocol, head.length]));
      await nextIteration();
      for (const part of parts.slice(early)) socket.write(part);
      await nextIteration();
      // All that has arrived is passed on: the first HTTP/2 setting follows the preface.
      expect(found).toEqual([[protocolOf(bytes), early >= parts.length ? bytes.length : expect.any(Number)]]);
      expect(await buffer(socket.end())).toEqual(bytes);
    }),
  );
});
