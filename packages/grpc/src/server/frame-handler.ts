import { readUint32 } from '@kontiki/std';
import { ReceiveWindow } from '../frames/flow-control.js';
import { ErrorCode, Flag, FrameType } from '../frames/frame.js';
import type { FrameSink } from '../frames/frame-reader.js';
import { checkFrameHeader, endOfUnpadded } from '../frames/frame-rules.js';
import { type HeaderBlock, HeaderBlockAssembler, type HeaderBlockError } from '../headers/header-block-assembler.js';
import { HeaderBlockReader } from '../headers/header-block-reader.js';
import { HpackError } from '../hpack/decoder.js';
import type { PingPolicy, SuspiciousKind } from '../limits/guards.js';
import type { GrpcLimits } from '../limits/limits.js';
import type { CallInfo, Method } from '../method.js';
import type { CallTable } from './call-table.js';
import type { ConnectionTimeouts } from './connection-timeouts.js';
import { RequestHeadParser } from './request-head-parser.js';
import { metadataOf, type RequestHead } from './request-headers.js';
import type { ResponseSender } from './response-sender.js';

/**
 * The window of a connection while its responses wait, and for a while afterwards. The client's WINDOW_UPDATE frames queue behind its
 * requests. With megabytes of those under way, a stream such as a watch would get less than the requests cause, and fall behind for ever.
 */
const NARROW_BYTES = 128 * 1024;
const NARROW_MS = 1000;

/** The connection whose frames are handled. */
export interface FrameHandlerHost {
  readonly calls: CallTable;
  readonly timeouts: ConnectionTimeouts;
  readonly pings: PingPolicy;
  /** Closes the connection with GOAWAY. */
  fail(code: ErrorCode, message: string): void;
  closeForLimit(limit: keyof GrpcLimits, code: ErrorCode): void;
  /** @returns whether the limit was exceeded and the connection closed */
  countSuspicious(kind: SuspiciousKind, limit: keyof GrpcLimits): boolean;
  /** The client has acknowledged a PING of ours. */
  pingAcknowledged(payload: Uint8Array): void;
  tooManyPings(): void;
}

const NO_PAYLOAD: Uint8Array = new Uint8Array(0);

/**
 * Handles the frames that a client sends: checks them, and passes them to their calls.
 *
 * A violation of HTTP/2 closes the connection only if it also does with gRPC for Go, because clients of etcd rely on its
 * tolerance. Frames that are ignored still count for flow control and against floods.
 */
export class FrameHandler implements FrameSink {
  /** Time at which the current bytes were received. */
  nowMs: number;
  readonly #host: FrameHandlerHost;
  readonly #calls: CallTable;
  readonly #sender: ResponseSender;
  readonly #timeouts: ConnectionTimeouts;
  readonly #window: ReceiveWindow;
  readonly #headerBlocks: HeaderBlockAssembler;
  readonly #headerReader: HeaderBlockReader<RequestHead>;
  #narrowUntilMs = Number.NEGATIVE_INFINITY;
  #stopped = false;

  constructor(host: FrameHandlerHost, limits: GrpcLimits, methods: ReadonlyMap<string, Method>, nowMs: number) {
    this.nowMs = nowMs;
    this.#host = host;
    this.#calls = host.calls;
    this.#sender = host.calls.sender;
    this.#timeouts = host.timeouts;
    this.#window = new ReceiveWindow(limits.connectionWindowBytes);
    this.#headerBlocks = new HeaderBlockAssembler(limits);
    const heads = new RequestHeadParser(methods);
    this.#headerReader = new HeaderBlockReader((fields) => heads.parse(fields), limits);
  }

  /** See `AcceptOptions.onFirstCall`. */
  onFirstCall(callback: (call: Pick<CallInfo, 'client' | 'metadata'>) => void): void {
    this.#headerReader.onNext((head) => callback({ client: this.#calls, metadata: (name) => metadataOf(head, name) }));
  }

  /** Whether a header block has begun whose last CONTINUATION frame is missing. */
  get midHeaderBlock(): boolean {
    return this.#headerBlocks.incompleteStreamId !== 0;
  }

  /** The connection has ended: no further frame is handled. */
  stop(): void {
    this.#stopped = true;
    this.#headerBlocks.clear();
  }

