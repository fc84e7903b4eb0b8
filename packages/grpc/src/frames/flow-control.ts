import { LARGEST_WINDOW_BYTES } from './frame.js';

/**
 * Bytes that may still be sent. Negative if the peer has lowered the initial window after it was used.
 * @see RFC 9113 §6.9
 */
export class SendWindow {
  available: number;

  constructor(available: number) {
    this.available = available;
  }

  /** @returns false if the window exceeds the maximum of HTTP/2, an error of the peer */
  grow(bytes: number): boolean {
    this.available += bytes;
    return this.available <= LARGEST_WINDOW_BYTES;
  }
}

/**
 * Bytes that the peer may still send. Released bytes are announced together, once they are half of the window.
 *
 * Invariant: `available + unreleased + released = size`, where `unreleased` bytes were received and are still in use.
 */
export class ReceiveWindow {
  size: number;
  #available: number;
  #released = 0;

  constructor(size: number) {
    this.size = size;
    this.#available = size;
  }

  get available(): number {
    return this.#available;
  }

  /** @returns false if the peer has sent more than allowed, by more than `toleratedBytes` */
  take(bytes: number, toleratedBytes = 0): boolean {
    this.#available -= bytes;
    return this.#available >= -toleratedBytes;
  }

  /** @returns the increment for a WINDOW_UPDATE frame */
  growTo(size: number): number {
    const increment = size - this.size;
    this.size = size;
    this.#available += increment;
    return increment;
  }

  /**
   * @param maxBytes  the window is treated as if it had this size: the rest is announced by a later call
   * @returns the increment for a WINDOW_UPDATE frame; 0 if none is due
   */
  release(bytes: number, maxBytes: number = this.size): number {
    this.#released += bytes;
    const size = Math.min(this.size, maxBytes);
    const increment = this.#released - (this.size - size);
    if (increment * 2 < size) return 0;
    this.#released -= increment;
    this.#available += increment;
    return increment;
  }

  /**
   * Releases everything that was received except `kept` bytes. `kept` may exceed what is unreleased: a message longer
   * than the window must be released while it arrives, or it could never be completed.
   */
  releaseAllBut(kept: number): number {
    const unreleased = this.size - this.#available - this.#released;
    return unreleased > kept ? this.release(unreleased - kept) : 0;
  }
}
