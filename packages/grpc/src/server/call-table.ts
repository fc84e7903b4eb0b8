import { ErrorCode, FrameType } from '../frames/frame.js';
import { StreamTable } from '../frames/stream-table.js';
import { Budget, type SuspiciousKind } from '../limits/guards.js';
import type { GrpcLimits } from '../limits/limits.js';
import type { MessageOptions } from '../messages/message.js';
import type { MessageSource, OutgoingMessage, RequestCounter } from '../method.js';
import type { PlainHttpHandler, PlainHttpResponse } from '../plain-http.js';
import { checkStatus, type Status, StatusCode } from '../status.js';
import { DuplexStream } from './duplex-stream.js';
import { LingeringStreams } from './lingering-streams.js';
import { PlainHttpStream } from './plain-http-stream.js';
import { RecentStreams } from './recent-streams.js';
import { metadataOf, type RequestHead } from './request-headers.js';
import { ResponseSender } from './response-sender.js';
import type { ServerContext } from './server-context.js';
import type { CallConnection, Deferrable, ServerStream, Startable } from './server-stream.js';
import { UnaryStream } from './unary-stream.js';

/** The connection that owns a call table. */
export interface CallTableHost {
  readonly shared: ServerContext;
  readonly peer: string;
  readonly identity: string | undefined;
  readonly counter: RequestCounter;
  readonly httpHandler: PlainHttpHandler | undefined;
  /** There is output. */
  wake(): void;
  /** There is output that can wait a few milliseconds for other output. */
  wakeLater(): void;
  flushNow(): boolean;
  /** Headers or data were written. */
  onDataSent(): void;
  /** The last open call has ended. */
  onEmpty(): void;
  /** @returns whether the limit was exceeded and the connection closed */
  countSuspicious(kind: SuspiciousKind, limit: keyof GrpcLimits): boolean;
  closeForLimit(limit: keyof GrpcLimits, code: ErrorCode): void;
  /** Ends the connection and all its calls. */
  close(reason: string): void;
}

const EXPIRED: Status = { code: StatusCode.DeadlineExceeded, details: 'context deadline exceeded' };
/** Shorter request headers do not count as received bytes. */
const UNCOUNTED_HEADER_BYTES = 2048;
/** An unanswered call that is reset sooner counts as a possible rapid-reset attack (CVE-2023-44487). */
const RAPID_RESET_MS = 100;
/** What can be under way when the server ends a call: its message, the end of its request, and its cancellation. */
const LATE_FRAMES_PER_CALL = 3;

/**
 * The open calls of one server connection.
 *
 * Invariants: every call that is not closed is in `#open`; `lastId` is the highest id that was opened or rejected.
 */
export class CallTable implements CallConnection {
  readonly peer: string;
  readonly identity: string | undefined;
  readonly counter: RequestCounter;
  readonly messages: MessageOptions;
  readonly streamWindowBytes: number;
  readonly shared: ServerContext;
  readonly sender: ResponseSender;
  readonly lingering: LingeringStreams;
  lastId = 0;
  /** The final GOAWAY was sent: later calls are ignored without an error. */
  goAwaySent = false;
  /** Whether the client has made urgent calls, and others. */
  hasMadeUrgentCalls = false;
  hasMadeOtherCalls = false;
  readonly #host: CallTableHost;
  readonly #limits: GrpcLimits;
  readonly #received: Budget;
  readonly #unaryCalls: Budget;
  readonly #open = new StreamTable<ServerStream>();
  readonly #recent = new RecentStreams();
  /** Complete calls that wait for their handler because too much output is queued. */
  readonly #deferred: Deferrable[] = [];
  /** Unary calls whose message is complete, but whose client has not ended the request. */
  readonly #unended: Startable[] = [];
  #expectedLateFrames = 0;
  #resuming = false;
  #headerBlockBytes = 0;

