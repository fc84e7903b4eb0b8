import type { PlainHttpHandler, PlainHttpRequest, PlainHttpResponse } from '../plain-http.js';
import { StatusCode } from '../status.js';
import type { RequestHead } from './request-headers.js';
import { type CallConnection, ServerStream } from './server-stream.js';

const MAX_BODY_BYTES = 64 * 1024;
const TOO_LARGE: PlainHttpResponse = { status: 413, headers: { 'content-length': '0' }, body: new Uint8Array(0) };

/** A request without gRPC on an HTTP/2 connection, such as health checks and scrapers where TLS negotiates HTTP/2. */
export class PlainHttpStream extends ServerStream {
  readonly #handler: PlainHttpHandler;
  #body: Uint8Array[] = [];
  /** Continues a response body after its last chunk was written. */
  #resumeBody: (() => void) | undefined;

  constructor(
    link: CallConnection,
    id: number,
    head: RequestHead,
    nowMs: number,
    sendWindowBytes: number,
    handler: PlainHttpHandler,
  ) {
    super(link, id, head, nowMs, sendWindowBytes);
    this.#handler = handler;
  }

  override get isPlainHttp(): boolean {
    return true;
  }

  data(bytes: Buffer, start: number, end: number): void {
    const { maxBodyBytes = MAX_BODY_BYTES } = this.#handler;
    if (this.canRespond && this.payloadBytes > maxBodyBytes) {
      this.runCallback(() => this.connection.respondHttp(this, this.#handler.tooLarge?.(this.#request()) ?? TOO_LARGE));
    }
    if (this.canRespond && start < end) {
      this.#body.push(Uint8Array.prototype.slice.call(bytes, start, end));
      if (!this.setHeldBytes(this.payloadBytes)) return;
    }
    const isLong = 2 * this.payloadBytes >= this.connection.streamWindowBytes;
    this.releaseWindowFor(Math.min(this.head.contentLength ?? (isLong ? maxBodyBytes : 0), maxBodyBytes));
  }

  end(): void {
    this.messageSinceMs = Number.POSITIVE_INFINITY;
    const body = Buffer.concat(this.#body);
    this.#body = [];
    if (!this.canRespond) return;
    const abort = new AbortController();
    this.onCancel(() => abort.abort());
    const { peer, identity } = this.connection;
    const request = this.#request();
    const { method } = request;
    this.#handler({ ...request, body, releaseBody: () => this.releaseReceived(), signal: abort.signal, peer, identity })
      .then((response) => {
        if (!this.canRespond) return undefined;
        this.connection.respondHttp(this, method === 'HEAD' ? { ...response, body: new Uint8Array(0) } : response);
        return response.body instanceof Uint8Array || !this.canRespond ? undefined : this.#sendChunks(response.body);
      })
      .catch((error: unknown) => this.connection.handlerFailed(this, error));
  }

  onDrain(): void {
    if (this.queuedBytes === 0 || this.closed) this.#resumeBody?.();
  }

  #request(): Pick<PlainHttpRequest, 'method' | 'path' | 'headers'> {
    const headers: Record<string, string> = Object.create(null);
    for (const { name, value } of this.head.fields) headers[name === ':authority' ? 'host' : name] ??= value;
    return { method: headers[':method']!, path: this.path, headers };
  }

  async #sendChunks(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    for await (const chunk of chunks) {
      if (!this.canRespond) return;
      this.connection.sendBody(this, chunk);
      while (this.canRespond && this.queuedBytes > 0) {
        await new Promise<void>((resolve) => {
          this.#resumeBody = resolve;
        });
      }
    }
    if (this.canRespond) this.connection.finish(this, { code: StatusCode.Ok, details: '' });
  }
}
