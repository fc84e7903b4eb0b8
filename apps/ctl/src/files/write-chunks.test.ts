import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { writeChunks } from './write-chunks.js';

const turn = () => new Promise(setImmediate);
const fail = (error: unknown): never => {
  throw new Error(`disk: ${(error as Error).message}`);
};

/** A file whose calls take a turn of the event loop. The call with the number `failing` fails. */
function slowFile(failing = -1) {
  const state = { bytes: Buffer.alloc(0), durableBytes: 0, calls: 0, running: 0 };
  const call = async (effect: () => void) => {
    const isFailing = state.calls++ === failing;
    state.running++;
    await turn();
    await turn();
    state.running--;
    if (isFailing) throw new Error('EIO');
    effect();
  };
  const write = (chunks: readonly Uint8Array[], position: number) =>
    call(() => {
      expect(position).toBe(state.bytes.length);
      state.bytes = Buffer.concat([state.bytes, ...chunks]);
    });
  const datasync = (length = state.bytes.length) => call(() => void (state.durableBytes = length));
  return { state, file: { write, datasync: () => datasync() } };
}

it('makes all chunks durable in order, or reports the failed call, and leaves no call running', () =>
  fc.assert(
    fc.property(fc.array(fc.nat(3 << 20), { maxLength: 8 }), fc.nat(12), async (lengths, failing) => {
      const chunks = lengths.map((length, i) => Buffer.alloc(length, i));
      const { state, file } = slowFile(failing);
      const outcome = await writeChunks(file, chunks, fail).catch((error: Error) => error.message);
      expect(state.running).toBe(0);
      expect(outcome).toBe(failing < state.calls ? 'disk: EIO' : undefined);
      if (outcome !== undefined) return;
      expect(state.bytes.equals(Buffer.concat(chunks))).toBe(true);
      expect(state.durableBytes).toBe(state.bytes.length);
    }),
    { numRuns: 40 },
  ));

it('passes on the error of the chunks, after the write in progress', async () => {
  const { state, file } = slowFile();
  async function* chunks() {
    yield Buffer.alloc(1 << 20);
    throw new Error('the connection is lost');
  }
  await expect(writeChunks(file, chunks(), fail)).rejects.toThrow(/^the connection is lost$/);
  expect(state).toMatchObject({ calls: 1, running: 0 });
});
