/* What the senders of responses need of a call. The calls of `rpc/service.ts` have all of it, and describe it. */
import type { MessageSource } from '@kontiki/grpc';

/** A response that is encoded directly into the send buffer. */
export interface OutgoingMessage {
  readonly byteLength: number;
  /** Writes exactly `byteLength` bytes at `at`, the same in every call. Must not throw. */
  writeTo(into: Uint8Array, at: number): void;
  /** The same bytes, if they are to be sent without a copy. They must not change. */
  readonly parts?: readonly Uint8Array[] | undefined;
  /** Replaces a message that can be very long in the log of slow requests. */
  readonly summary?: unknown;
}

export interface Call {
  readonly peer: string;
  readonly client: unknown;
  readonly maxWholeBytes?: number | undefined;
  readonly cancelled: boolean;
}

export interface UnaryCall extends Call {
  respond(response: OutgoingMessage, revision: number): void;
  respondFrom(response: MessageSource & Pick<OutgoingMessage, 'summary'>, revision: number): Promise<void>;
  fail(error: unknown): void;
}

export interface StreamCall extends Call {
  readonly stream: { end(error: unknown): void } | undefined;
  writeFrom(response: MessageSource): Promise<boolean>;
}
