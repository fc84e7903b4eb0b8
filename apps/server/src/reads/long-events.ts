import type { Status } from '@kontiki/grpc';
import { rpc } from '@kontiki/proto';
import { copy, EMPTY, Semaphore } from '@kontiki/std';
import type { LargeResponse } from '../reads/large-response.js';

/** Reads long watch responses one at a time and into one buffer, so that many watchers of a key make no garbage. */
export class LongEvents {
  readonly #turns = new Semaphore(1);
  #buffer: Uint8Array = EMPTY;
  #readers = 0;

  /** @returns the status if the call has failed */
  async withoutValues(large: LargeResponse): Promise<Pick<rpc.WatchResponse, 'header' | 'events'> | Status> {
    this.#readers++;
    try {
      return await this.#turns.run(async () => {
        if (this.#buffer.length < large.byteLength) this.#buffer = new Uint8Array(large.byteLength);
        const bytes = await large.readWhole(this.#buffer.subarray(0, large.byteLength));
        if (!(bytes instanceof Uint8Array)) return bytes;
        const { header, events } = rpc.WatchResponse.decode(bytes);
        return {
          header,
          events: events.map((event) => ({ ...event, kv: { ...event.kv!, key: copy(event.kv!.key), value: EMPTY } })),
        };
      });
    } finally {
      if (--this.#readers === 0) this.#buffer = EMPTY;
    }
  }
}
