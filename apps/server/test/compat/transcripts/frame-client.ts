/** A client that sends any frames, and observes what happens to its connection and its streams. */
import type { Socket } from 'node:net';
import { connectTo } from '../../watch-readers.js';
import {
  ACK,
  DATA,
  END_STREAM,
  type Frame,
  frame,
  frameParser,
  GOAWAY,
  HEADERS,
  RST_STREAM,
  SETTINGS,
} from './http2-frames.js';

const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
/** Only a test that fails waits this long. */
const TIMEOUT_MS = 15_000;

export class FrameClient {
  readonly #socket: Socket;
  readonly #frames: Frame[] = [];
  #isClosed = false;
  #onChange: (() => void) | undefined;

  constructor(endpoint: string) {
    this.#socket = connectTo(endpoint).setNoDelay();
    const parse = frameParser((received) => {
      if (received.type === SETTINGS && received.flags !== ACK) this.send(frame(SETTINGS, ACK, 0));
      if (received.type === GOAWAY) this.#isClosed = true;
      if (!this.#isClosed) this.#frames.push(received);
    });
    this.#socket.on('data', (chunk: Buffer) => {
      parse(chunk);
      this.#onChange?.();
    });
    // An error is followed by `close`.
    this.#socket.on('error', () => {});
    this.#socket.on('close', () => {
      this.#isClosed = true;
      this.#onChange?.();
    });
    this.send(PREFACE, frame(SETTINGS, 0, 0));
  }

  /** Whether the server has sent GOAWAY or closed the socket. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  send(...frames: readonly Buffer[]): void {
    this.#socket.write(Buffer.concat(frames));
  }

  /** The number of frames of a type that a stream has received. */
  count(id: number, type: number): number {
    return this.#frames.filter((each) => each.id === id && each.type === type).length;
  }

  /** Waits until the server has ended a stream, and tells how. */
  async outcomeOf(id: number): Promise<string> {
    const last = (): Frame | undefined =>
      this.#frames.find(
        ({ type, flags, id: other }) =>
          other === id && (type === RST_STREAM || ((type === HEADERS || type === DATA) && flags & END_STREAM)),
      );
    if (!(await this.until(() => last() !== undefined))) return 'no response';
    if (last()!.type === RST_STREAM) return 'reset';
    return this.count(id, DATA) > 0 ? 'response' : 'error status';
  }

  /** @returns false if the connection has ended before the condition held, or after a long time */
  async until(condition: () => boolean): Promise<boolean> {
    let timer: NodeJS.Timeout | undefined;
    await new Promise<void>((resolve) => {
      timer = setTimeout(resolve, TIMEOUT_MS);
      this.#onChange = () => (this.#isClosed || condition()) && resolve();
      this.#onChange();
    });
    clearTimeout(timer);
    return condition();
  }

  close(): void {
    this.#socket.destroy();
  }
}