  frame(type: number, flags: number, streamId: number, bytes: Buffer, start: number, end: number): boolean {
    const { incompleteStreamId } = this.#headerBlocks;
    if (incompleteStreamId !== 0 && (type !== FrameType.Continuation || streamId !== incompleteStreamId)) {
      this.#host.fail(ErrorCode.ProtocolError, 'a frame inside a header block');
      return false;
    }
    if (!this.#timeouts.settingsReceived && (type !== FrameType.Settings || (flags & Flag.Ack) !== 0)) {
      this.#host.fail(ErrorCode.ProtocolError, 'the first frame is not SETTINGS');
      return false;
    }
    const violation = checkFrameHeader(type, flags, streamId, end - start);
    if (violation !== undefined) {
      this.#host.fail(violation.code, violation.message);
      return false;
    }
    switch (type) {
      case FrameType.Data:
        this.#onData(flags, streamId, bytes, start, end);
        break;
      case FrameType.Headers:
        this.#onHeaderBlock(this.#headerBlocks.headers(flags, streamId, bytes, start, end));
        break;
      case FrameType.Priority:
        this.#onPriority(streamId, end - start);
        break;
      case FrameType.RstStream:
        this.#onRstStream(streamId);
        break;
      case FrameType.Settings:
        this.#onSettings(flags, bytes, start, end);
        break;
      case FrameType.Ping:
        this.#onPing(flags, bytes, start, end);
        break;
      case FrameType.GoAway:
        // Concerns only streams that the server opens, and it opens none.
        break;
      case FrameType.WindowUpdate:
        this.#onWindowUpdate(streamId, readUint32(bytes, start) & 0x7fff_ffff);
        break;
      case FrameType.Continuation:
        this.#onHeaderBlock(this.#headerBlocks.continuation(flags, bytes, start, end));
        break;
      default:
        this.#host.countSuspicious('idleFrames', 'maxIdleFrames');
    }
    if (!this.midHeaderBlock) this.#timeouts.frameCompleted();
    return !this.#stopped;
  }

  frameTooLong(): void {
    this.#host.fail(ErrorCode.FrameSizeError, 'a frame is too long');
  }

  badPreface(): void {
    this.#host.fail(ErrorCode.ProtocolError, 'not the preface of HTTP/2');
  }

  #onData(flags: number, id: number, bytes: Buffer, start: number, end: number): void {
    if (id === 0) return this.#host.fail(ErrorCode.ProtocolError, 'DATA on stream 0');
    const flowBytes = end - start;
    if (!this.#window.take(flowBytes)) return this.#host.fail(ErrorCode.FlowControlError, 'more DATA than allowed');
    if (this.#sender.data.isBehind) this.#narrowUntilMs = this.nowMs + NARROW_MS;
    // Released immediately: the windows of the calls and the memory limits bound what is buffered.
    const increment = this.#window.release(flowBytes, this.nowMs < this.#narrowUntilMs ? NARROW_BYTES : undefined);
    if (increment > 0) this.#sender.writer.numberFrame(FrameType.WindowUpdate, 0, increment);

    const call = this.#calls.get(id);
    const endStream = (flags & Flag.EndStream) !== 0;
    if (call === undefined) return endStream ? this.#onLateEnd(id) : this.#calls.lateFrame();
    let from = start;
    let to = end;
    if ((flags & Flag.Padded) !== 0) {
      to = endOfUnpadded(bytes, start, end);
      from = start + 1;
      if (to < from) return this.#host.fail(ErrorCode.ProtocolError, 'more padding than there is payload');
    }
    if (from === to && !endStream && this.#host.countSuspicious('idleFrames', 'maxIdleFrames')) return;
    this.#calls.data(call, bytes, from, to, flowBytes, endStream, this.nowMs);
  }

  /** @param block  `undefined` if CONTINUATION frames are missing */
  #onHeaderBlock(block: HeaderBlock | HeaderBlockError | undefined): void {
    this.#calls.setHeaderBlockBytes(this.#headerBlocks.heldBytes);
    if (block === undefined) return;
    if ('limit' in block) return this.#host.closeForLimit(block.limit, ErrorCode.EnhanceYourCalm);
    if ('message' in block) {
      const { code, message, streamId: id } = block;
      return id === undefined
        ? this.#host.fail(code, message)
        : this.#calls.resetForError(id, code, this.#calls.get(id));
    }
    try {
      this.#onHeaders(block);
    } catch (error) {
      if (!(error instanceof HpackError)) throw error;
      this.#host.fail(ErrorCode.CompressionError, error.message);
    }
  }

  /** Request headers or trailers. Decoded even if they are ignored, because later blocks depend on the HPACK table. */
  #onHeaders({ streamId: id, endStream, bytes, start, end }: HeaderBlock): void {
    const calls = this.#calls;
    if (id <= calls.lastId || calls.goAwaySent) {
      this.#headerReader.skip(bytes, start, end);
      const call = calls.get(id);
      if (call !== undefined) calls.trailers(call, endStream);
      else if (id <= calls.lastId && !calls.lingering.remove(id)) this.#onHeadersAfterEnd(id);
      return;
    }
    const head = this.#headerReader.read(bytes, start, end);
    calls.lastId = id;
    calls.counter.requests++;
    if (head === 'malformed') calls.resetForError(id, ErrorCode.ProtocolError, undefined);
    else if (head === 'too large') calls.resetForError(id, ErrorCode.FrameSizeError, undefined);
    else calls.open(id, head, endStream, this.nowMs, this.#timeouts.acknowledged);
  }

  #onPriority(id: number, length: number): void {
    if (id === 0) return this.#host.fail(ErrorCode.ProtocolError, 'PRIORITY on stream 0');
    if (length !== 5) return this.#calls.resetForError(id, ErrorCode.FrameSizeError, this.#calls.get(id));
    this.#host.countSuspicious('idleFrames', 'maxIdleFrames');
  }

