/** Status and headers of a response. The names of headers are in lower case; of equal ones, the last counts. */
export interface ResponseHead {
  readonly statusCode: number;
  readonly headers: Readonly<Record<string, string>>;
}

export interface ResponseEvents {
  onHead(head: ResponseHead): void;
  /** Called with a part of the body: a view of the bytes given to {@link ResponseParser.push}. */
  onBody(bytes: Uint8Array): void;
  /** The body is complete. Bytes after it are ignored. */
  onEnd(): void;
}

/** Limits for the status line with the headers, and for what follows the size of a chunk or the last chunk. */
const MAX_HEAD_BYTES = 16 * 1024;
const MAX_EXTENSION_BYTES = 1024;
/** A chunk has less than 2^48 bytes. */
const MAX_SIZE_DIGITS = 12;

const LF = 10;
const CR = 13;

/**
 * What comes next: the headers; a body of known length, or one that ends with the connection; or, in a chunked body, the size of a chunk, the rest
 * of that line, the data, the line end after it, and the lines after the last chunk.
 */
type State = 'head' | 'length' | 'rest' | 'size' | 'sizeEnd' | 'chunk' | 'chunkEnd' | 'trailer' | 'done';

/**
 * Reads one HTTP/1.1 response, split at any position. Made for the streams between members: every write in a cluster passes through it.
 */
export class ResponseParser {
  readonly #events: ResponseEvents;
  #state: State = 'head';
  #head = '';
  /** Bytes that are left of the body or of the chunk. */
  #remaining = 0;
  /** Digits of the current size; bytes of the current extension or trailer. */
  #count = 0;

  constructor(events: ResponseEvents) {
    this.#events = events;
  }

  /** @throws Error if the bytes are not a response */
  push(bytes: Uint8Array): void {
    let at = 0;
    while (at < bytes.length) {
      switch (this.#state) {
        case 'chunk':
        case 'length':
        case 'rest':
          at = this.#readBody(bytes, at);
          break;
        case 'size':
          this.#readSizeDigit(bytes[at++]!);
          break;
        case 'sizeEnd':
          this.#skipExtension(bytes[at++]!);
          break;
        case 'chunkEnd':
          this.#readChunkEnd(bytes[at++]!);
          break;
        case 'trailer':
          this.#skipTrailer(bytes[at++]!);
          break;
        case 'head':
          at = this.#readHead(bytes, at);
          break;
        case 'done':
          return;
      }
    }
  }

  /** To be called when the connection has ended. @returns whether the response is complete */
  end(): boolean {
    if (this.#state === 'rest') this.#finish();
    return this.#state === 'done';
  }

  #readBody(bytes: Uint8Array, at: number): number {
    const end = this.#state === 'rest' ? bytes.length : Math.min(bytes.length, at + this.#remaining);
    this.#remaining -= end - at;
    this.#events.onBody(at === 0 && end === bytes.length ? bytes : bytes.subarray(at, end));
    if (this.#remaining === 0 && this.#state === 'chunk') this.#state = 'chunkEnd';
    else if (this.#remaining === 0 && this.#state === 'length') this.#finish();
    return end;
  }

  #readSizeDigit(byte: number): void {
    const digit = hexDigit(byte);
    if (digit < 0) {
      if (this.#count === 0 || !isSizeEnd(byte)) throw malformedChunk();
      this.#state = 'sizeEnd';
      this.#count = 0;
      this.#skipExtension(byte);
      return;
    }
    if (++this.#count > MAX_SIZE_DIGITS) throw malformedChunk();
    this.#remaining = this.#remaining * 16 + digit;
  }

  #skipExtension(byte: number): void {
    if (++this.#count > MAX_EXTENSION_BYTES) throw malformedChunk();
    if (byte !== LF) return;
    this.#state = this.#remaining === 0 ? 'trailer' : 'chunk';
    this.#count = 0;
  }

  #readChunkEnd(byte: number): void {
    if (byte === LF) this.#startChunk();
    else if (byte !== CR) throw malformedChunk();
  }

  #startChunk(): void {
    this.#state = 'size';
    this.#remaining = 0;
    this.#count = 0;
  }

  /** Ends at the first empty line. `#remaining` counts the bytes of the current line. */
  #skipTrailer(byte: number): void {
    if (++this.#count > MAX_EXTENSION_BYTES) throw malformedChunk();
    if (byte === LF && this.#remaining === 0) this.#finish();
    else if (byte === LF) this.#remaining = 0;
    else if (byte !== CR) this.#remaining++;
  }

  #readHead(bytes: Uint8Array, at: number): number {
    const end = bytes.indexOf(LF, at) + 1 || bytes.length;
    this.#head += Buffer.from(bytes.buffer, bytes.byteOffset + at, end - at).toString('latin1');
    if (this.#head.length > MAX_HEAD_BYTES) throw new Error('the headers are too long');
    if (this.#head.endsWith('\n\r\n') || this.#head.endsWith('\n\n')) {
      const head = parseHead(this.#head);
      this.#head = '';
      // Interim responses, such as 100, come before the one that counts.
      if (head.statusCode >= 200) this.#startBody(head);
    }
    return end;
  }

  #startBody(head: ResponseHead): void {
    const { 'content-length': length, 'transfer-encoding': encoding } = head.headers;
    const isEmpty = head.statusCode === 204 || head.statusCode === 304;
    if (encoding?.toLowerCase() === 'chunked') this.#startChunk();
    else if (length === undefined && !isEmpty) this.#state = 'rest';
    else {
      if (!/^\d{1,15}$/.test(length ?? '0')) throw new Error('malformed Content-Length');
      this.#remaining = isEmpty ? 0 : Number(length);
      this.#state = 'length';
    }
    this.#events.onHead(head);
    if (this.#state === 'length' && this.#remaining === 0) this.#finish();
  }

  #finish(): void {
    this.#state = 'done';
    this.#events.onEnd();
  }
}

function parseHead(text: string): ResponseHead {
  const [status = '', ...lines] = text.trimEnd().split(/\r?\n/);
  const [, code] = /^HTTP\/1\.[01] (\d{3})(?: |$)/.exec(status) ?? [];
  if (code === undefined) throw new Error('the response is not HTTP/1.1');
  const headers: Record<string, string> = {};
  for (const line of lines) {
    const colon = line.indexOf(':');
    if (colon <= 0) throw new Error('malformed header');
    headers[line.slice(0, colon).toLowerCase()] = line.slice(colon + 1).trim();
  }
  return { statusCode: Number(code), headers };
}

/** The value of a hexadecimal digit; -1 for other characters. */
function hexDigit(byte: number): number {
  if (byte >= 0x30 && byte <= 0x39) return byte - 0x30;
  const lower = byte | 0x20;
  return lower >= 0x61 && lower <= 0x66 ? lower - 0x57 : -1;
}

/** Whether the size of a chunk may end here: with the line, or with white space or an extension. */
function isSizeEnd(byte: number): boolean {
  return byte === CR || byte === LF || byte === 0x20 || byte === 0x09 || byte === 0x3b;
}

function malformedChunk(): Error {
  return new Error('malformed chunk');
}
