import { readUint32 } from '@kontiki/std';
import { GrpcError } from '../errors.js';
import { ReceiveWindow } from '../frames/flow-control.js';
import {
  DEFAULT_MAX_FRAME_BYTES,
  DEFAULT_WINDOW_BYTES,
  ErrorCode,
  Flag,
  FrameType,
  PREFACE,
  Setting,
} from '../frames/frame.js';
import { FrameReader, type FrameSink } from '../frames/frame-reader.js';
import { checkFrameHeader, endOfUnpadded } from '../frames/frame-rules.js';
import { FrameWriter } from '../frames/frame-writer.js';
import type { BlockPool, Output } from '../frames/output.js';
import { type HeaderBlock, HeaderBlockAssembler, type HeaderBlockError } from '../headers/header-block-assembler.js';
import { HeaderBlockReader } from '../headers/header-block-reader.js';
import { HpackError } from '../hpack/decoder.js';
import { DEFAULT_LIMITS } from '../limits/limits.js';
import type { MessageOptions } from '../messages/message.js';
import { StatusCode } from '../status.js';
import { SilenceTimer } from '../timing/silence-timer.js';
import { CANCELLED, type ClientCall } from './call.js';
import { ClientCallTable } from './client-call-table.js';
import { Keepalive, type KeepaliveOptions } from './keepalive.js';
import type { RequestEncoderOptions } from './request-encoder.js';
import { type ResponseHead, readResponseHead } from './response-head.js';

export interface ClientConnectionOptions extends RequestEncoderOptions {
  readonly messages: MessageOptions;
  readonly streamWindowBytes: number;
  readonly privateSetting?: number | undefined;
  /** Stream ids that one connection may use. */
  readonly maxCalls: number;
  readonly keepalive: KeepaliveOptions;
  /** Silence after which a frame is sent whose answer is not awaited. Default: none is sent. */
  readonly maxSilenceMs?: number | undefined;
  readonly pool: BlockPool;
  readonly nowMs: number;
  /** There is output, or the connection has ended. Must not call back into the connection. */
  wake(): void;
  /** `hasRoom` or `goAwayReceived` may have changed. */
  onAvailabilityChange(): void;
}

/** Released immediately: the windows of the calls bound what is buffered. */
const CONNECTION_WINDOW_BYTES = 16 * 1024 * 1024;
/** Replies to PING, SETTINGS and DATA that the server has not read. */
const MAX_UNREAD_REPLIES = 10_000;
const KEEPALIVE_PING: Uint8Array = Uint8Array.of(0x6b, 0x61, 0x2d, 0x70, 0x69, 0x6e, 0x67, 0x00);
const NO_PAYLOAD: Uint8Array = new Uint8Array(0);
const MAX_DEBUG_BYTES = 1024;

/**
 * One HTTP/2 connection of a gRPC client, without socket and clock.
 *
 *     connecting ──SETTINGS──▶ open ──GOAWAY──▶ draining ──last call ended──▶ ended: write `output`, then
 *         └──────────────────── error, or the socket is closed ─────────────▶        close the socket
 *
 * Invariant: after the end nothing is read, and no call is open.
 */
export class ClientConnection implements FrameSink {
  readonly #options: ClientConnectionOptions;
  readonly #reader: FrameReader;
  readonly #headerBlocks = new HeaderBlockAssembler(DEFAULT_LIMITS);
  readonly #headerReader = new HeaderBlockReader<ResponseHead>(readResponseHead, DEFAULT_LIMITS);
  readonly #writer: FrameWriter;
  readonly #calls: ClientCallTable;
  readonly #window = new ReceiveWindow(CONNECTION_WINDOW_BYTES);
  readonly #keepalive: Keepalive;
  readonly #silence: SilenceTimer;
  #settingsReceived = false;
  /** Debug text of GOAWAY. */
  #goAwayReason: string | undefined;
  #endedReason: string | undefined;
  #endedCause: unknown;
  #unreadReplies = 0;

