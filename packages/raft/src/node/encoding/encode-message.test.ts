import { SeededRandom } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { RaftError } from '../../errors.js';
import { everyMessage } from '../../testing/transport-suite.js';
import { ByteWriter } from './bytes.js';
import { decodeMessage, writeMessage } from './encode-message.js';

function encode(message: (typeof everyMessage)[number]): Uint8Array<ArrayBuffer> {
  const writer = new ByteWriter(1);
  writeMessage(writer, message);
  return writer.finish();
}

describe('the byte form of messages', () => {
  it.each(everyMessage.map((message, i) => [`${message.type} (${i + 1})`, message] as const))(
    'returns %s unchanged',
    (_, message) => expect(decodeMessage(encode(message))).toEqual(message),
  );

  it('has the largest numbers and ids', () => {
    const message = {
      type: 'append',
      from: 2n ** 64n - 1n,
      to: 1n,
      term: Number.MAX_SAFE_INTEGER,
      prevIndex: 2 ** 32,
      prevTerm: 2 ** 31 - 1,
      entries: [],
      commit: 127,
    } as const;
    expect(decodeMessage(encode(message))).toEqual(message);
  });

  it('rejects every truncated message, and reads changed ones without any other error', () => {
    const random = new SeededRandom(1);
    for (const message of everyMessage) {
      const bytes = encode(message);
      for (let end = 0; end < bytes.length; end++) {
        expect(() => decodeMessage(bytes.subarray(0, end)), `${message.type} cut at ${end}`).toThrow(RaftError);
      }
      for (let i = 0; i < 50; i++) {
        const changed = bytes.slice();
        changed[random.int(changed.length)] = random.int(256);
        try {
          decodeMessage(changed);
        } catch (error) {
          expect(error).toMatchObject({ code: 'INVALID_MESSAGE' });
        }
      }
    }
  });
});
