import type { File } from '@kontiki/std';
import { uncountedMemory } from '../../uncounted-memory.js';
import { FRAME_HEADER_BYTES } from './frame.js';
import { UINT64_BYTES, uint32At } from './numbers.js';

/** Frames that are kept share blocks of this size. Smaller ones are zeroed by the main thread, which then has their page faults. */
const BLOCK_BYTES = 4 << 20;
/** Aligns the body of a frame. */
const FRAME_OFFSET = UINT64_BYTES - (FRAME_HEADER_BYTES % UINT64_BYTES);

export interface FrameBytes {
  /** Not checked. Its body is aligned to 8 bytes, and valid until the next frame is requested. */
  readonly bytes: Uint8Array;
  /** Nothing follows in the file. */
  readonly isLast: boolean;
  /** Makes `bytes` valid for good. Must be called before the next frame is requested. */
  keep(): void;
}

/** Reads the frames of a file in order, each while the caller uses the one before. Ends before a frame that is cut short. */
export async function* readFrames(file: File, size: number): AsyncGenerator<FrameBytes, void, undefined> {
  const [first, second] = [new AlignedBuffer(), new AlignedBuffer()];
  const head = new Uint8Array(FRAME_HEADER_BYTES);
  /** With the header of the next frame, so that its length is known. */
  const read = async (buffer: AlignedBuffer, at: number, length: number): Promise<Uint8Array> => {
    const bytes = buffer.take(length + FRAME_HEADER_BYTES, size - at);
    await file.read(bytes, at);
    return bytes;
  };
  await file.read(head, 0);
  let length = frameLength(head, 0);
  if (length > size) return;
  let reading = read(first, 0, length);
  try {
    for (let at = 0, current = first, next = second; ; [current, next] = [next, current]) {
      const bytes = await reading;
      at += length;
      const nextLength = frameLength(bytes, length);
      const hasNext = at + nextLength <= size;
      if (hasNext) {
        reading = read(next, at, nextLength);
        // The error is thrown when the frame is requested.
        reading.catch(() => {});
      }
      yield { bytes: bytes.subarray(0, length), isLast: at === size, keep: current.keep };
      if (!hasNext) return;
      length = nextLength;
    }
  } finally {
    // The caller closes the file.
    await reading.catch(() => {});
  }
}

function frameLength(bytes: Uint8Array, at: number): number {
  return FRAME_HEADER_BYTES + uint32At(bytes, at + 4);
}

/** Memory for one frame at a time. */
class AlignedBuffer {
  #free: Uint8Array = new Uint8Array(0);
  #taken = 0;

  /**
   * @param remaining  bytes of the file from this frame on
   * @returns memory with any content, whose part behind a frame header is aligned
   */
  take(length: number, remaining: number): Uint8Array {
    this.#taken = FRAME_OFFSET + length;
    if (this.#free.length < this.#taken) {
      this.#free = new Uint8Array(uncountedMemory(Math.max(this.#taken, Math.min(BLOCK_BYTES, remaining))));
    }
    return this.#free.subarray(FRAME_OFFSET, this.#taken);
  }

  /** The memory that was taken last is not used again. */
  readonly keep = (): void => {
    this.#free = this.#free.subarray(Math.ceil(this.#taken / UINT64_BYTES) * UINT64_BYTES);
    this.#taken = 0;
  };
}
