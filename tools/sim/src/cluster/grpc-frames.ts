/** What a client sends on a connection. */
export type ClientFrame = { readonly id: number } & (
  | {
      readonly kind: 'start';
      readonly path: string;
      readonly metadata: Readonly<Record<string, string>>;
      readonly timeoutMs: number | undefined;
      /** Of a unary call. */
      readonly message?: Uint8Array;
    }
  | { readonly kind: 'message'; readonly message: Uint8Array }
  | { readonly kind: 'half-close' | 'cancel' }
  /** The client has taken so many bytes of a stream. */
  | { readonly kind: 'window'; readonly bytes: number }
);

/** What a server sends: a message, the end of the call, or both. */
export interface ServerFrame {
  readonly id: number;
  readonly message?: Uint8Array;
  readonly status?: { readonly code: number; readonly details: string };
  /** The server stops, and has not processed the call. */
  readonly isRefused?: true;
}

export const CLIENT_PORT = 2379;
/** Bytes of a stream that may be sent and not taken yet. Small, so that slow readers hold up their streams. */
export const WINDOW_BYTES = 512;
/** Metadata of a unary call: its client stops reading a large response for so many milliseconds. */
export const READ_PAUSE = 'read-pause';
