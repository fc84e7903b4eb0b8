import { fromLatin1, SeededRandom, toLatin1 } from '@kontiki/std';
import { expect, it } from 'vitest';
import { KeyChecksums } from './key-checksums.js';

it('behaves like a sorted map, whose views do not change', () => {
  const random = new SeededRandom(1);
  const [checksums, model] = [new KeyChecksums(), new Map<string, number>()];
  const keys = Array.from({ length: 300 }, (_, i) => `${i}\xff`.repeat(i % 50 === 1 ? 900 : i % 30));
  const anyKey = (): string => keys[random.int(keys.length)]!;
  for (let round = 0; round < 120; round++) {
    const [view, before] = [checksums.view(), [...model].sort(([a], [b]) => (a < b ? -1 : 1))];
    for (let i = 0; i < 100; i++) {
      const [key, checksum] = [anyKey(), round % 40 > 15 || i % 4 === 0 ? undefined : 2 * random.int(2 ** 31)];
      expect(checksums.get(fromLatin1(key))).toBe(model.get(key));
      checksums.set(fromLatin1(key), checksum);
      if (checksum === undefined) model.delete(key);
      else model.set(key, checksum);
    }
    const bound = anyKey();
    const read = (reverse: boolean): unknown[] =>
      Array.from({ [Symbol.iterator]: () => view(fromLatin1(bound), reverse) }, ({ key, checksum }) => [
        toLatin1(key),
        checksum,
      ]);
    expect(read(false)).toEqual(before.filter(([key]) => key >= bound));
    expect(read(true)).toEqual(before.filter(([key]) => key < bound).reverse());
    expect([checksums.size, checksums.sum]).toEqual([model.size, [...model.values()].reduce((a, b) => a + b, 0) >>> 0]);
  }
});
