import { LogSink, type LogTarget } from '@kontiki/daemon/log';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ChainedTarget } from './chained-target.js';
import { CHAIN_START, isValidSuccessor, positionOf } from './hash-chain.js';

it('is one hash chain of what was written, whatever could not be', async () => {
  await fc.assert(
    fc.property(fc.array(fc.boolean(), { maxLength: 40 }), fc.boolean(), async (writable, sync) => {
      const written: string[] = [];
      let full = false;
      const appendSync = (chunk: Uint8Array): void => {
        if (full) throw new Error('no space left on device');
        written.push(...`${Buffer.from(chunk)}`.split('\n').slice(0, -1));
      };
      const disk: LogTarget = { append: async (chunk) => appendSync(chunk), appendSync, close: async () => {} };
      const reported: string[] = [];
      const target = new ChainedTarget(disk, CHAIN_START, (line) => reported.push(line));
      const sink = new LogSink(target, (lost) => `{"lost":${lost}}\n`);
      for (const [i, isWritable] of writable.entries()) {
        full = !isWritable;
        sink.write(`{"i":${i},"text":"é\\n"}\n`);
        if (sync) sink.flushSync();
        await new Promise((resolve) => setImmediate(resolve));
      }
      full = false;
      await sink.close();

      let last = CHAIN_START;
      let lines = 0;
      for (const line of written) {
        expect(isValidSuccessor(line, last)).toBe(true);
        last = positionOf(line)!;
        lines += JSON.parse(line).lost ?? 1;
      }
      expect(lines).toBe(writable.length);
      expect(reported).toEqual(written);
    }),
  );
});
