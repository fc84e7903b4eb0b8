import { raft } from '@kontiki/proto';
import type { AppendMessage, Message } from '@kontiki/raft';
import { concat } from '@kontiki/std';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { append, message } from './testing/arbitrary.js';
import type { FrameDecoder } from './wire/frames.js';
import { MessageDecoder, MessageEncoder } from './wire/message-stream.js';
import { AppendDecoder, AppendEncoder, AppendFrameCache } from './wire/msgappv2.js';

const MAX = 10_000;

function decodeAll(decoder: FrameDecoder, chunks: readonly Uint8Array[]): (Message | undefined)[] {
  const found: (Message | undefined)[] = [];
  for (const chunk of chunks) {
    // As the buffer of a socket is.
    const reused = new Uint8Array(chunk);
    decoder.push(reused, (one) => found.push(one));
    reused.fill(0xee);
  }
  return found;
}

/** Splits the bytes at the given positions. */
function cut(bytes: Uint8Array, places: readonly number[]): Uint8Array[] {
  const sorted = places.map((place) => place % (bytes.length + 1)).sort((a, b) => a - b);
  return [0, ...sorted].map((start, i) => bytes.slice(start, [...sorted, bytes.length][i]));
}

const places = fc.array(fc.nat(), { maxLength: 8 });

/** Appends from a leader to a follower: mostly consecutive, sometimes at another index or in a new term. */
const history: fc.Arbitrary<AppendMessage[]> = fc
  .array(fc.record({ one: append, continues: fc.integer({ min: 0, max: 3 }) }), { minLength: 1, maxLength: 8 })
  .map((steps) => {
    const from = 1n;
    const to = 2n;
    const sent: AppendMessage[] = [];
    for (const { one, continues } of steps) {
      const before = sent.at(-1);
      if (before === undefined || continues === 0) {
        sent.push({ ...one, from, to });
        continue;
      }
      const prevIndex = before.prevIndex + before.entries.length;
      const prevTerm = before.entries.at(-1)?.term ?? before.prevTerm;
      const entries = one.entries.map((entry, i) => ({ ...entry, index: prevIndex + 1 + i, term: before.term }));
      sent.push({ ...one, from, to, term: before.term, prevIndex, prevTerm, entries });
    }
    return sent;
  });

describe('the message stream', () => {
  it('transmits any messages, split at any position', () =>
    fc.assert(
      fc.property(fc.array(message, { maxLength: 5 }), places, (sent, at) => {
        const encoder = new MessageEncoder();
        const bytes = concat(sent.flatMap((one) => [concat(encoder.encode(one)), encoder.linkHeartbeat()]));
        expect(decodeAll(new MessageDecoder(MAX), cut(bytes, at))).toEqual(sent);
      }),
    ));

  it('rejects a frame above the limit before it is received', () => {
    const decoder = new MessageDecoder(MAX);
    expect(() => decodeAll(decoder, [Uint8Array.of(0, 0, 0, 0, 0, 0, 0x27, 0x11)])).toThrow(/10001 bytes/);
    expect(() => decodeAll(new MessageDecoder(MAX), [new Uint8Array(8).fill(0xff)])).toThrow(/are allowed/);
  });

  it('uses memory only for received bytes, not for the announced length', () => {
    const decoder = new MessageDecoder(2 ** 40);
    const before = process.memoryUsage().arrayBuffers;
    decodeAll(decoder, [Uint8Array.of(0, 0, 0, 0x7f, 0, 0, 0, 0), new Uint8Array(100)]);
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(2 ** 20);
  });

  it('distinguishes its keepalive from a heartbeat of raft', () => {
    const wire = raft.Message.decode(new MessageEncoder().linkHeartbeat().subarray(8));
    expect([wire.type, wire.from, wire.to]).toEqual([raft.MessageType.MsgHeartbeat, 0n, 0n]);
  });
});

