import { concat, SeededRandom } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { FrameReader, frame } from './frames.js';

describe('FrameReader', () => {
  it('finds the frames in any chunks', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const random = new SeededRandom(seed);
      const contents = Array.from({ length: 20 }, () => new Uint8Array(random.int(50)).map(() => random.int(256)));
      const stream = concat(contents.map(frame));
      const reader = new FrameReader(50);
      const found: Uint8Array[] = [];
      for (let at = 0; at < stream.length;) {
        const end = at + 1 + random.int(80);
        for (const content of reader.read(stream.subarray(at, end))) found.push(content.slice());
        at = end;
      }
      expect(found).toEqual(contents);
    }
  });

  it('rejects a changed frame, and one that is too long before it has arrived', () => {
    const changed = frame(Uint8Array.of(1, 2, 3));
    changed[9]!++;
    expect(() => [...new FrameReader(10).read(changed)]).toThrow('wrong checksum');
    const long = frame(new Uint8Array(11)).subarray(0, 8);
    expect(() => [...new FrameReader(10).read(long)]).toThrow('has 11 bytes, more than 10');
  });
});
