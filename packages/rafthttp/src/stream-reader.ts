import { hexId } from '@kontiki/cluster';
import type { EndpointUrl } from '@kontiki/daemon/flags';
import { type WarningReason, withReason } from '@kontiki/daemon/log';
import type { Message } from '@kontiki/raft';
import { backoffMs, messageOf, type Timer } from '@kontiki/std';
import type { PeerContext } from './context.js';
import { hostHeader, MissingTlsError, type UrlPicker } from './dial.js';
import { historyMismatchOf, isHistoryMismatch, isOurCluster, parseRejection, requestHeaders } from './headers.js';
import type { Traffic } from './metrics.js';
import { parseProfile } from './profile-headers.js';
import type { ResponseHead } from './response-parser.js';
import { requestStream, type StreamRequest } from './stream-request.js';
import { validateSender } from './validate-sender.js';
import { Watchdog } from './watchdog.js';
import type { FrameDecoder } from './wire/frames.js';

/** `msgapp` is the stream for appends, `message` that for all other messages except snapshots. */
export type StreamKind = 'message' | 'msgapp';

export interface StreamReaderOptions {
  readonly kind: StreamKind;
  readonly peer: bigint;
  readonly picker: UrlPicker;
  readonly traffic: Traffic;
  createDecoder(): FrameDecoder;
  /** Called when the stream is open. */
  onUp(headers: ResponseHead['headers']): void;
  /** Called if the peer closed an open stream and then refuses connections, so its process has probably ended. */
  onProcessExit?(): void;
  /** Called when the stream or an attempt to open it has ended. `silent` is true after a read timeout. */
  onDown(reason: string, silent: boolean): void;
}

interface ResponseBody {
  add(bytes: Uint8Array): void;
  end(): void;
}

const MIN_WAKE_INTERVAL_MS = 100;
/** Limit for the text of an error response. */
const MAX_ERROR_BYTES = 4096;
/** Interval between two equal warnings. */
const WARNING_INTERVAL_MS = 30_000;

/**
 * Requests one stream of a peer and reads its messages. Requests it again whenever it ends, until `stop`.
 *
 * ```
 * waiting → dialling → reading ─┐
 *    ↑          └───────────────┴→ lost ─┐
 *    └───────────────────────────────────┘
 * ```
 */
export class StreamReader {
  readonly #options: StreamReaderOptions;
  readonly #context: PeerContext;
  #stopped = false;
  #request: StreamRequest | undefined;
  #retryTimer: Timer | undefined;
  #dialledMs = Number.NEGATIVE_INFINITY;
  /** Failed attempts since the stream was last open. */
  #failures = 0;
  /** The stream was open, and the next attempt will show whether the process of the peer has ended. */
  #wasUp = false;
  #lastWarning = '';
  #warnedMs = 0;

  constructor(options: StreamReaderOptions, context: PeerContext) {
    this.#options = options;
    this.#context = context;
  }

