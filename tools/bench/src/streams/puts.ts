import { rpc } from '@kontiki/proto';
import { UnaryCalls } from '../client/calls.js';
import type { Target } from '../client/connection.js';
import { randomValue } from '../key-space.js';

/** Concurrent puts on a separate connection. */
export class Puts {
  /** Rejects if a put fails. */
  readonly failed: Promise<never>;
  readonly #calls: UnaryCalls;
  #fail!: (error: Error) => void;

  private constructor(calls: UnaryCalls) {
    this.#calls = calls;
    this.failed = new Promise((_, reject) => {
      this.#fail = reject;
    });
    this.failed.catch(() => {});
  }

  static async open(target: Target): Promise<Puts> {
    return new Puts(await UnaryCalls.open(target, '/etcdserverpb.KV/Put'));
  }

  put(key: Uint8Array): void {
    const request = rpc.PutRequest.create({ key, value: randomValue() });
    this.#calls.call(rpc.PutRequest.encode(request).finish(), (answer) => {
      if (answer === undefined) this.#fail(new Error(`a put was refused: ${this.#calls.failure ?? 'by the server'}`));
    });
  }
}
