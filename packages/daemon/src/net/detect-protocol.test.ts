import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { protocolOf } from './detect-protocol.js';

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