  constructor(options: ClientConnectionOptions) {
    this.#options = options;
    this.#reader = new FrameReader(this, { maxFrameBytes: DEFAULT_MAX_FRAME_BYTES, preface: false });
    this.#keepalive = new Keepalive(options.keepalive, options.nowMs);
    this.#silence = new SilenceTimer(options.maxSilenceMs, options.nowMs);
    this.#writer = new FrameWriter(options.pool, () => options.wake());
    this.#calls = new ClientCallTable({ ...options, writer: this.#writer, onCallClosed: () => this.#onCallClosed() });
    this.#writer.output.appendUncopied(PREFACE);
    this.#writer.settings([
      ...(options.privateSetting === undefined ? [] : [[options.privateSetting, 1] as const]),
      [Setting.EnablePush, 0],
      [Setting.InitialWindowSize, options.streamWindowBytes],
      [Setting.MaxHeaderListSize, DEFAULT_LIMITS.maxHeaderListBytes],
    ]);
    this.#writer.numberFrame(FrameType.WindowUpdate, 0, CONNECTION_WINDOW_BYTES - DEFAULT_WINDOW_BYTES);
  }

  get output(): Output {
    return this.#writer.output;
  }

  /** Whether the server's first SETTINGS frame has arrived. */
  get settingsReceived(): boolean {
    return this.#settingsReceived;
  }

  /** Whether the server has answered the handshake, and the last probe. */
  get isConfirmed(): boolean {
    return this.#settingsReceived && !this.#keepalive.isProbing;
  }

  /** `undefined` until the connection has ended. */
  get endedReason(): string | undefined {
    return this.#endedReason;
  }

  /** The error that ended the connection, if any. */
  get endedCause(): unknown {
    return this.#endedCause;
  }

  /** Whether the connection accepts no further calls. */
  get goAwayReceived(): boolean {
    return this.#goAwayReason !== undefined || this.#endedReason !== undefined || this.#calls.exhausted;
  }

  /** Whether a call can be started now. */
  get hasRoom(): boolean {
    return this.isConfirmed && this.#calls.hasRoom && !this.goAwayReceived;
  }

  /** Number of open calls. */
  get calls(): number {
    return this.#calls.size;
  }

  /** Whether the server has closed the connection because of too many pings. */
  get pingedTooOften(): boolean {
    return this.#goAwayReason === 'too_many_pings';
  }

  /** Whether the socket has not accepted the output, so that calls and messages wait. */
  get congested(): boolean {
    return this.#calls.data.congested;
  }

  set congested(congested: boolean) {
    if (!congested) this.#unreadReplies = 0;
    const freed = this.#calls.data.congested && !congested;
    this.#calls.data.congested = congested;
    if (freed) this.#options.onAvailabilityChange();
  }

  /** The caller is about to take the output; `wake` is called for more. */
  outputTaken(): void {
    this.#writer.outputTaken();
    this.#calls.outputTaken();
  }

  /** After a long silence, takes no calls until the server has acknowledged an empty SETTINGS frame. */
  probeIfSilent(nowMs: number): void {
    if (this.#settingsReceived && !this.goAwayReceived && this.#keepalive.needsProbe(nowMs)) this.#writer.settings([]);
  }

  /** Requires `hasRoom`. */
  start(call: ClientCall, nowMs: number): void {
    this.#calls.start(call, nowMs);
  }

  /** @param chunk  bytes from the socket; must not be changed afterwards */
  receive(chunk: Buffer, nowMs: number): void {
    this.#keepalive.seen(nowMs);
    this.#silence.seen(nowMs);
    this.#reader.read(chunk);
    this.#calls.deliver();
  }

  /** Sends pings and checks their timeout. To be called periodically. */
  tick(nowMs: number): void {
    if (this.#endedReason !== undefined || !this.#settingsReceived) return;
    const due = this.#keepalive.due(nowMs, this.#calls.size);
    if (due === 'ping') this.#writer.frame(FrameType.Ping, 0, 0, KEEPALIVE_PING);
    else if (due === 'give up') this.#fail(ErrorCode.NoError, 'the server does not answer pings');
    // Empty SETTINGS instead of a PING: servers limit the pings of clients, to an interval that they do not announce.
    else if (this.#silence.due(nowMs) && !this.congested) this.#writer.settings([]);
  }

  /** Cancels all calls and sends GOAWAY. */
  close(): void {
    if (this.#endedReason !== undefined) return;
    this.#writer.goAway(0, ErrorCode.NoError, '');
    this.#endedReason = 'closed';
    this.#reader.stop();
    this.#calls.endAll(CANCELLED, false);
    this.#options.wake();
  }

  socketClosed(reason: string, cause?: unknown): void {
    if (this.#endedReason !== undefined) return;
    this.#endedCause = cause;
    this.#finish(reason, true);
  }

  // Called by the frame reader.

  frame(type: number, flags: number, streamId: number, bytes: Buffer, start: number, end: number): boolean {
    const { incompleteStreamId } = this.#headerBlocks;
    let fault = checkFrameHeader(type, flags, streamId, end - start);
    if (!this.#settingsReceived && (type !== FrameType.Settings || (flags & Flag.Ack) !== 0)) {
      fault = { code: ErrorCode.ProtocolError, message: 'its first frame is not SETTINGS' };
    } else if (incompleteStreamId !== 0 && (type !== FrameType.Continuation || streamId !== incompleteStreamId)) {
      fault = { code: ErrorCode.ProtocolError, message: 'a frame inside a header block' };
    }
    if (fault !== undefined) {
      this.#fail(fault.code, fault.message);
      return false;
    }
    switch (type) {
      case FrameType.Data:
        this.#onData(flags, streamId, bytes, start, end);
        break;
      case FrameType.Headers:
        this.#onHeaderBlock(this.#headerBlocks.headers(flags, streamId, bytes, start, end));
        break;
      case FrameType.RstStream:
        this.#onRstStream(streamId, readUint32(bytes, start));
        break;
      case FrameType.Settings:
        if ((flags & Flag.Ack) === 0) this.#onSettings(bytes, start, end);
        else if (this.#keepalive.isProbing) this.#onProbeAnswered();
        break;
      case FrameType.PushPromise:
        this.#fail(ErrorCode.ProtocolError, 'PUSH_PROMISE, which is disabled');
        break;
      case FrameType.Ping:
        if ((flags & Flag.Ack) === 0 && this.#countReply()) {
          this.#writer.frame(FrameType.Ping, Flag.Ack, 0, bytes.subarray(start, end));
        }
        break;
      case FrameType.GoAway:
        this.#onGoAway(bytes, start, end);
        break;
      case FrameType.WindowUpdate:
        this.#onWindowUpdate(streamId, readUint32(bytes, start) & 0x7fff_ffff);
        break;
      case FrameType.Continuation:
        this.#onHeaderBlock(this.#headerBlocks.continuation(flags, bytes, start, end));
        break;
      // Clients ignore PRIORITY and unknown types.
    }
    return this.#endedReason === undefined;
  }

  frameTooLong(length: number, type: number): void {
    // The text `HTTP`, parsed as a frame header.
    const http1 = !this.#settingsReceived && length === 0x48_54_54 && type === 0x50;
    this.#fail(ErrorCode.FrameSizeError, http1 ? 'it speaks HTTP/1' : 'a frame is too long');
  }

  badPreface(): void {
    // Only clients send a preface.
  }

  #onData(flags: number, id: number, bytes: Buffer, start: number, end: number): void {
    if (this.#calls.isIdle(id)) return this.#fail(ErrorCode.ProtocolError, 'DATA on an idle stream');
    const flowBytes = end - start;
    if (!this.#window.take(flowBytes)) return this.#fail(ErrorCode.FlowControlError, 'more DATA than allowed');
    const increment = this.#window.release(flowBytes);
    if (increment > 0 && this.#countReply()) this.#writer.numberFrame(FrameType.WindowUpdate, 0, increment);
    let from = start;
    let to = end;
    if ((flags & Flag.Padded) !== 0) {
      to = endOfUnpadded(bytes, start, end);
      from = start + 1;
      if (to < from) return this.#fail(ErrorCode.ProtocolError, 'more padding than there is payload');
    }
    const call = this.#calls.get(id);
    // Frames that were sent before the server received a reset.
    if (call === undefined) return;
    this.#calls.dataReceived(call, bytes, from, to, flowBytes, (flags & Flag.EndStream) !== 0);
  }

  /** @param block  `undefined` if CONTINUATION frames are missing */
  #onHeaderBlock(block: HeaderBlock | HeaderBlockError | undefined): void {
    if (block === undefined) return;
    if ('limit' in block) return this.#fail(ErrorCode.EnhanceYourCalm, 'a header block is too long');
    if ('message' in block) return this.#fail(block.code, block.message);
    const { streamId, endStream, bytes, start, end } = block;
    if (this.#calls.isIdle(streamId)) return this.#fail(ErrorCode.ProtocolError, 'HEADERS on an idle stream');
    try {
      // Decoded even if it is ignored, because later blocks depend on the HPACK table.
      const head = this.#headerReader.read(bytes, start, end);
      const call = this.#calls.get(streamId);
      if (call === undefined) return;
      if (typeof head === 'object') return this.#calls.headers(call, head, endStream);
      this.#calls.fail(call, { code: StatusCode.Internal, details: `the response headers are ${head}` });
    } catch (error) {
      if (!(error instanceof HpackError)) throw error;
      this.#fail(ErrorCode.CompressionError, error.message);
    }
  }

  #onRstStream(id: number, code: number): void {
    if (this.#calls.isIdle(id)) return this.#fail(ErrorCode.ProtocolError, 'RST_STREAM on an idle stream');
    const call = this.#calls.get(id);
    if (call !== undefined) this.#calls.resetReceived(call, code);
  }

  #onSettings(bytes: Buffer, start: number, end: number): void {
    const { settings } = this.#calls;
    const before = settings.initialWindowBytes;
    const wrong = settings.apply(bytes, start, end);
    if (wrong !== undefined) return this.#fail(wrong, 'a setting has an invalid value');
    if (!this.#calls.applySettings(before)) return this.#fail(ErrorCode.FlowControlError, 'a window is too large');
    if (!this.#countReply()) return;
    this.#writer.frame(FrameType.Settings, Flag.Ack, 0, NO_PAYLOAD);
    this.#settingsReceived = true;
    this.#options.onAvailabilityChange();
  }

  #onProbeAnswered(): void {
    this.#keepalive.probeAnswered();
    this.#options.onAvailabilityChange();
  }

  #onGoAway(bytes: Buffer, start: number, end: number): void {
    const lastId = readUint32(bytes, start) & 0x7fff_ffff;
    const code = readUint32(bytes, start + 4);
    const debug = bytes.toString('utf8', start + 8, Math.min(end, start + 8 + MAX_DEBUG_BYTES));
    this.#goAwayReason = debug || `HTTP/2 error ${code}`;
    const details = `the server is closing the connection: ${this.#goAwayReason}`;
    this.#calls.failAfter(lastId, { code: StatusCode.Unavailable, details });
    this.#options.onAvailabilityChange();
    if (this.#calls.size === 0 && this.#endedReason === undefined) this.#finish(details, false);
  }

  #onWindowUpdate(id: number, increment: number): void {
    if (id === 0) {
      if (increment === 0) return this.#fail(ErrorCode.ProtocolError, 'WINDOW_UPDATE of 0');
      if (!this.#calls.data.growWindow(increment)) this.#fail(ErrorCode.FlowControlError, 'the window is too large');
      return;
    }
    if (this.#calls.isIdle(id)) return this.#fail(ErrorCode.ProtocolError, 'WINDOW_UPDATE on an idle stream');
    const call = this.#calls.get(id);
    if (call === undefined) return;
    if (increment === 0 || !call.window.grow(increment)) {
      this.#calls.fail(call, { code: StatusCode.Internal, details: 'the server sent an invalid WINDOW_UPDATE' });
    } else this.#calls.data.resume(call);
  }

  /**
   * Limits replies to a server that does not read them. @returns false if the limit was exceeded and the connection has
   * ended
   */
  #countReply(): boolean {
    if (++this.#unreadReplies <= MAX_UNREAD_REPLIES) return true;
    this.#fail(ErrorCode.EnhanceYourCalm, 'it does not read replies');
    return false;
  }

  #onCallClosed(): void {
    if (this.#endedReason !== undefined) return;
    if (this.goAwayReceived && this.#calls.size === 0) this.#finish(this.#goAwayReason ?? 'used up', false);
    else this.#options.onAvailabilityChange();
  }

  /** Ends the connection because the server violated the protocol. */
  #fail(code: ErrorCode, what: string): void {
    if (this.#endedReason !== undefined) return;
    this.#writer.goAway(0, code, what);
    if (!this.#settingsReceived) this.#endedCause = new GrpcError('GRPC_NO_SERVER', what);
    this.#finish(this.#settingsReceived ? `broken connection: ${what}` : `no gRPC server: ${what}`, false);
  }

  #finish(reason: string, socketClosed: boolean): void {
    this.#endedReason = reason;
    this.#reader.stop();
    this.#headerBlocks.clear();
    const details =
      this.#goAwayReason === undefined || socketClosed === false ? reason : `${reason} (${this.#goAwayReason})`;
    this.#calls.endAll({ code: StatusCode.Unavailable, details }, socketClosed);
    this.#options.onAvailabilityChange();
    this.#options.wake();
  }
}
