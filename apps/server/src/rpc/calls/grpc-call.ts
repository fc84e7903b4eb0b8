import type { CallInfo } from '@kontiki/grpc';
import { fromLatin1 } from '@kontiki/std';
import type { Call, StreamControl } from '../service.js';

/** Adapter from a call of `@kontiki/grpc` to the service interface. Base of unary and streaming calls. */
export class GrpcCall implements Call {
  readonly #call: CallInfo & Partial<Pick<Call, 'maxWholeBytes' | 'origin'>>;

  constructor(call: CallInfo) {
    this.#call = call;
  }

  get origin(): Call['origin'] {
    return this.#call.origin ?? 'grpc';
  }

  get stream(): StreamControl | undefined {
    return undefined;
  }

  metadata(key: string): string | undefined {
    const value = this.#call.metadata(key);
    // One character per byte. Clients send UTF-8.
    return value === undefined || isAscii(value) ? value : new TextDecoder().decode(fromLatin1(value));
  }

  get client(): unknown {
    return this.#call.client;
  }

  get identity(): string | undefined {
    return this.#call.identity;
  }

  get peer(): string {
    return this.#call.peer;
  }

  get maxWholeBytes(): number | undefined {
    return this.#call.maxWholeBytes;
  }

  get cancelled(): boolean {
    return this.#call.cancelled;
  }

  onCancel(callback: () => void): void {
    this.#call.onCancel(callback);
  }
}

function isAscii(text: string): boolean {
  return Buffer.byteLength(text) === text.length;
}