describe('the append stream', () => {
  it('transmits any appends, split at any position', () =>
    fc.assert(
      fc.property(history, places, (sent, at) => {
        const encoder = new AppendEncoder();
        const bytes = concat(sent.flatMap((one) => [encoder.linkHeartbeat(), concat(encoder.encode(one))]));
        expect(decodeAll(new AppendDecoder(1n, 2n, MAX), cut(bytes, at))).toEqual(sent);
      }),
    ));

  const first: AppendMessage = {
    type: 'append',
    from: 1n,
    to: 2n,
    term: 3,
    prevIndex: 6,
    prevTerm: 2,
    entries: [{ index: 7, term: 3, kind: 'normal', data: Uint8Array.of(1) }],
    commit: 5,
  };
  const second: AppendMessage = {
    ...first,
    prevIndex: 7,
    prevTerm: 3,
    entries: [{ index: 8, term: 3, kind: 'normal', data: Uint8Array.of(2, 3) }],
    commit: 7,
  };

  it('transmits the same appends, split at each position', () => {
    const encoder = new AppendEncoder();
    const bytes = concat([
      concat(encoder.encode(first)),
      concat(encoder.encode(second)),
      encoder.linkHeartbeat(),
      concat(encoder.encode(first)),
    ]);
    for (let at = 0; at <= bytes.length; at++) {
      expect(decodeAll(new AppendDecoder(1n, 2n, MAX), cut(bytes, [at]))).toEqual([first, second, first]);
    }
    const single = Array.from(bytes, (byte) => Uint8Array.of(byte));
    expect(decodeAll(new AppendDecoder(1n, 2n, MAX), single)).toEqual([first, second, first]);
  });

  it('is compact for consecutive appends', () => {
    const encoder = new AppendEncoder();
    expect(concat(encoder.encode(first))[0]).toBe(2);
    const hex = Buffer.from(concat(encoder.encode(second))).toString('hex');
    const parts = ['01', '0000000000000001', '000000000000000a', '08001003180822020203', '0000000000000007'];
    expect(hex).toBe(parts.join(''));
    expect([...encoder.linkHeartbeat()]).toEqual([0]);
    // An append in another term or after a gap is sent in full.
    expect(concat(encoder.encode({ ...second, term: 4, prevIndex: 8, entries: [] }))[0]).toBe(2);
    expect(concat(encoder.encode({ ...second, term: 4, prevIndex: 9, prevTerm: 4, entries: [] }))[0]).toBe(2);
  });

  it('encodes a frame once for all followers that get the same entries', () => {
    const shared = new AppendFrameCache();
    const [one, other] = [new AppendEncoder(shared), new AppendEncoder(shared)];
    for (const encoder of [one, other]) encoder.encode(first);
    const frame = one.encode(second);
    expect(other.encode({ ...second, to: 3n, entries: [...second.entries] })).toBe(frame);
    const next: AppendMessage = { ...second, prevIndex: 8, entries: [{ ...second.entries[0]!, index: 9 }] };
    const later = [next, { ...next, prevIndex: 9, entries: [] }, { ...next, prevIndex: 9, entries: [], commit: 8 }];
    const decoder = begun();
    expect(decodeAll(decoder, [...frame, ...later.flatMap((message) => one.encode(message))])).toEqual([
      second,
      ...later,
    ]);
  });

  const number = (value: number): Uint8Array => Uint8Array.of(0, 0, 0, 0, 0, 0, value >> 8, value & 255);
  const begun = (): AppendDecoder => {
    const decoder = new AppendDecoder(1n, 2n, MAX);
    decoder.push(concat(new AppendEncoder().encode(first)), () => {});
    return decoder;
  };
  const entry = (Index: number, Term: number): Uint8Array => {
    const body = raft.Entry.encode({ Type: 0, Term, Index, Data: new Uint8Array(0) }).finish();
    return concat([number(body.length), body]);
  };

  it.each<[string, () => FrameDecoder, Uint8Array]>([
    ['a kind that does not exist', begun, Uint8Array.of(3)],
    ['entries that continue nothing', () => new AppendDecoder(1n, 2n, MAX), Uint8Array.of(1)],
    ['an entry out of its place', begun, concat([Uint8Array.of(1), number(1), entry(9, 3)])],
    ['an entry of another term', begun, concat([Uint8Array.of(1), number(1), entry(8, 2)])],
    ['an entry of nothing', begun, concat([Uint8Array.of(1), number(1), number(0)])],
    ['an entry that is too long', begun, concat([Uint8Array.of(1), number(1), number(MAX + 1)])],
    ['a message that is too long', begun, concat([Uint8Array.of(2), number(MAX + 1)])],
    ['a message that is none', begun, concat([Uint8Array.of(2), number(2), Uint8Array.of(255, 255)])],
    [
      'a message that is no append',
      begun,
      concat([
        Uint8Array.of(2),
        concat(new MessageEncoder().encode({ type: 'timeoutNow', from: 1n, to: 2n, term: 4 })),
      ]),
    ],
    ['a commit index no number holds', begun, concat([Uint8Array.of(1), number(0), new Uint8Array(8).fill(255)])],
  ])('ends at %s', (_, start, bytes) => {
    const decoder = start();
    expect(() => decodeAll(decoder, [bytes])).toThrow(
      expect.objectContaining({ code: expect.stringMatching(/MALFORMED_FRAME|FRAME_TOO_LARGE/) }),
    );
  });

  it('ends if the entries together are too long', () => {
    const decoder = new AppendDecoder(1n, 2n, 100);
    decoder.push(concat(new AppendEncoder().encode(first)), () => {});
    const many = Array.from({ length: 10 }, (_, i) => entry(8 + i, 3));
    expect(() => decodeAll(decoder, [Uint8Array.of(1), number(10), ...many])).toThrow(
      expect.objectContaining({ code: 'FRAME_TOO_LARGE' }),
    );
  });

  it('decodes any bytes or throws a PeerError', () =>
    fc.assert(
      fc.property(
        history,
        fc.array(fc.tuple(fc.nat(), fc.integer({ min: 0, max: 255 })), { maxLength: 3 }),
        (sent, damage) => {
          const encoder = new AppendEncoder();
          const bytes = concat(sent.map((one) => concat(encoder.encode(one))));
          for (const [at, byte] of damage) bytes[at % bytes.length] = byte;
          try {
            decodeAll(new AppendDecoder(1n, 2n, MAX), [bytes]);
          } catch (error) {
            expect(error).toMatchObject({ name: 'PeerError' });
          }
        },
      ),
      { numRuns: 300 },
    ));
});

