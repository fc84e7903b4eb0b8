import { MemoryFileSystem } from '@kontiki/std/testing';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { createFrame, FRAME_HEADER_BYTES, INDEX_PART } from './frame.js';
import { readFrames } from './read-frames.js';

const lengths = fc.oneof({ weight: 8, arbitrary: fc.nat(3_000) }, { weight: 1, arbitrary: fc.nat(5_000_000) });

it('frames are aligned, and those that are kept do not change', () =>
  fc.assert(
    fc.property(fc.array(fc.tuple(lengths, fc.boolean()), { minLength: 1 }), async (list) => {
      const frames = list.map(([length], i) => createFrame(INDEX_PART, new Uint8Array(length).fill(i + 1), () => 0));
      const file = await new MemoryFileSystem().open('/index', 'create');
      await file.write(frames, 0);
      const kept = new Map<number, Uint8Array>();
      let i = 0;
      for await (const { bytes, keep } of readFrames(file, await file.size())) {
        expect(Buffer.compare(bytes, frames[i]!)).toBe(0);
        expect((bytes.byteOffset + FRAME_HEADER_BYTES) % 8).toBe(0);
        if (list[i]![1]) {
          keep();
          kept.set(i, bytes);
        }
        i++;
      }
      expect(i).toBe(frames.length);
      for (const [at, bytes] of kept) expect(Buffer.compare(bytes, frames[at]!)).toBe(0);
    }),
    { numRuns: 50 },
  ));
