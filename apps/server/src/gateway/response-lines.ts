import type { LineBody } from '@kontiki/daemon/http';
import type { Status } from '@kontiki/grpc';
import { errors } from '@kontiki/proto';
import { toJson } from '@kontiki/proto/json';
import { LargeResponse } from '../reads/large-response.js';
import type { InProcessStreamCall, Outcome } from '../rpc/calls/in-process-call.js';
import type { JsonConverter } from './large-body.js';

/** Short responses are converted and written together, up to this encoded length. */
const BATCH_BYTES = 8 * 1024;
const BEFORE_RESULT = '{"result":';
const AFTER_RESULT = '}\n';
const UTF8 = new TextEncoder();

export interface ResponseLinesOptions {
  readonly call: InProcessStreamCall;
  /** Full name of the type of the responses. */
  readonly type: string;
  readonly converter: JsonConverter;
  /** Called once, after the last line or when the reader leaves. */
  end(): void;
}

/** The responses of a streaming call, as a line of JSON each. No generator: one that waits would keep the last response of each idle stream. */
export class ResponseLines implements AsyncIterableIterator<Uint8Array, undefined>, LineBody {
  readonly hasLineEnds: boolean = true;
  lineBytes: number | undefined = undefined;
  readonly #options: ResponseLinesOptions;
  #first: Outcome | LargeResponse | undefined;
  #large: AsyncIterator<Uint8Array> | undefined;
  #isDone = false;
  /** Of the large responses so far. */
  #sentBytes = 0;
  /** Of the last response, if it was converted without a turn. */
  #unpaidBytes = 0;

  constructor(first: Outcome | LargeResponse, options: ResponseLinesOptions) {
    this.#first = first;
    this.#options = options;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async next(): Promise<IteratorResult<Uint8Array, undefined>> {
    try {
      const value = this.#isDone ? undefined : await this.#read();
      return value === undefined ? this.return() : { done: false, value };
    } catch (error) {
      await this.return();
      throw error;
    }
  }

  async return(): Promise<IteratorReturnResult<undefined>> {
    if (!this.#isDone) this.#options.end();
    this.#isDone = true;
    return { done: true, value: undefined };
  }

  async #read(): Promise<Uint8Array | undefined> {
    const { call, type, converter } = this.#options;
    if (this.#large !== undefined) {
      const { done, value } = await this.#large.next();
      if (done !== true) return value;
      this.#large = undefined;
      return Buffer.from(AFTER_RESULT);
    }
    // Node accepts one connection in each event-loop iteration, so many busy streams must not make these long. A stream
    // waits after its line, when it holds none.
    if (this.#unpaidBytes > 0) await converter.turnFor(this.#unpaidBytes);
    this.#unpaidBytes = 0;
    const next = this.#first ?? (await call.next());
    this.#first = undefined;
    if (next instanceof Uint8Array) {
      let lines = '';
      for (const response of [next, ...call.takeWaiting(BATCH_BYTES - next.length)]) {
        this.#unpaidBytes += response.length;
        lines += BEFORE_RESULT + JSON.stringify(toJson(type, response)) + AFTER_RESULT;
      }
      return UTF8.encode(lines);
    }
    if (next instanceof LargeResponse) {
      const jsonBytes = await converter.measure(type, next, this.#sentBytes);
      this.#large = converter.chunks(type, next, this.#sentBytes);
      this.#sentBytes += next.byteLength;
      this.lineBytes = jsonBytes && BEFORE_RESULT.length + jsonBytes + AFTER_RESULT.trimEnd().length;
      return Buffer.from(BEFORE_RESULT);
    }
    await this.return();
    return next.code === errors.GrpcCode.OK ? undefined : errorLine(next);
  }
}

/** The last line of a stream that fails. */
export function errorLine({ code, details }: Status): Uint8Array {
  return UTF8.encode(`${JSON.stringify({ error: { code, message: details } })}\n`);
}
