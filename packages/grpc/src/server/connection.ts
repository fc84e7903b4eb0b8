import { readUint32 } from '@kontiki/std';
import {
  DEFAULT_MAX_FRAME_BYTES,
  DEFAULT_WINDOW_BYTES,
  ErrorCode,
  FRAME_HEADER_BYTES,
  FrameType,
  LARGEST_STREAM_ID,
  Setting,
} from '../frames/frame.js';
import { FrameReader } from '../frames/frame-reader.js';
import type { Output } from '../frames/output.js';
import { FloodGuard, PingPolicy, type SuspiciousKind } from '../limits/guards.js';
import type { GrpcLimits } from '../limits/limits.js';
import type { RequestCounter } from '../method.js';
import type { PlainHttpHandler } from '../plain-http.js';
import { CallTable } from './call-table.js';
import { ConnectionTimeouts } from './connection-timeouts.js';
import { FrameHandler, type FrameHandlerHost } from './frame-handler.js';
import type { ResponseSender } from './response-sender.js';
import type { ServerContext } from './server-context.js';

export interface ConnectionOptions {
  readonly shared: ServerContext;
  readonly peer: string;
  readonly identity?: string | undefined;
  readonly httpHandler?: PlainHttpHandler | undefined;
  readonly onFirstCall?: Parameters<FrameHandler['onFirstCall']>[0] | undefined;
  readonly counter?: RequestCounter | undefined;
  readonly nowMs: number;
  /** There is output, or the connection has ended. Must not call back into the connection. */
  wake(): void;
  /** There is output that can wait a few milliseconds for other output. Default: {@link wake}. */
  wakeLater?(): void;
  /**
   * Writes `output` to the socket immediately. Must not call back into the connection.
   * @returns whether the socket has accepted everything, and accepts more
   */
  flushNow(): boolean;
}

/** Time to wait for the acknowledgement of the PING that follows the first GOAWAY. */
const DRAIN_PING_MS = 1000;
const KEEPALIVE_PING: Uint8Array = Uint8Array.of(0x6b, 0x61, 0x2d, 0x70, 0x69, 0x6e, 0x67, 0x00);
const DRAIN_PING: Uint8Array = Uint8Array.of(0x67, 0x6f, 0x2d, 0x61, 0x77, 0x61, 0x79, 0x00);

/**
 * One HTTP/2 connection of a gRPC server, without socket and clock. Runs handlers within `receive`.
 *
 *     open ──drain──▶ draining ──last call ended──▶ ended
 *       └─────────── error or limit ──────────────▶ ended: write `output`, then close the socket
 *
 * Invariants: ids of calls increase; after the end nothing is read, and no call is open.
 */
export class Connection implements FrameHandlerHost {
  readonly peer: string;
  readonly calls: CallTable;
  readonly timeouts: ConnectionTimeouts;
  readonly pings: PingPolicy;
  readonly #shared: ServerContext;
  readonly #limits: GrpcLimits;
  readonly #wake: () => void;
  readonly #frames: FrameHandler;
  readonly #reader: FrameReader;
  readonly #sender: ResponseSender;
  readonly #floods: FloodGuard;
  #nowMs: number;
  #endedReason: string | undefined;

  /** When the first GOAWAY was sent. Infinity before, and after the second one. */
  #drainPingSentMs: number = Number.POSITIVE_INFINITY;
  #forceEndAtMs: number = Number.POSITIVE_INFINITY;
  #messagesCheckedMs: number;

  constructor(options: ConnectionOptions) {
    const { shared, peer, identity, httpHandler, nowMs, wake, wakeLater, flushNow } = options;
    const { limits } = shared;
    this.peer = peer;
    this.#shared = shared;
    this.#limits = limits;
    this.#wake = wake;
    this.#nowMs = this.#messagesCheckedMs = nowMs;
    this.timeouts = new ConnectionTimeouts(limits, nowMs);
    this.#floods = new FloodGuard(limits);
    this.pings = new PingPolicy(limits);
    this.calls = new CallTable({
      shared,
      peer,
      identity,
      httpHandler,
      counter: options.counter ?? { requests: 0 },
      wake,
      wakeLater: wakeLater ?? wake,
      flushNow,
      onDataSent: () => this.pings.dataSent(),
      onEmpty: () => this.#onNoOpenCalls(),
      countSuspicious: (kind, limit) => this.countSuspicious(kind, limit),
      closeForLimit: (limit, code) => this.closeForLimit(limit, code),
      close: (reason) => this.fail(ErrorCode.NoError, reason),
    });
    this.#sender = this.calls.sender;
    this.#frames = new FrameHandler(this, limits, shared.methods, nowMs);
    if (options.onFirstCall !== undefined) this.#frames.onFirstCall(options.onFirstCall);
    this.#reader = new FrameReader(this.#frames, { maxFrameBytes: DEFAULT_MAX_FRAME_BYTES, preface: true });
    this.#sendSettings();
  }

