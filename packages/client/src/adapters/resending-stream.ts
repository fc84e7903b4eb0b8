import type { MessageStream, TransportFailure } from '../transport.js';

type Received = Promise<readonly Uint8Array[] | undefined>;

const MAX_KEPT_BYTES = 64 * 1024;
const MAX_ATTEMPTS = 8;
const GOAWAY = 'the server is closing the connection';

/**
 * Opens a stream again if it has crossed the server's GOAWAY, and so was not processed.
 * @see gRFC A6, "Transparent Retries"
 */
export class ResendingStream implements MessageStream {
  readonly #open: () => MessageStream;
  #stream: MessageStream;
  /** The requests so far; `undefined` once the stream cannot be repeated. */
  #sent: Uint8Array[] | undefined = [];
  #sentBytes = 0;
  #isEnded = false;
  #attempts = 1;

  /** @param open  must return streams with `receiveParts` */
  constructor(open: () => MessageStream) {
    this.#open = open;
    this.#stream = open();
  }

  send(message: Uint8Array): boolean {
    const hasRoom = this.#stream.send(message);
    // Empty messages count too.
    this.#sentBytes += message.length + 1;
    if (this.#sentBytes > MAX_KEPT_BYTES) this.#sent = undefined;
    if (!this.#isEnded) this.#sent?.push(message);
    return hasRoom;
  }

  drained(): Promise<void> {
    return this.#stream.drained();
  }

  end(): void {
    this.#isEnded = true;
    this.#stream.end();
  }

  cancel(): void {
    this.#sent = undefined;
    this.#stream.cancel();
  }

  receive(): Received {
    return this.#sent === undefined ? this.#stream.receive() : this.#receive('receive');
  }

  receiveParts(): Received {
    return this.#receive('receiveParts');
  }

  async #receive(method: 'receive' | 'receiveParts'): Received {
    for (;;) {
      try {
        const messages = await this.#stream[method]!();
        this.#sent = undefined;
        return messages;
      } catch (error) {
        const { unsent, message } = error as TransportFailure;
        if (!unsent || !message.startsWith(GOAWAY) || !this.#sent || ++this.#attempts > MAX_ATTEMPTS) throw error;
        this.#stream = this.#open();
        for (const request of this.#sent) this.#stream.send(request);
        if (this.#isEnded) this.#stream.end();
      }
    }
  }
}