it('an append whose entries do not follow its previous index is not encoded', () => {
  const entries = [6, 8].map((index) => ({ kind: 'normal', term: 1, index, data: new Uint8Array(0) }) as const);
  const gapped = { type: 'append', from: 1n, to: 2n, term: 1, prevIndex: 5, prevTerm: 1, commit: 0, entries } as const;
  expect(() => concat(new AppendEncoder().encode(gapped))).toThrow('do not follow its previous index');
});

it('both streams transmit long entries, split at any position, and the append stream does not copy the longest', () =>
  fc.assert(
    fc.property(fc.array(fc.constantFrom(0, 9, 32_750, 40_000, 131_072), { maxLength: 4 }), places, (lengths, at) => {
      const first = { type: 'append', from: 1n, to: 2n, term: 1, prevIndex: 0, prevTerm: 0, commit: 0 } as const;
      const entries = lengths.map((length, i) => {
        const data = new Uint8Array(length).map((_, k) => (k * (i + 1)) % 251);
        return { kind: 'normal', term: 1, index: i + 1, data } as const;
      });
      const sent = [
        { ...first, entries: entries.slice(0, 1) },
        { ...first, prevIndex: 1, prevTerm: 1, entries: entries.slice(1) },
      ];
      for (const [encoder, decoder] of [
        [new AppendEncoder(), new AppendDecoder(1n, 2n, 2 ** 20)],
        [new MessageEncoder(), new MessageDecoder(2 ** 20)],
      ] as const) {
        const parts = sent.flatMap((one) => encoder.encode(one));
        expect(decodeAll(decoder, cut(concat(parts), at)).map(withText)).toEqual(sent.map(withText));
        const longest = entries.slice(1).filter(({ data }) => data.length === 131_072);
        if (encoder instanceof AppendEncoder) expect(longest.every(({ data }) => parts.includes(data))).toBe(true);
      }
    }),
    { numRuns: 30 },
  ));

function withText(one: Message | undefined) {
  const { entries, ...rest } = one as AppendMessage;
  return { ...rest, entries: entries.map((entry) => ({ ...entry, data: Buffer.from(entry.data).toString('hex') })) };
}
