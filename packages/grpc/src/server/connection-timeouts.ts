import { ErrorCode } from '../frames/frame.js';
import type { GrpcLimits } from '../limits/limits.js';

/** What a timeout requires. */
export type Due =
  | { readonly kind: 'ping' }
  | { readonly kind: 'drain'; readonly limit: 'idleMs' | 'maxAgeMs' }
  | { readonly kind: 'end'; readonly limit: keyof GrpcLimits; readonly code: ErrorCode };

/** The timeouts of one server connection. */
export class ConnectionTimeouts {
  settingsReceived = false;
  /** Whether the client has acknowledged the server's SETTINGS, or has had the time to. */
  acknowledged = false;
  readonly #limits: GrpcLimits;
  readonly #openedMs: number;
  /** When the client last sent or read anything. */
  #seenMs: number;
  #idleSinceMs: number;
  /** When the incomplete frame or header block was first seen; Infinity if there is none. */
  #partialSinceMs: number = Number.POSITIVE_INFINITY;
  #pingedMs: number = Number.POSITIVE_INFINITY;

  constructor(limits: GrpcLimits, nowMs: number) {
    this.#limits = limits;
    this.#openedMs = this.#seenMs = this.#idleSinceMs = nowMs;
  }

  seen(nowMs: number): void {
    this.#seenMs = nowMs;
    this.#pingedMs = Number.POSITIVE_INFINITY;
  }

  /** The received bytes end within a frame or header block. */
  frameIncomplete(nowMs: number): void {
    this.#partialSinceMs = Math.min(this.#partialSinceMs, nowMs);
  }

  /** A frame or header block has ended. The next one has its own time, even if it begins in the same chunk. */
  frameCompleted(): void {
    this.#partialSinceMs = Number.POSITIVE_INFINITY;
  }

  /** The last open call has ended. */
  idle(nowMs: number): void {
    this.#idleSinceMs = nowMs;
  }

  /** Reading is paused because the client does not read its responses, so a late frame is not its fault. */
  restartFrameTimeout(nowMs: number): void {
    if (this.#partialSinceMs !== Number.POSITIVE_INFINITY) this.#partialSinceMs = nowMs;
  }

  /** @returns the most urgent action; a ping counts as sent */
  due(nowMs: number, calls: number, draining: boolean): Due | undefined {
    const limits = this.#limits;
    const ageMs = nowMs - this.#openedMs;
    if (!this.settingsReceived) {
      return ageMs >= limits.handshakeMs ? { kind: 'end', limit: 'handshakeMs', code: ErrorCode.NoError } : undefined;
    }
    if (ageMs >= limits.settingsAckMs) this.acknowledged = true;
    if (nowMs - this.#partialSinceMs >= limits.frameMs) {
      return { kind: 'end', limit: 'frameMs', code: ErrorCode.EnhanceYourCalm };
    }
    if (nowMs - this.#pingedMs >= limits.keepaliveTimeoutMs) {
      return { kind: 'end', limit: 'keepaliveTimeoutMs', code: ErrorCode.NoError };
    }
    if (!draining && ageMs >= limits.maxAgeMs) return { kind: 'drain', limit: 'maxAgeMs' };
    if (!draining && calls === 0 && nowMs - this.#idleSinceMs >= limits.idleMs)
      return { kind: 'drain', limit: 'idleMs' };
    if (this.#pingedMs !== Number.POSITIVE_INFINITY || nowMs - this.#seenMs < limits.keepaliveIntervalMs)
      return undefined;
    this.#pingedMs = nowMs;
    return { kind: 'ping' };
  }
}
