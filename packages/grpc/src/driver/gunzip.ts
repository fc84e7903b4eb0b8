import { gunzipSync } from 'node:zlib';
import type { Inflate } from '../messages/message.js';

/** Node's synchronous gunzip. The maximum message size limits how long it blocks the event loop. */
export const nodeInflate: Inflate = {
  gunzip(bytes: Uint8Array, maxBytes: number): Uint8Array | 'too large' | undefined {
    try {
      return gunzipSync(bytes, { maxOutputLength: Math.max(maxBytes, 1) });
    } catch (error) {
      // All other errors mean that the input is invalid.
      return (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE' ? 'too large' : undefined;
    }
  },
};