  constructor(host: CallTableHost) {
    const { shared } = host;
    this.peer = host.peer;
    this.identity = host.identity;
    this.counter = host.counter;
    this.messages = shared.messages;
    this.streamWindowBytes = shared.limits.streamWindowBytes;
    this.#host = host;
    this.shared = shared;
    this.#limits = shared.limits;
    this.#received = new Budget(shared.limits.maxReceivedBytes, shared.received);
    this.#unaryCalls = new Budget(Number.POSITIVE_INFINITY, shared.unaryCalls);
    this.lingering = new LingeringStreams(shared.limits.maxConcurrentStreams, (id) => this.#stopRequest(id));
    this.sender = new ResponseSender({
      limits: shared.limits,
      pool: shared.pool,
      queued: new Budget(shared.limits.maxQueuedBytes, shared.queued),
      reading: shared.reading,
      wake: () => host.wake(),
      wakeLater: () => host.wakeLater(),
      flushNow: () => host.flushNow(),
      onCallSent: (call) => this.#onCallSent(call),
      onDataSent: () => host.onDataSent(),
    });
  }

  get size(): number {
    return this.#open.size;
  }

  get receivedBytes(): number {
    return this.#received.used;
  }

  get(id: number): ServerStream | undefined {
    return this.#open.get(id);
  }

  /** Whether no call can have had this id yet. */
  isIdle(id: number): boolean {
    return id === 0 || id % 2 === 0 || (id > this.lastId && !this.goAwaySent);
  }

  /** @returns `undefined` if the call is too old, or never existed */
  endingOf(id: number): 'ended' | 'reset' | undefined {
    return this.#recent.endingOf(id);
  }

  /** Counts the bytes of an incomplete header block. */
  setHeaderBlockBytes(bytes: number): void {
    if (bytes === this.#headerBlockBytes) return;
    this.#received.reserve(bytes - this.#headerBlockBytes);
    this.#headerBlockBytes = bytes;
  }

  // Frames of the client.

  /** @param knowsSettings  whether the client already knows the limit of open calls and the size of their windows */
  open(id: number, head: RequestHead, endStream: boolean, nowMs: number, knowsSettings: boolean): void {
    if (this.#open.size >= this.#limits.maxConcurrentStreams) {
      this.shared.observer.refusedStream?.(this.peer);
      this.sender.writer.numberFrame(FrameType.RstStream, id, ErrorCode.RefusedStream);
      this.#recent.add(id, true);
      if (knowsSettings) this.#host.countSuspicious('resets', 'maxResets');
      return;
    }
    const { method } = head;
    if (method?.isUrgent === true) this.hasMadeUrgentCalls = true;
    else this.hasMadeOtherCalls = true;
    const windowBytes = this.sender.settings.initialWindowBytes;
    if (this.#host.httpHandler !== undefined && !head.isGrpc) {
      const request = new PlainHttpStream(this, id, head, nowMs, windowBytes, this.#host.httpHandler);
      request.knowsSettings = knowsSettings;
      this.#open.add(request);
      request.receiveFrame(endStream);
      if (head.listBytes > UNCOUNTED_HEADER_BYTES && !request.reserveHeaders()) return;
      if (endStream) this.#endRemote(request);
      else if (metadataOf(head, 'expect')?.toLowerCase() === '100-continue') this.sender.sendContinue(request);
      return;
    }
    if (method === undefined) {
      const call = new DuplexStream(this, id, head, nowMs, windowBytes);
      call.receiveFrame(endStream);
      const status = head.rejection ?? this.shared.unknownPath(head.path);
      return this.sender.reject(call, status, head.rejection?.httpStatus ?? 200);
    }
    const call =
      method.kind === 'unary'
        ? new UnaryStream(this, id, head, method, nowMs, windowBytes)
        : new DuplexStream(this, id, head, nowMs, windowBytes);
    if (call instanceof UnaryStream) {
      const { unaryCalls, overloaded } = this.shared;
      if (this.#unaryCalls.used >= this.#limits.maxUnaryCallsOfAll - unaryCalls.used) {
        call.receiveFrame(endStream);
        return this.sender.reject(call, overloaded, 200);
      }
      this.#unaryCalls.reserve(1);
      call.isCounted = true;
    }
    call.knowsSettings = knowsSettings;
    this.#open.add(call);
    if (call.deadlineMs !== Number.POSITIVE_INFINITY) this.shared.deadlines.add(call, nowMs);
    call.receiveFrame(endStream);
    if (head.listBytes > UNCOUNTED_HEADER_BYTES && !call.reserveHeaders()) return;
    if (method.kind !== 'unary') {
      try {
        call.handleRejection(method.open((call as DuplexStream).call));
      } catch (error) {
        this.handlerFailed(call, error);
      }
    }
    if (endStream) this.#endRemote(call);
  }

  /**
   * @param start  DATA payload without padding
   * @param flowBytes  length for flow control, with padding
   */
  data(
    call: ServerStream,
    bytes: Buffer,
    start: number,
    end: number,
    flowBytes: number,
    endStream: boolean,
    nowMs: number,
  ): void {
    if (call.endStreamReceived) return this.resetForError(call.id, ErrorCode.StreamClosed, call);
    if (!call.takeWindow(flowBytes, endStream)) return this.resetForError(call.id, ErrorCode.FlowControlError, call);
    call.payloadBytes += end - start;
    call.receiveFrame(endStream);
    const contentLength = call.head.contentLength;
    if (
      contentLength !== undefined &&
      (endStream ? call.payloadBytes !== contentLength : call.payloadBytes > contentLength)
    ) {
      return this.resetForError(call.id, ErrorCode.ProtocolError, call);
    }
    call.data(bytes, start, end, nowMs);
    if (endStream) this.#endRemote(call);
  }

  /** Only the end of the request matters; the fields are ignored. */
  trailers(call: ServerStream, endStream: boolean): void {
    if (call.endStreamReceived) return this.resetForError(call.id, ErrorCode.StreamClosed, call);
    if (!endStream) return this.resetForError(call.id, ErrorCode.ProtocolError, call);
    call.receiveFrame(true);
    const contentLength = call.head.contentLength;
    if (contentLength !== undefined && call.payloadBytes !== contentLength) {
      return this.resetForError(call.id, ErrorCode.ProtocolError, call);
    }
    this.#endRemote(call);
  }

  reset(call: ServerStream, nowMs: number): void {
    // A client reaches its deadline a little before the server does. Calls that expire here are not counted either.
    const patienceMs = Math.min(RAPID_RESET_MS, (call.deadlineMs - call.openedMs) / 2);
    const rapid = !call.headersSent && nowMs - call.openedMs < patienceMs;
    call.cancel();
    this.#close(call, false);
    this.resumeDeferred();
    if (rapid) this.#host.countSuspicious('resets', 'maxResets');
  }

  /** Counts a frame without an open call as suspicious, unless the calls that the server has ended can explain it. */
  lateFrame(): void {
    if (this.#expectedLateFrames > 0) this.#expectedLateFrames--;
    else this.#host.countSuspicious('idleFrames', 'maxIdleFrames');
  }

  /** Resets a stream, open or not, because the client violated the protocol. */
  resetForError(id: number, code: ErrorCode, call: ServerStream | undefined): void {
    this.sender.writer.numberFrame(FrameType.RstStream, id, code);
    if (call === undefined) this.#recent.add(id, true);
    else {
      call.cancel();
      this.#close(call, true);
      this.resumeDeferred();
    }
    this.#host.countSuspicious('resets', 'maxResets');
  }

  /** The client has changed its initial window. */
  growWindows(bytes: number): void {
    for (const call of this.#open.all()) call.window.grow(bytes);
    this.sender.data.resumeAll();
    this.resumeDeferred();
  }

  /** All bytes that have arrived were processed. */
  endOfInput(): void {
    if (this.#unended.length > 0) for (const call of this.#unended.splice(0)) call.start();
  }

  /** Reading is paused because the client does not read its responses, so a late message is not its fault. */
  restartMessageTimeouts(nowMs: number): void {
    for (const call of this.#open.all()) call.messageSinceMs = Math.max(call.messageSinceMs, nowMs);
  }

  /** Aborts calls whose request message takes longer than `messageMs`. */
  expireMessages(nowMs: number): void {
    for (const call of this.#open.all()) {
      if (call.awaitsAdmission) call.messageSinceMs = nowMs;
      if (nowMs - call.messageSinceMs < this.#limits.messageMs) continue;
      this.abort(call, { code: StatusCode.Cancelled, details: 'grpc: the request message took too long to arrive' });
    }
  }

  /** Runs deferred calls while the output queue is short enough. */
  resumeDeferred(): void {
    if (this.#resuming || this.#deferred.length === 0) return;
    this.#resuming = true;
    while (this.#deferred.length > 0 && this.sender.data.queued.used <= this.#limits.busyQueuedBytes) {
      this.#deferred.shift()!.handle();
    }
    this.#resuming = false;
  }

  cancelAll(): void {
    for (const call of this.#open.all()) {
      call.cancel();
      this.#close(call, true);
    }
  }

  // Requests of the calls.

  respond(call: ServerStream, parts: readonly Uint8Array[]): void {
    if (this.#checkQueueLimit()) this.sender.respond(call, parts);
  }

  respondWith(call: ServerStream, message: OutgoingMessage): void {
    if (this.#checkQueueLimit()) this.sender.respondWith(call, message);
  }

  sendParts(call: ServerStream, parts: readonly Uint8Array[]): void {
    if (this.#checkQueueLimit()) this.sender.sendParts(call, parts);
  }

  sendMessage(call: ServerStream, message: OutgoingMessage): void {
    if (this.#checkQueueLimit()) this.sender.sendMessage(call, message);
  }

  sendFramed(call: ServerStream, messages: Uint8Array | OutgoingMessage): void {
    if (this.#checkQueueLimit()) this.sender.data.queueFramed(call, messages);
  }

  sendFrom(call: ServerStream, source: MessageSource): Promise<boolean> {
    return this.sender.sources.send(call, source);
  }

  respondHttp(call: ServerStream, response: PlainHttpResponse): void {
    if (this.#checkQueueLimit()) this.sender.respondHttp(call, response);
  }

  sendBody(call: ServerStream, chunk: Uint8Array): void {
    if (this.#checkQueueLimit()) this.sender.sendBody(call, chunk);
  }

  finish(call: ServerStream, status: Status): void {
    checkStatus(status);
    // gRPC for Go turns any status after a part of a message into Internal. A lost connection is Unavailable there too.
    if (call.isMidMessage && call instanceof UnaryStream && status.code === StatusCode.Unavailable) {
      return this.#host.close(status.details);
    }
    this.sender.finish(call, status);
  }

  abort(call: ServerStream, status: Status): void {
    // A finished response is sent completely, whatever happens afterwards.
    if (call.closed || call.status !== undefined) return;
    call.cancel();
    this.sender.finish(call, status);
    if (!call.closed) call.detach();
    this.resumeDeferred();
  }

  expire(call: ServerStream): void {
    if (call.closed || call.status !== undefined) return;
    if (call.queuedBytes === 0 && !call.isMidMessage) return this.abort(call, EXPIRED);
    this.sender.writer.numberFrame(FrameType.RstStream, call.id, ErrorCode.Cancel);
    call.cancel();
    this.#close(call, true);
    this.resumeDeferred();
  }

  isQueueFull(queuedBytes: number): boolean {
    if (queuedBytes === 0) return false;
    const { queued } = this.sender.data;
    return queuedBytes > this.#limits.streamHighWaterBytes || queued.isAbove(1 / 2) || queued.isCrowded;
  }

  sendWindowUpdate(call: ServerStream, bytes: number): void {
    this.sender.writer.numberFrame(FrameType.WindowUpdate, call.id, bytes);
  }

  reserveReceived(bytes: number): boolean {
    const room = !this.#received.exhausted;
    this.#received.reserve(bytes);
    return room;
  }

  releaseReceived(bytes: number): void {
    if (bytes > 0) this.#received.release(bytes);
  }

  startAfterInput(call: Startable): void {
    this.#unended.push(call);
  }

  defer(call: Deferrable): boolean {
    if (this.#deferred.length === 0 && this.sender.data.queued.used <= this.#limits.busyQueuedBytes) return false;
    this.#deferred.push(call);
    return true;
  }

  handlerFailed(call: ServerStream, error: unknown): void {
    this.shared.onHandlerError(call.path, error);
    if (call.canRespond) this.abort(call, { code: StatusCode.Internal, details: 'internal error' });
  }

  #endRemote(call: ServerStream): void {
    if (!call.closed) call.endRemote();
  }

  #onCallSent(call: ServerStream): void {
    this.#expectedLateFrames = Math.min(this.#expectedLateFrames + LATE_FRAMES_PER_CALL, this.#limits.maxIdleFrames);
    if (!call.endStreamReceived) {
      // After other errors, the client may be in the middle of a long request that nobody needs.
      const mayEndSoon = call instanceof UnaryStream ? call.hasMessage : call.status?.code === StatusCode.Ok;
      if (mayEndSoon && !call.isPlainHttp) this.lingering.add(call.id);
      else this.#stopRequest(call.id);
    }
    this.#close(call, !call.endStreamReceived);
  }

  /** Tells the client that the response is complete, and that it should not send more. */
  #stopRequest(id: number): void {
    this.sender.writer.numberFrame(FrameType.RstStream, id, ErrorCode.NoError);
  }

  #close(call: ServerStream, resetByUs: boolean): void {
    if (call.closed) return;
    this.#open.delete(call.id);
    if (call instanceof UnaryStream && call.isCounted) this.#unaryCalls.release(1);
    this.shared.deadlines.remove(call);
    this.sender.data.discard(call);
    this.#recent.add(call.id, resetByUs);
    call.close();
    if (this.#open.size === 0) this.#host.onEmpty();
  }

  #checkQueueLimit(): boolean {
    if (!this.sender.data.queued.exhausted) return true;
    this.#host.closeForLimit('maxQueuedBytes', ErrorCode.EnhanceYourCalm);
    return false;
  }
}
