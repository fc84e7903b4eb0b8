import { type MessageSource, type OutgoingMessage, StatusCode, type StreamCall } from '@kontiki/grpc';
import { type CallConnection, GrpcJsCall, type LibraryCall } from './call.js';

/** A streaming call. Its handler is paused while the client does not read, and its client while the handler does not. */
export class GrpcJsStreamCall extends GrpcJsCall implements StreamCall {
  readonly #open: (call: StreamCall) => void;
  readonly #highWaterBytes: number;
  #draining: (() => void)[] = [];

  constructor(path: string, call: LibraryCall, connection: CallConnection, open: (call: StreamCall) => void) {
    super(path, call, connection);
    this.#open = open;
    this.#highWaterBytes = connection.streamHighWaterBytes;
  }

  onMessage(take: (message: Uint8Array) => void | Promise<void>, end: () => void): void {
    const push = async (): Promise<void> => {
      for (let next = await this.read(); next !== undefined && this.isOpen; next = await this.read()) await take(next);
      end();
    };
    push().catch((error: unknown) => this.handlerFailed(error));
  }

  write(...parts: Uint8Array[]): boolean {
    this.send(parts);
    return this.#hasRoom;
  }

  writeWith(message: OutgoingMessage): boolean {
    this.sendWith(message);
    return this.#hasRoom;
  }

  writeFramed(messages: Uint8Array | OutgoingMessage): boolean {
    this.sendFramed(messages);
    return this.#hasRoom;
  }

  /** Resolves when there is room again: callers write one source after the other, without waiting for `drained`. */
  async writeFrom(source: MessageSource): Promise<boolean> {
    await this.drained();
    if (!(await this.sendFrom(source, 'watch with the option fragment'))) return false;
    await this.drained();
    return this.isOpen;
  }

  drained(): Promise<void> {
    return this.#hasRoom ? Promise.resolve() : new Promise((resolve) => this.#draining.push(resolve));
  }

  end(code: number = StatusCode.Ok, details = ''): void {
    this.finish({ code, details });
  }

  protected async serve(): Promise<void> {
    await this.#open(this);
  }

  protected changed(): void {
    if (this.#hasRoom) for (const resolve of this.#draining.splice(0)) resolve();
  }

  get #hasRoom(): boolean {
    return !this.isOpen || this.queuedBytes <= this.#highWaterBytes;
  }
}