  get output(): Output {
    return this.#sender.writer.output;
  }

  /** Whether the client's first SETTINGS frame has arrived. */
  get settingsReceived(): boolean {
    return this.timeouts.settingsReceived;
  }

  /** `undefined` until the connection has ended. */
  get endedReason(): string | undefined {
    return this.#endedReason;
  }

  /** Bytes queued to be sent, and received bytes that no handler has read. */
  get heldBytes(): { readonly queued: number; readonly received: number } {
    return { queued: this.#sender.data.queued.used, received: this.calls.receivedBytes };
  }

  /** The caller is about to take the output; `wake` is called for more. */
  outputTaken(): void {
    this.#sender.writer.outputTaken();
  }

  /** Whether the socket has not accepted the output. The caller must not read from it then. */
  get congested(): boolean {
    return this.#sender.data.congested;
  }

  set congested(congested: boolean) {
    this.#sender.data.congested = congested;
    this.calls.resumeDeferred();
  }

  /**
   * Whether a chunk may be processed before the data of other connections: it has nothing but messages of urgent calls, or
   * the client has made only such calls so far.
   */
  isUrgent(chunk: Buffer): boolean {
    const { calls } = this;
    if (!calls.hasMadeUrgentCalls) return false;
    if (!calls.hasMadeOtherCalls) return true;
    if (this.#reader.midFrame || this.#frames.midHeaderBlock) return false;
    for (let at = 0; at < chunk.length;) {
      if (chunk.length - at < FRAME_HEADER_BYTES || chunk[at + 3] !== FrameType.Data) return false;
      if (calls.get(readUint32(chunk, at + 5))?.head.method?.isUrgent !== true) return false;
      at += FRAME_HEADER_BYTES + chunk.readUIntBE(at, 3);
    }
    return true;
  }

  /** @param chunk  bytes from the socket; must not be changed afterwards */
  receive(chunk: Buffer, nowMs: number): void {
    this.#nowMs = this.#frames.nowMs = nowMs;
    this.timeouts.seen(nowMs);
    this.#reader.read(chunk);
    this.calls.endOfInput();
    if (this.#reader.midFrame || this.#frames.midHeaderBlock) this.timeouts.frameIncomplete(nowMs);
  }

  /** The client has read some of the output. */
  socketDrained(nowMs: number): void {
    this.timeouts.seen(nowMs);
  }

  /** Checks timeouts. To be called periodically. */
  tick(nowMs: number): void {
    this.#nowMs = nowMs;
    if (this.#endedReason !== undefined) return;
    if (this.#sender.data.congested) {
      this.timeouts.restartFrameTimeout(nowMs);
      this.calls.restartMessageTimeouts(nowMs);
    }
    const due = this.timeouts.due(nowMs, this.calls.size, this.#isDraining);
    if (due?.kind === 'end') return this.closeForLimit(due.limit, due.code);
    if (due?.kind === 'ping') this.#sender.writer.frame(FrameType.Ping, 0, 0, KEEPALIVE_PING);
    if (due?.kind === 'drain') {
      const graceMs = due.limit === 'maxAgeMs' ? this.#limits.maxAgeGraceMs : Number.POSITIVE_INFINITY;
      this.drain(nowMs, due.limit, graceMs);
    }
    if (nowMs - this.#drainPingSentMs >= DRAIN_PING_MS) this.#sendFinalGoAway();
    if (nowMs >= this.#forceEndAtMs) return this.#end(ErrorCode.NoError, 'limit maxAgeGraceMs', 'max_age');
    this.calls.lingering.tick(nowMs);
    if (nowMs - this.#messagesCheckedMs < this.#limits.messageMs / 8) return;
    this.#messagesCheckedMs = nowMs;
    this.calls.expireMessages(nowMs);
  }

  /**
   * Makes the client open no more calls, and ends the connection after the last open one. Two GOAWAY frames with a PING
   * in between, so that calls which are already on their way are accepted.
   */
  drain(nowMs: number, reason = 'drained', graceMs: number = Number.POSITIVE_INFINITY): void {
    if (this.#endedReason !== undefined || this.#isDraining) return;
    this.#forceEndAtMs = nowMs + graceMs;
    if (!this.timeouts.settingsReceived) return this.#sendFinalGoAway();
    this.#drainPingSentMs = nowMs;
    const debug = reason === 'maxAgeMs' ? 'max_age' : 'graceful_stop';
    this.#sender.writer.goAway(LARGEST_STREAM_ID, ErrorCode.NoError, debug);
    this.#sender.writer.frame(FrameType.Ping, 0, 0, DRAIN_PING);
  }

  /** Whether it has no calls, and accepts new ones. */
  get isIdle(): boolean {
    return this.calls.size === 0 && this.#endedReason === undefined && !this.#isDraining;
  }

  /** Cancels all calls and sends the reason in GOAWAY. */
  stop(reason: string): void {
    this.#end(ErrorCode.NoError, reason, reason);
  }

  /** Ends the connection because of a limit on all connections together. */
  drop(limit: keyof GrpcLimits): void {
    this.closeForLimit(limit, ErrorCode.EnhanceYourCalm);
  }

  socketClosed(reason: string): void {
    if (this.#endedReason === undefined) this.#finish(reason);
  }

  // For the frame handler.

  fail(code: ErrorCode, message: string): void {
    this.#end(code, message, message);
  }

  closeForLimit(limit: keyof GrpcLimits, code: ErrorCode): void {
    if (this.#endedReason !== undefined) return;
    this.#shared.observer.guardTripped?.(this.peer, limit);
    this.#end(code, `limit ${limit}`, limit);
  }

  countSuspicious(kind: SuspiciousKind, limit: keyof GrpcLimits): boolean {
    if (!this.#floods.count(kind, this.#nowMs)) return false;
    this.closeForLimit(limit, ErrorCode.EnhanceYourCalm);
    return true;
  }

  pingAcknowledged(payload: Uint8Array): void {
    if (payload[0] === DRAIN_PING[0] && this.#drainPingSentMs !== Number.POSITIVE_INFINITY) this.#sendFinalGoAway();
  }

  tooManyPings(): void {
    this.#shared.observer.guardTripped?.(this.peer, 'minPingIntervalMs');
    this.#end(ErrorCode.EnhanceYourCalm, 'limit minPingIntervalMs', 'too_many_pings');
  }

  get #isDraining(): boolean {
    return this.calls.goAwaySent || this.#drainPingSentMs !== Number.POSITIVE_INFINITY;
  }

  #sendSettings(): void {
    const limits = this.#limits;
    this.#sender.writer.settings([
      [Setting.MaxConcurrentStreams, Math.min(limits.maxConcurrentStreams, 2 ** 32 - 1)],
      [Setting.InitialWindowSize, limits.streamWindowBytes],
      [Setting.MaxHeaderListSize, Math.min(limits.maxHeaderListBytes, 2 ** 32 - 1)],
    ]);
    const increment = limits.connectionWindowBytes - DEFAULT_WINDOW_BYTES;
    if (increment > 0) this.#sender.writer.numberFrame(FrameType.WindowUpdate, 0, increment);
    this.#shared.observer.opened?.(this.peer);
  }

  #onNoOpenCalls(): void {
    this.timeouts.idle(this.#nowMs);
    if (this.calls.goAwaySent && this.#endedReason === undefined) this.#finish('drained');
  }

  #sendFinalGoAway(): void {
    if (this.calls.goAwaySent) return;
    this.calls.goAwaySent = true;
    this.#drainPingSentMs = Number.POSITIVE_INFINITY;
    this.#sender.writer.goAway(this.calls.lastId, ErrorCode.NoError, '');
    if (this.calls.size === 0) this.#finish('drained');
  }

  #end(code: ErrorCode, reason: string, debug: string): void {
    if (this.#endedReason !== undefined) return;
    this.#sender.writer.goAway(this.calls.lastId, code, debug);
    this.#finish(reason);
  }

  #finish(reason: string): void {
    this.#endedReason = reason;
    this.#reader.stop();
    this.#frames.stop();
    this.calls.setHeaderBlockBytes(0);
    this.calls.cancelAll();
    this.#shared.observer.closed?.(this.peer, reason);
    this.#wake();
  }
}
