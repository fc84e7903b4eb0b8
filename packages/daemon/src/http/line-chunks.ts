import { assert } from '@kontiki/std';

export const LINE_END = 0x0a;
const CRLF = '\r\n';

/**
 * A body of lines, each of which is sent as one HTTP chunk or WebSocket frame, because some clients parse every chunk or
 * frame by itself. Each item must be whole lines, or a part of one line that is more than its line end.
 */
export interface LineBody extends AsyncIterable<Uint8Array> {
  /**
   * If the last item was the first part of a line: the length of that line, without its end. Where that is `undefined`,
   * each part becomes a chunk or frame.
   */
  readonly lineBytes: number | undefined;
  /** If false, the body is a single line without a line end. */
  readonly hasLineEnds: boolean;
}

/** Cuts after each line end. */
export function splitLines(bytes: Uint8Array): Uint8Array[] {
  // The search of a Buffer is many times faster.
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const lines: Uint8Array[] = [];
  for (let start = 0; start < text.length;) {
    const end = text.indexOf(LINE_END, start) + 1 || text.length;
    lines.push(text.subarray(start, end));
    start = end;
  }
  return lines;
}

/** The chunked transfer coding of a {@link LineBody}. Node's own makes a chunk of every write. */
export class LineChunks {
  readonly #body: LineBody;
  /** What is missing of the current chunk. */
  #remainingBytes = 0;

  constructor(body: LineBody) {
    this.#body = body;
  }

  /** @returns the bytes to send for the item that the body has just produced */
  encode(item: Uint8Array): Uint8Array {
    if (item.length < this.#remainingBytes && item.at(-1) !== LINE_END) {
      this.#remainingBytes -= item.length;
      return item;
    }
    const parts: (string | Uint8Array)[] = [];
    for (const line of splitLines(item)) {
      const endsLine = line.at(-1) === LINE_END;
      if (this.#remainingBytes === 0) {
        const { lineBytes, hasLineEnds } = this.#body;
        this.#remainingBytes = endsLine || lineBytes === undefined ? line.length : lineBytes + (hasLineEnds ? 1 : 0);
        parts.push(this.#remainingBytes.toString(16) + CRLF);
      } else assert(line.length === this.#remainingBytes, 'a line has the length that was announced');
      parts.push(line);
      this.#remainingBytes -= line.length;
      if (this.#remainingBytes === 0) parts.push(CRLF);
    }
    return join(parts);
  }
}

/** Uses no shared slab, which bytes that wait for their client would keep in memory. */
export function join(parts: readonly (string | Uint8Array)[]): Uint8Array {
  const joined = Buffer.allocUnsafeSlow(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    if (typeof part === 'string') joined.write(part, at, 'latin1');
    else joined.set(part, at);
    at += part.length;
  }
  return joined;
}
