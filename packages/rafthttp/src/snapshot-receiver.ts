import type { IncomingMessage } from 'node:http';
import { hexId } from '@kontiki/cluster';
import { type HttpResponse, textResponse } from '@kontiki/daemon/http';
import { assert, messageOf } from '@kontiki/std';
import type { PeerContext, SnapshotFilesPort } from './context.js';
import { PeerError } from './errors.js';
import { parseSenderInfo } from './headers.js';
import { validateSender } from './validate-sender.js';
import { Watchdog } from './watchdog.js';
import { encodeParts, parseOffer } from './wire/files-offer.js';
import { HASH_HEADER, parseHash, type ReceivedSnapshot, readHead } from './wire/snapshot-stream.js';

/** Response to a raft message. */
export const NO_CONTENT: HttpResponse = { status: 204, headers: {}, body: '' };

/** Receives snapshots of the leader. */
export class SnapshotReceiver {
  readonly #context: PeerContext;
  readonly #incoming = new Set<IncomingMessage>();

  constructor(context: PeerContext) {
    this.#context = context;
  }

  /** Handles an offer of files whose common headers are valid. Responds with 406 to ask for etcd's format. */
  async answerOffer(request: IncomingMessage, remote: string, files: SnapshotFilesPort): Promise<HttpResponse> {
    const { identity, events } = this.#context;
    // An offer ends the transfer in progress, so its sender is checked like that of a message.
    const sender = parseSenderInfo(request.headers);
    if (sender !== undefined && events.isRemoved(sender.id)) return rejectionResponse('removed');
    if (request.headers['x-raft-to'] !== hexId(identity.memberId)) return rejectionResponse('mismatch');
    const offer = parseOffer(request.headers);
    try {
      const parts = offer && (await files.accept(offer));
      if (parts === undefined) return textResponse(406, "send the snapshot in etcd's format");
      return { status: 200, headers: { 'Content-Type': 'application/json' }, body: encodeParts(parts) };
    } catch (error) {
      return this.#fail(500, `failed to prepare for a snapshot (${messageOf(error)})`, remote);
    }
  }

  /**
   * Handles a request whose headers are valid. Responds with 204 when the snapshot is durable and passed to raft.
   * @param remote  label of the sender in metrics
   * @param files  absent if the contents are in etcd's format
   */
  async receive(request: IncomingMessage, remote: string, files?: SnapshotFilesPort): Promise<HttpResponse> {
    const { limits, metrics, clock } = this.#context;
    if (this.#incoming.size >= limits.maxIncomingSnapshots) return textResponse(503, 'too many snapshots at once');
    this.#incoming.add(request);
    const watchdog = new Watchdog(clock, limits.snapshotIdleMs, () => {
      request.destroy(new PeerError('PEER_SILENT', 'no byte of the snapshot arrived in time'));
    });
    const inflight = metrics.snapshotsReceiving(remote);
    const startedMs = clock.monotonic();
    inflight.set(1);
    watchdog.start();
    try {
      const response = await this.#store(request, watchdog, remote, files);
      if (response.status === 204) {
        metrics.snapshotReceived(remote).add();
        metrics.snapshotReceiveSeconds(remote).observe((clock.monotonic() - startedMs) / 1000);
      } else metrics.snapshotReceiveFailures(remote).add();
      return response;
    } finally {
      watchdog.stop();
      inflight.set(0);
      this.#incoming.delete(request);
    }
  }

  /** Aborts all incoming snapshots. */
  stop(): void {
    for (const request of this.#incoming) request.destroy(new PeerError('PEER_CLOSED', 'stopped'));
  }

  async #store(
    request: IncomingMessage,
    watchdog: Watchdog,
    remote: string,
    files: SnapshotFilesPort | undefined,
  ): Promise<HttpResponse> {
    const { limits, events, logger, metrics } = this.#context;
    let received: ReceivedSnapshot;
    try {
      received = await readHead(request, limits.snapshotHeadBytes);
    } catch (error) {
      return this.#fail(400, `failed to decode raft message (${messageOf(error)})`, remote);
    }
    const { message, contents } = received;
    const rejection = validateSender(message, undefined, this.#context);
    if (rejection !== undefined) return rejectionResponse(rejection);
    const about = {
      'remote-snapshot-sender-id': hexId(message.from),
      'incoming-snapshot-index': message.snapshot.meta.index,
    };
    logger.info('receiving database snapshot', about);
    const counted = countBytes(contents, watchdog);
    const sha256 = (): Uint8Array | undefined => parseHash(request.trailers[HASH_HEADER.toLowerCase()]);
    let data: Uint8Array;
    try {
      data = await (files?.receive(message, counted.chunks) ??
        this.#context.snapshots.receive(message, counted.chunks, sha256));
    } catch (error) {
      return this.#fail(500, `failed to save KV snapshot (${messageOf(error)})`, remote);
    }
    assert(counted.isComplete(), 'a snapshot was accepted before its end');
    metrics.receivedBytes(remote).add(received.headBytes + counted.bytes());
    logger.info('received and saved database snapshot', { ...about, 'incoming-snapshot-size-bytes': counted.bytes() });
    events.receive({ ...message, snapshot: { meta: message.snapshot.meta, data } });
    return NO_CONTENT;
  }

  #fail(status: number, reason: string, remote: string): HttpResponse {
    this.#context.logger.warn('failed to receive a database snapshot', {
      'remote-snapshot-sender-id': remote,
      error: reason,
    });
    return textResponse(status, reason.replaceAll('\n', ' '));
  }
}

/**
 * The text is etcd's, because a removed member recognizes by it that it was removed. A member of etcd ends at every 403,
 * whatever the text: it must not get one from a process that only has the address of its successor.
 */
export function rejectionResponse(rejection: 'removed' | 'mismatch' | 'forged'): HttpResponse {
  const reason = { removed: 'from removed member', mismatch: 'to mismatch member', forged: 'with a forged sender' }[
    rejection
  ];
  return {
    status: rejection === 'removed' ? 403 : 412,
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ message: `cannot process message ${reason}` }),
  };
}

/** Counts the bytes, and feeds the watchdog while the source is read. */
function countBytes(
  source: AsyncIterable<Uint8Array>,
  watchdog: Watchdog,
): { readonly chunks: AsyncIterable<Uint8Array>; bytes(): number; isComplete(): boolean } {
  let bytes = 0;
  let isComplete = false;
  async function* chunks(): AsyncGenerator<Uint8Array> {
    for await (const chunk of source) {
      bytes += chunk.length;
      // The consumer may be slower than the network, which is not a timeout of the peer.
      watchdog.stop();
      yield chunk;
      watchdog.start();
    }
    watchdog.stop();
    isComplete = true;
  }
  return { chunks: chunks(), bytes: () => bytes, isComplete: () => isComplete };
}
