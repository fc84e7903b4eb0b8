import type { Socket } from 'node:net';
import { copy } from '@kontiki/std';
import { WebSocket } from 'ws';
import { TLS_SLICE_BYTES } from './pump.js';

/** A WebSocket whose data frames are written to its socket in slices. Control frames must wait for the end of a frame. */
export class SlicedWebSocket extends WebSocket {
  #isInFrame = false;
  #waitingPong: (() => void) | undefined;
  #waitingClose: (() => void) | undefined;

  /** Of the pongs that wait, only the latest is sent, as RFC 6455 allows. */
  override pong(data?: Uint8Array, mask?: boolean, callback?: (error: Error) => void): void {
    if (!this.#isInFrame) return super.pong(data, mask, callback);
    const kept = data && copy(data);
    this.#waitingPong = () => super.pong(kept, mask);
    // The types of `ws` lack the call without an error.
    (callback as (() => void) | undefined)?.();
  }

  override close(code?: number, reason?: string | Buffer): void {
    if (this.#isInFrame) this.#waitingClose ??= () => super.close(code, reason);
    else super.close(code, reason);
  }

  /**
   * Resolves when the socket has taken the bytes. Rejects if the connection is closing.
   * @param endsInFrame  whether the last frame of `bytes` is continued by the next call
   */
  async write(socket: Socket, bytes: Uint8Array, endsInFrame: boolean): Promise<void> {
    const sliceBytes = 'encrypted' in socket ? TLS_SLICE_BYTES : bytes.length;
    for (let at = 0; at < bytes.length; at += sliceBytes) {
      if (this.readyState !== WebSocket.OPEN) throw new Error('the WebSocket is closing');
      await new Promise<void>((resolve, reject) => {
        socket.write(bytes.subarray(at, at + sliceBytes), (error) => (error == null ? resolve() : reject(error)));
        this.#isInFrame = endsInFrame || at + sliceBytes < bytes.length;
        if (!this.#isInFrame) this.#sendWaitingFrames();
      });
    }
  }

  #sendWaitingFrames(): void {
    this.#waitingPong?.();
    this.#waitingClose?.();
    this.#waitingPong = this.#waitingClose = undefined;
  }
}
