import type { MessageSource, Status } from '@kontiki/grpc';
import { Deferred } from '@kontiki/std';

export interface MeasuredSource extends MessageSource {
  /** The length of the message in JSON, if it is known. */
  readonly jsonBytes?: number | undefined;
  /** The same message from its start, so that it can be measured. Valid until this source has been read to its end. */
  reopen?(): MessageSource;
}

/** A response from a source, for a caller in this process. */
export class LargeResponse {
  readonly byteLength: number;
  readonly jsonBytes: number | undefined;
  readonly #source: MeasuredSource;
  readonly #sent = new Deferred<boolean>();
  readonly #aborted = new Deferred<Status>();
  #status: Status | undefined;
  #remainingBytes: number;

  constructor(source: MeasuredSource) {
    this.jsonBytes = source.jsonBytes;
    this.#source = source;
    this.byteLength = this.#remainingBytes = source.byteLength;
  }

  /** A response that is in memory, for a caller that converts it in chunks. */
  static of(bytes: Uint8Array): LargeResponse {
    const reopen = (): MeasuredSource => {
      let at = 0;
      const read = async (into: Uint8Array): Promise<number> => {
        into.set(bytes.subarray(at, (at += into.length)));
        return into.length;
      };
      return { byteLength: bytes.length, read, reopen };
    };
    return new LargeResponse(reopen());
  }

  /**
   * A second reader of the message, which must finish before this one. If either fails, both do.
   * @returns `undefined` if the source can be read only once
   */
  preview(): LargeResponse | undefined {
    const source = this.#source.reopen?.();
    if (source === undefined) return undefined;
    const preview = new LargeResponse(source);
    preview.sent.catch((error: unknown) => this.#sent.reject(error));
    void this.#aborted.promise.then((status) => preview.abort(status));
    return preview;
  }

  /** For the handler: see `UnaryCall.respondFrom` of `@kontiki/grpc`. */
  get sent(): Promise<boolean> {
    return this.#sent.promise;
  }

  /** The call has ended. */
  abort(status: Status): void {
    this.#status ??= status;
    this.#aborted.resolve(status);
    this.#sent.resolve(false);
  }

  /** Reads the next bytes into `into`. @returns their number, 0 at the end; the status if the call has failed before that */
  async read(into: Uint8Array): Promise<number | Status> {
    if (this.#remainingBytes === 0) return 0;
    if (this.#status !== undefined) return this.#status;
    try {
      const bytes = await this.#source.read(into.subarray(0, this.#remainingBytes));
      this.#remainingBytes -= bytes;
      if (this.#remainingBytes === 0) this.#sent.resolve(true);
      return bytes;
    } catch (error) {
      // The handler ends the call with the status for it.
      this.#sent.reject(error);
      return this.#aborted.promise;
    }
  }

  /** Reads as many bytes as `whole` has. The response must have so many left. */
  async readWhole(whole: Uint8Array = new Uint8Array(this.byteLength)): Promise<Uint8Array | Status> {
    for (let at = 0; at < whole.length;) {
      const bytes = await this.read(whole.subarray(at));
      if (typeof bytes !== 'number') return bytes;
      at += bytes;
    }
    return whole;
  }
}
