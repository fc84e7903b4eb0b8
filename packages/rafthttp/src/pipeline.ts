import type { Agent } from 'node:http';
import type { Message } from '@kontiki/raft';
import { assert, messageOf } from '@kontiki/std';
import type { PeerContext } from './context.js';
import { requestTarget, type UrlPicker } from './dial.js';
import { PeerError } from './errors.js';
import { parseRejection, requestHeaders } from './headers.js';
import { type InFlightRequest, startRequest } from './in-flight-request.js';
import type { Traffic } from './metrics.js';
import { parseProfile } from './profile-headers.js';
import { encodeMessage, estimateBytes } from './wire/codec.js';

export interface PipelineOptions {
  readonly peer: bigint;
  readonly picker: UrlPicker;
  readonly agent: Agent;
  readonly traffic: Traffic;
  /** Maximum number of concurrent requests. With 1, messages arrive in order. */
  readonly concurrency: number;
}

/** Assumed bandwidth of a slow connection, by which the timeout of a large message is extended. */
const BYTES_PER_MS = 64;

/**
 * Sends raft messages to a peer while a stream is down, with one request per message. A failed message is not repeated;
 * raft is notified.
 */
export class Pipeline {
  readonly #options: PipelineOptions;
  readonly #context: PeerContext;
  readonly #inFlight = new Set<InFlightRequest>();
  #waiting: Message[] = [];
  #waitingBytes = 0;
  #stopped = false;
  #lastError = '';

  constructor(options: PipelineOptions, context: PeerContext) {
    this.#options = options;
    this.#context = context;
  }

  /** @returns false if the queue is full and the message was dropped */
  send(message: Message): boolean {
    if (this.#stopped) return false;
    const { pipelineMessages, pipelineBytes } = this.#context.limits;
    const bytes = estimateBytes(message);
    if (this.#waiting.length >= pipelineMessages) return false;
    if (this.#waitingBytes > 0 && this.#waitingBytes + bytes > pipelineBytes) return false;
    this.#waiting.push(message);
    this.#waitingBytes += bytes;
    this.#sendNext();
    return true;
  }

  stop(): void {
    this.#stopped = true;
    this.#waiting = [];
    for (const request of this.#inFlight) request.abort(new PeerError('PEER_CLOSED', 'stopped'));
  }

  #sendNext(): void {
    while (!this.#stopped && this.#inFlight.size < this.#options.concurrency) {
      const message = this.#waiting.shift();
      if (message === undefined) return;
      this.#waitingBytes -= estimateBytes(message);
      assert(this.#waiting.length > 0 || this.#waitingBytes === 0, 'a message has changed while it waited');
      this.#post(message);
    }
  }

  #post(message: Message): void {
    const { picker, agent, traffic, peer } = this.#options;
    const { identity, ownPeerUrls, events, logger, limits } = this.#context;
    const url = picker.pick();
    const failed = (reason: string): void => {
      if (this.#stopped) return;
      if (url !== undefined) picker.failed(url);
      traffic.sentFailures.add();
      events.reportUnreachable(peer);
      if (reason === this.#lastError) return;
      this.#lastError = reason;
      logger.debug('failed to post a message to remote peer', { 'remote-peer-id': peer.toString(16), error: reason });
    };
    if (url === undefined) {
      failed('the peer has no valid URL');
      return;
    }
    const body = encodeMessage(message);
    let posted: InFlightRequest;
    try {
      posted = startRequest(
        {
          ...requestTarget(url, '/raft'),
          method: 'POST',
          headers: {
            ...requestHeaders(identity, ownPeerUrls()),
            'Content-Type': 'application/protobuf',
            'Content-Length': body.length,
          },
          agent,
        },
        limits.readMs + body.length / BYTES_PER_MS,
        this.#context,
      );
    } catch (error) {
      failed(messageOf(error));
      return;
    }
    this.#inFlight.add(posted);
    posted.request.end(body);
    posted.response
      .then(
        ({ status, headers, body: text }) => {
          if (status === 204) {
            this.#lastError = '';
            traffic.sentBytes.add(body.length);
            return;
          }
          const rejection = parseRejection(status, headers, text, identity);
          failed(rejection === 'removed' ? 'this member was removed' : rejection.reason);
          if (rejection === 'removed' && !this.#stopped) events.onRemoved(parseProfile(0n, headers).identity);
        },
        (error: unknown) => failed(messageOf(error)),
      )
      .finally(() => {
        this.#inFlight.delete(posted);
        this.#sendNext();
      });
  }
}