  /**
   * Called when the peer has connected to this member, or has other URLs: tries to open the stream immediately, but not
   * more often than every {@link MIN_WAKE_INTERVAL_MS}. Without this limit, two members whose streams fail at once
   * would wake each other in a loop.
   */
  wake(): void {
    if (this.#stopped || this.#request !== undefined) return;
    this.#failures = 0;
    this.#dialAfter(Math.max(0, this.#dialledMs + MIN_WAKE_INTERVAL_MS - this.#context.clock.monotonic()));
  }

  stop(): void {
    this.#stopped = true;
    this.#retryTimer?.cancel();
    this.#retryTimer = undefined;
    const request = this.#request;
    this.#request = undefined;
    request?.destroy();
  }

  #dial(): void {
    const { kind, peer, picker } = this.#options;
    const { identity, ownPeerUrls, dialer, clock, limits } = this.#context;
    this.#dialledMs = clock.monotonic();
    const url = picker.pick();
    if (url === undefined) {
      this.#retry('the peer has no valid URL');
      return;
    }
    const dialling = clock.after(limits.dialMs, () =>
      this.#lost(request, url, 'the connection timed out', 'peer-dial-timeout'),
    );
    const watchdog = new Watchdog(clock, limits.readMs, () =>
      this.#lost(request, url, 'read timeout', 'peer-read-timeout'),
    );
    /** Handles the body of the response. */
    let body: ResponseBody | undefined;
    let request: StreamRequest;
    try {
      request = requestStream(
        (onRead) => dialer.connect(url, onRead),
        {
          path: `/raft/stream/${kind}/${hexId(identity.memberId)}`,
          host: hostHeader(url),
          headers: { ...requestHeaders(identity, ownPeerUrls()), 'X-Raft-To': hexId(peer) },
        },
        {
          onConnect: () => {
            dialling.cancel();
            if (this.#request === request) watchdog.start();
          },
          onResponse: (head) => {
            if (this.#request !== request) return;
            watchdog.feed();
            body = head.statusCode === 200 ? this.#read(request, head, url) : this.#readError(request, head, url);
          },
          onData: (bytes) => {
            watchdog.feed();
            if (this.#request === request) body?.add(bytes);
          },
          onEnd: () => {
            if (this.#request === request) body?.end();
          },
          onError: (error) => {
            const hasExited =
              this.#request === request && body === undefined && this.#wasUp && isPeerProcessGone(error);
            this.#lost(request, url, messageOf(error));
            if (!hasExited) return;
            this.#wasUp = false;
            this.#options.onProcessExit?.();
          },
          onClose: () => {
            dialling.cancel();
            watchdog.stop();
            this.#lost(request, url, 'closed by the peer');
          },
        },
      );
    } catch (error) {
      dialling.cancel();
      picker.failed(url);
      this.#retry(messageOf(error), error instanceof MissingTlsError ? 'peer-url-needs-tls' : undefined);
      return;
    }
    this.#request = request;
  }

  /** @returns undefined if the response is not accepted */
  #read(request: StreamRequest, { headers }: ResponseHead, url: EndpointUrl): ResponseBody | undefined {
    if (!isOurCluster(headers, this.#context.identity)) {
      this.#lost(request, url, 'the response is not from a member of this cluster');
      return undefined;
    }
    const { peer, traffic, onUp } = this.#options;
    // This member may have got its identity since it sent the request.
    const mismatch = historyMismatchOf(peer, headers, this.#context.identity);
    if (mismatch !== undefined) {
      this.#lost(request, url, mismatch);
      return undefined;
    }
    const decoder = this.#options.createDecoder();
    const emit = (message: Message | undefined): void => this.#onMessage(message);
    this.#failures = 0;
    this.#lastWarning = '';
    this.#wasUp = true;
    onUp(headers);
    return {
      add: (bytes) => {
        traffic.receivedBytes.add(bytes.length);
        try {
          decoder.push(bytes, emit);
        } catch (error) {
          traffic.receivedFailures.add();
          this.#lost(request, url, messageOf(error));
        }
      },
      end: () => this.#lost(request, url, 'ended by the peer'),
    };
  }

  #onMessage(message: Message | undefined): void {
    if (this.#stopped) return;
    const { peer, traffic } = this.#options;
    const rejection = message === undefined ? 'unknown' : validateSender(message, peer, this.#context);
    if (message !== undefined && rejection === undefined) {
      this.#context.events.receive(message);
      return;
    }
    traffic.receivedFailures.add();
    this.#warnRateLimited(`ignored a message: ${rejection}`);
  }

  #readError(request: StreamRequest, { statusCode, headers }: ResponseHead, url: EndpointUrl): ResponseBody {
    const { identity, events } = this.#context;
    let text = '';
    return {
      add: (bytes) => {
        if (text.length < MAX_ERROR_BYTES) text += Buffer.from(bytes).toString('latin1');
      },
      end: () => {
        // A peer that does not list this member sends no requests, so only its response shows what it holds.
        const { peer } = this.#options;
        if (!isOurCluster(headers, identity)) identity.admission?.checkForeignResponse?.(parseProfile(peer, headers));
        else if (isHistoryMismatch(text)) historyMismatchOf(peer, headers, identity);
        const rejection = parseRejection(statusCode, headers, text, identity);
        this.#lost(request, url, rejection === 'removed' ? 'this member was removed' : rejection.reason);
        if (rejection === 'removed') events.onRemoved(parseProfile(0n, headers).identity);
      },
    };
  }

  /** Ends the attempt or the stream and schedules the next attempt. Has an effect only once per request. */
  #lost(request: StreamRequest, url: EndpointUrl, reason: string, kind?: WarningReason): void {
    if (this.#request !== request) return;
    this.#request = undefined;
    request.destroy();
    this.#options.picker.failed(url);
    this.#options.onDown(reason, kind === 'peer-read-timeout');
    this.#retry(reason, kind);
  }

  #retry(reason: string, kind?: WarningReason): void {
    if (this.#stopped) return;
    this.#warnRateLimited(reason, kind);
    const { random, limits } = this.#context;
    this.#dialAfter(backoffMs({ firstMs: limits.retryMs, maxMs: limits.retryMaxMs }, ++this.#failures, random));
  }

  #dialAfter(delayMs: number): void {
    this.#retryTimer?.cancel();
    this.#retryTimer = undefined;
    if (delayMs === 0) {
      this.#dial();
      return;
    }
    this.#retryTimer = this.#context.clock.after(delayMs, () => {
      this.#retryTimer = undefined;
      this.#dial();
    });
  }

  #warnRateLimited(reason: string, kind: WarningReason = 'no-peer-stream'): void {
    const { clock, logger } = this.#context;
    const nowMs = clock.monotonic();
    if (reason === this.#lastWarning && nowMs - this.#warnedMs < WARNING_INTERVAL_MS) return;
    this.#lastWarning = reason;
    this.#warnedMs = nowMs;
    logger.warn(
      'problem with the stream from a remote peer',
      withReason(kind, {
        stream: this.#options.kind,
        'remote-peer-id': hexId(this.#options.peer),
        error: reason,
      }),
    );
  }
}

/**
 * The connection was refused, or accepted and closed without a response (for example by a proxy). A running member
 * always responds.
 */
function isPeerProcessGone(error: Error): boolean {
  const { code } = error as { readonly code?: string };
  return code === 'ECONNREFUSED' || code === 'ECONNRESET' || code === 'EPIPE';
}