  #onRstStream(id: number): void {
    if (id === 0) return this.#host.fail(ErrorCode.ProtocolError, 'RST_STREAM on stream 0');
    const call = this.#calls.get(id);
    if (call !== undefined) this.#calls.reset(call, this.nowMs);
    else this.#onLateEnd(id);
  }

  #onLateEnd(id: number): void {
    if (!this.#calls.lingering.remove(id)) this.#calls.lateFrame();
  }

  #onSettings(flags: number, bytes: Buffer, start: number, end: number): void {
    if ((flags & Flag.Ack) !== 0) {
      this.#timeouts.acknowledged = true;
      return;
    }
    if (this.#host.countSuspicious('settings', 'maxSettings')) return;
    const { settings } = this.#sender;
    const windowBytesBefore = settings.initialWindowBytes;
    const error = settings.apply(bytes, start, end);
    if (error !== undefined) return this.#host.fail(error, 'a setting has an invalid value');
    this.#timeouts.settingsReceived = true;
    this.#sender.applySettings();
    this.#sender.writer.frame(FrameType.Settings, Flag.Ack, 0, NO_PAYLOAD);
    const increment = settings.initialWindowBytes - windowBytesBefore;
    if (increment !== 0) this.#calls.growWindows(increment);
  }

  #onPing(flags: number, bytes: Buffer, start: number, end: number): void {
    const payload = bytes.subarray(start, end);
    if ((flags & Flag.Ack) !== 0) return this.#host.pingAcknowledged(payload);
    this.#sender.writer.pingAck(payload);
    const verdict = this.#host.pings.ping(this.nowMs, this.#calls.size);
    // Clients may ping after each response, to measure the round-trip time.
    if (verdict !== 'forgiven' && this.#host.countSuspicious('pings', 'maxPings')) return;
    if (verdict === 'too many') this.#host.tooManyPings();
  }

  #onWindowUpdate(id: number, increment: number): void {
    if (id === 0) {
      if (increment === 0) return this.#host.fail(ErrorCode.ProtocolError, 'WINDOW_UPDATE of 0');
      this.#sender.data.growWindow(increment);
      return this.#calls.resumeDeferred();
    }
    if (this.#calls.isIdle(id)) return void this.#host.countSuspicious('idleFrames', 'maxIdleFrames');
    const call = this.#calls.get(id);
    if (call === undefined) return;
    if (increment === 0) return this.#calls.resetForError(id, ErrorCode.ProtocolError, call);
    call.window.grow(increment);
    this.#sender.data.resume(call);
    this.#calls.resumeDeferred();
  }

  #onHeadersAfterEnd(id: number): void {
    const ending = this.#calls.endingOf(id);
    if (ending === 'ended') {
      return this.#host.fail(ErrorCode.StreamClosed, 'HEADERS after the last frame of its stream');
    }
    // If the stream is too old to be remembered, HEADERS may be trailers sent before our reset arrived, or an id out of
    // order.
    if (ending === undefined) return this.#host.fail(ErrorCode.ProtocolError, 'stream ids must increase');
    this.#calls.lateFrame();
  }
}
