import { Connection, type Receiver, slotOf, type Target } from './connection.js';

/** @param message the response; undefined if the call failed. Valid only until this function returns */
export type Answered = (message: Uint8Array | undefined) => void;

/** Concurrent calls of one unary method. A response without a message counts as a failure; its status is not read. */
export class UnaryCalls implements Receiver {
  #connection!: Connection;
  #failure: string | undefined;
  /** Indexed by `slotOf`; a map would grow and shrink all the time. */
  readonly #open: (Answered | undefined)[] = [];

  /** @param path `/package.Service/Method` */
  static async open(target: Target, path: string): Promise<UnaryCalls> {
    const calls = new UnaryCalls();
    calls.#connection = await Connection.open(target, path, calls);
    calls.#connection.failed.catch((error: Error) => calls.#fail(error));
    return calls;
  }

  /** The error that ended the connection. */
  get failure(): string | undefined {
    return this.#failure;
  }

  /** @param answered is called once; with undefined also if the connection ends first */
  call(message: Uint8Array, answered: Answered): void {
    if (this.#connection.ended) {
      setImmediate(answered, undefined);
      return;
    }
    const streamId = this.#connection.call();
    if (this.#open[slotOf(streamId)] !== undefined) throw new Error('a call is unanswered after a million later ones');
    this.#open[slotOf(streamId)] = answered;
    this.#connection.send(streamId, message, true);
  }

  close(): void {
    this.#connection.close();
  }

  message(streamId: number, bytes: Buffer, start: number, end: number): void {
    this.#answer(streamId, bytes.subarray(start, end));
  }

  ended(streamId: number): void {
    this.#answer(streamId, undefined);
  }

  #answer(streamId: number, message: Uint8Array | undefined): void {
    const answered = this.#open[slotOf(streamId)];
    if (answered === undefined) return;
    this.#open[slotOf(streamId)] = undefined;
    answered(message);
  }

  #fail({ message }: Error): void {
    this.#failure = message;
    for (let i = 0; i < this.#open.length; i++) this.#answer(2 * i + 1, undefined);
  }
}
