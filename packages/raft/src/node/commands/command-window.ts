import { RaftError } from '../../errors.js';

/**
 * Limits the bytes of a member's commands that are proposed and not applied, so that slow applying holds the callers back. The
 * others wait in their order.
 */
export class CommandWindow {
  readonly #windowBytes: number;
  readonly #maxWaitingBytes: number;
  /** In the order of arrival. */
  readonly #waiting = new Set<{ readonly bytes: number; readonly enter: () => void }>();
  #insideBytes = 0;
  #waitingBytes = 0;

  constructor(windowBytes: number, maxWaitingBytes: number) {
    this.#windowBytes = windowBytes;
    this.#maxWaitingBytes = maxWaitingBytes;
  }

  /**
   * @param ended the command leaves the window, or the queue, when this settles
   * @returns undefined if the command may be proposed now; else a promise that resolves when it may, or has ended
   * @throws RaftError TOO_MANY_WAITING
   */
  enter(bytes: number, ended: Promise<unknown>): Promise<void> | undefined {
    const mustWait = this.#waiting.size > 0 || this.#insideBytes >= this.#windowBytes;
    if (mustWait && this.#waitingBytes + bytes > this.#maxWaitingBytes) {
      throw new RaftError('TOO_MANY_WAITING', `${this.#waitingBytes} bytes of commands wait for the state machine`);
    }
    const waiter = { bytes, enter: (): void => {} };
    const leave = (): void => {
      if (this.#waiting.delete(waiter)) this.#waitingBytes -= bytes;
      else this.#insideBytes -= bytes;
      waiter.enter();
      this.#admit();
    };
    ended.then(leave, leave);
    if (!mustWait) {
      this.#insideBytes += bytes;
      return undefined;
    }
    this.#waiting.add(waiter);
    this.#waitingBytes += bytes;
    return new Promise((resolve) => (waiter.enter = resolve));
  }

  #admit(): void {
    for (const waiter of this.#waiting) {
      if (this.#insideBytes >= this.#windowBytes) return;
      this.#waiting.delete(waiter);
      this.#waitingBytes -= waiter.bytes;
      this.#insideBytes += waiter.bytes;
      waiter.enter();
    }
  }
}
