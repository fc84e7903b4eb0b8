/*
 * Reads a file that a user has named, up to a limit. Its size says nothing: it may be a pipe, or a device without an end.
 */
import { closeSync, openSync, readSync } from 'node:fs';
import { open } from 'node:fs/promises';

const CHUNK_BYTES = 64 * 1024;

/** @throws the errors of `node:fs`; beyond `maxBytes` an Error with the code `EFBIG` */
export async function readSmallFile(path: string, maxBytes: number): Promise<Buffer> {
  const file = await open(path, 'r');
  try {
    const content = new Content(path, maxBytes);
    for (;;) {
      const { bytesRead } = await file.read(content.chunk, 0, CHUNK_BYTES, null);
      if (bytesRead === 0) return content.bytes();
      content.take(bytesRead);
    }
  } finally {
    await file.close();
  }
}

/** As {@link readSmallFile}, for the start of a program. */
export function readSmallFileSync(path: string, maxBytes: number): Buffer {
  const fd = openSync(path, 'r');
  try {
    const content = new Content(path, maxBytes);
    for (;;) {
      const bytesRead = readSync(fd, content.chunk);
      if (bytesRead === 0) return content.bytes();
      content.take(bytesRead);
    }
  } finally {
    closeSync(fd);
  }
}

class Content {
  readonly chunk: Buffer = Buffer.alloc(CHUNK_BYTES);
  readonly #parts: Buffer[] = [];
  readonly #path: string;
  readonly #maxBytes: number;
  #length = 0;

  constructor(path: string, maxBytes: number) {
    this.#path = path;
    this.#maxBytes = maxBytes;
  }

  /** Keeps a copy of the first bytes of `chunk`. */
  take(length: number): void {
    this.#length += length;
    if (this.#length > this.#maxBytes) {
      const message = `${this.#path} has more than ${this.#maxBytes} bytes: is it the right file?`;
      throw Object.assign(new Error(message), { code: 'EFBIG' });
    }
    this.#parts.push(Buffer.from(this.chunk.subarray(0, length)));
  }

  bytes(): Buffer {
    return Buffer.concat(this.#parts);
  }
}
