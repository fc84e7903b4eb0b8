import type { EtcdError } from '../errors.js';
import type { MessageStream } from '../transport.js';

export interface StreamEnd {
  readonly error: EtcdError;
  /** A new stream would fail in the same way. */
  readonly isFinal: boolean;
}

export interface OpenStream {
  readonly stream: MessageStream;
  /** To be called with the first message. @returns what to await before that is used; it may reject */
  succeeded(message: Uint8Array): Promise<void> | undefined;
  /** To be called when the stream has failed: changes the endpoint, and renews a stale token. Never throws. */
  failed(error: unknown): Promise<StreamEnd>;
  /** To be called while the first response is overdue. @returns whether a new stream would have another token */
  unanswered(): boolean;
  /** To be called when any response is overdue: other requests avoid the endpoint until it answers. */
  hung(): void;
}
