import { hexId } from '@kontiki/cluster';
import { startStallTimer } from '@kontiki/daemon/net';
import type { SnapshotMessage } from '@kontiki/raft';
import { messageOf } from '@kontiki/std';
import type { OutgoingSnapshot, PeerContext } from './context.js';
import { requestTarget, type UrlPicker } from './dial.js';
import { PeerError } from './errors.js';
import { isOurCluster, parseRejection, requestHeaders } from './headers.js';
import { type InFlightRequest, type PeerResponse, startRequest } from './in-flight-request.js';
import type { Traffic } from './metrics.js';
import { parseProfile } from './profile-headers.js';
import {
  FILES_PATH,
  type FilePart,
  type FilesOffer,
  MAX_PARTS_BYTES,
  OFFER_PATH,
  offerHeaders,
  parseParts,
} from './wire/files-offer.js';
import { encodeHead, HASH_HEADER } from './wire/snapshot-stream.js';

export interface SnapshotSenderOptions {
  readonly peer: bigint;
  readonly picker: UrlPicker;
  readonly traffic: Traffic;
}

/** Only contents in etcd's format have an exact size and a hash: files are checked frame by frame. */
type Contents = Pick<OutgoingSnapshot, 'messageData' | 'chunks'> & Partial<OutgoingSnapshot>;

interface Transfer {
  aborted: PeerError | undefined;
  request: InFlightRequest | undefined;
  /** Ends the pause after a failure. */
  endPause: () => void;
}

/**
 * A new snapshot can be sent while an earlier one hangs. A third one aborts the oldest, which raft does not need any
 * more.
 */
const MAX_TRANSFERS = 2;
/** Far below the rate that clients must reach: the peer needs the snapshot, and another attempt would be no faster. */
const MIN_BYTES_PER_SECOND = 1000;

/**
 * Sends snapshots to one peer, each on a separate connection, and reports the result to raft. Every attempt asks the peer anew whether it takes
 * the files of the database: another program may have its address by then.
 */
export class SnapshotSender {
  readonly #options: SnapshotSenderOptions;
  readonly #context: PeerContext;
  /** The oldest first. */
  readonly #transfers = new Map<Transfer, Promise<void>>();
  #latest: Transfer | undefined;
  /** Since the last delivered snapshot. */
  #failures = 0;
  #stopped = false;

  constructor(options: SnapshotSenderOptions, context: PeerContext) {
    this.#options = options;
    this.#context = context;
  }

  /** Starts sending. The result is reported to raft. */
  send(message: SnapshotMessage): void {
    if (this.#stopped) return;
    const [oldest] = this.#transfers.keys();
    if (this.#transfers.size >= MAX_TRANSFERS) abort(oldest!, 'replaced by a newer snapshot');
    const transfer: Transfer = { aborted: undefined, request: undefined, endPause: () => {} };
    const running = this.#run(message, transfer).finally(() => this.#transfers.delete(transfer));
    this.#transfers.set(transfer, running);
    this.#latest = transfer;
  }

  /** Aborts all transfers, which count as failed. Resolves when they have ended. */
  async stop(): Promise<void> {
    this.#stopped = true;
    for (const transfer of this.#transfers.keys()) abort(transfer, 'stopped');
    await Promise.all(this.#transfers.values());
  }

  async #run(message: SnapshotMessage, transfer: Transfer): Promise<void> {
    const { peer, traffic } = this.#options;
    const { clock, logger, metrics, events } = this.#context;
    const remote = hexId(peer);
    const about = { 'remote-peer-id': remote, 'snapshot-index': message.snapshot.meta.index };
    const startedMs = clock.monotonic();
    let sent = 0;
    let failure: unknown;
    try {
      sent = await this.#transfer(message, transfer, about);
    } catch (error) {
      failure = transfer.aborted ?? error;
    }
    this.#failures = failure === undefined ? 0 : this.#failures + 1;
    if (failure === undefined) {
      logger.info('sent database snapshot', { ...about, bytes: sent });
      traffic.sentBytes.add(sent);
      metrics.snapshotSent(remote).add();
      metrics.snapshotSendSeconds(remote).observe((clock.monotonic() - startedMs) / 1000);
    } else {
      logger.warn('failed to send database snapshot', { ...about, error: messageOf(failure) });
      traffic.sentFailures.add();
      metrics.snapshotSendFailures(remote).add();
    }
    if (failure !== undefined) {
      events.reportUnreachable(peer);
      await this.#pause(transfer);
      // Raft waits for the result of a newer one.
      if (transfer !== this.#latest) return;
    }
    events.reportSnapshot(peer, failure === undefined);
  }

  /**
   * Delays the report of a repeated failure: raft captures the next snapshot after it, and each reads the whole database, even for a peer whose
   * disk is full.
   */
  async #pause(transfer: Transfer): Promise<void> {
    const { clock, limits } = this.#context;
    if (this.#failures === 1 || transfer.aborted !== undefined) return;
    const delayMs = Math.min(limits.snapshotRetryMs * 2 ** (this.#failures - 2), limits.snapshotRetryMaxMs);
    await new Promise<void>((resolve) => {
      const timer = clock.after(delayMs, resolve);
      transfer.endPause = () => {
        timer.cancel();
        resolve();
      };
    });
  }

  async #transfer(message: SnapshotMessage, transfer: Transfer, about: Record<string, unknown>): Promise<number> {
    const { snapshots, logger, metrics } = this.#context;
    const inflight = metrics.snapshotsSending(hexId(this.#options.peer));
    const files = snapshots.files?.open(message.snapshot.data);
    let snapshot: OutgoingSnapshot | undefined;
    inflight.set(1);
    try {
      const parts = files && (await this.#offer(files.offer, transfer));
      if (files !== undefined && parts !== undefined) {
        logger.info('sending database snapshot', { ...about, bytes: files.offer.sizeBytes, format: 'files' });
        const contents = { messageData: files.messageData, chunks: files.chunks(parts) };
        return await this.#post(FILES_PATH, message, contents, transfer);
      }
      snapshot = await snapshots.open(message.snapshot.data);
      await files?.release();
      logger.info('sending database snapshot', { ...about, bytes: snapshot.sizeBytes, format: 'etcd' });
      return await this.#post('/raft/snapshot', message, snapshot, transfer);
    } finally {
      inflight.set(0);
      await Promise.all([files?.release(), snapshot?.release()]);
    }
  }

  /** @returns what the peer has of the files; undefined if it needs etcd's format, which every member takes */
  #offer(offer: FilesOffer, transfer: Transfer): Promise<readonly FilePart[] | undefined> {
    const headers = { ...offerHeaders(offer), 'X-Raft-To': hexId(this.#options.peer), 'Content-Length': '0' };
    return this.#request(OFFER_PATH, headers, transfer, async (posted) => {
      posted.request.end();
      const response = await this.#response(posted);
      const { status } = response;
      const isOurs = isOurCluster(response.headers, this.#context.identity);
      if (status === 200 && isOurs) return parseParts(response.body);
      // These say nothing about the format. A proxy between the members may answer an unknown path with any other status.
      if (status >= 500 || status === 412 || (status === 403 && isOurs)) throw this.#refusal(response);
      return undefined;
    });
  }

  /** @returns the bytes that were sent */
  #post(path: string, message: SnapshotMessage, contents: Contents, transfer: Transfer): Promise<number> {
    const headers = {
      'Content-Type': 'application/octet-stream',
      // In chunks, like etcd: the receiver recognizes an incomplete body, and a trailer can follow.
      'Transfer-Encoding': 'chunked',
      ...(contents.sha256 && { Trailer: HASH_HEADER }),
    };
    const head = encodeHead(message, contents.messageData);
    return this.#request(path, headers, transfer, async (posted) => {
      const bytes = await this.#write(posted, head, contents);
      const response = await this.#response(posted);
      if (response.status !== 204) throw this.#refusal(response);
      return head.length + bytes;
    });
  }

  async #request<T>(
    path: string,
    headers: Record<string, string>,
    transfer: Transfer,
    exchange: (posted: InFlightRequest) => Promise<T>,
  ): Promise<T> {
    if (transfer.aborted !== undefined) throw transfer.aborted;
    const { picker } = this.#options;
    const { identity, ownPeerUrls, limits } = this.#context;
    const url = picker.pick();
    if (url === undefined) throw new PeerError('PEER_REFUSED', 'the peer has no valid URL');
    const posted = startRequest(
      {
        ...requestTarget(url, path),
        method: 'POST',
        headers: { ...requestHeaders(identity, ownPeerUrls()), ...headers },
        agent: false,
      },
      undefined,
      this.#context,
      MAX_PARTS_BYTES,
    );
    transfer.request = posted;
    posted.request.once('socket', (socket) => {
      socket.setNoDelay(true);
      // The response may take minutes. TCP keepalive detects a host that is down.
      socket.setKeepAlive(true, limits.readMs);
    });
    try {
      return await exchange(posted);
    } catch (error) {
      picker.failed(url);
      posted.abort(error instanceof PeerError ? error : new PeerError('PEER_CLOSED', messageOf(error)));
      throw error;
    }
  }

  #refusal({ status, headers, body }: PeerResponse): PeerError {
    const { identity, events } = this.#context;
    const rejection = parseRejection(status, headers, body, identity);
    if (rejection === 'removed') events.onRemoved(parseProfile(0n, headers).identity);
    return new PeerError('PEER_REFUSED', rejection === 'removed' ? 'this member was removed' : rejection.reason);
  }

  /** Writes the body as fast as the peer reads it. Ends early if the peer responds before the end. @returns the bytes of the contents */
  async #write(posted: InFlightRequest, head: Uint8Array, contents: Contents): Promise<number> {
    const { chunks, sizeBytes } = contents;
    const { clock, limits } = this.#context;
    const { request, response } = posted;
    let isWriting = false;
    const stall = startStallTimer({
      clock,
      minBytesPerSecond: MIN_BYTES_PER_SECOND,
      graceMs: () => (isWriting ? limits.dialMs + limits.writeMs : undefined),
      onStall: () => posted.abort(new PeerError('PEER_SILENT', 'the peer has stopped reading the snapshot')),
    });
    let hasResponded = false;
    const onResponse = (): undefined => {
      hasResponded = true;
      return undefined;
    };
    const responded = response.then(onResponse, onResponse);
    // Waits until the kernel has the bytes, even if more fit into Node's buffer: the source reuses their memory.
    const write = async (bytes: Uint8Array): Promise<void> => {
      stall.progressed(bytes.length);
      isWriting = true;
      await Promise.race([new Promise<void>((resolve) => request.write(bytes, () => resolve())), responded]);
      isWriting = false;
    };
    const source = chunks[Symbol.asyncIterator]();
    let bytes = 0;
    try {
      await write(head);
      while (!hasResponded) {
        const read = await Promise.race([source.next(), responded]);
        if (read === undefined || hasResponded) break;
        if (read.done !== true) bytes += read.value.length;
        if (sizeBytes !== undefined && (bytes > sizeBytes || (read.done === true && bytes < sizeBytes))) {
          throw new PeerError('SNAPSHOT_LENGTH', `the snapshot does not have the announced size of ${sizeBytes} bytes`);
        }
        if (read.done === true) {
          const hash = contents.sha256?.();
          if (hash !== undefined) request.addTrailers({ [HASH_HEADER]: Buffer.from(hash).toString('hex') });
          request.end();
          return bytes;
        }
        await write(read.value);
      }
    } finally {
      stall.cancel();
      // Not awaited: a read that hangs must not delay the end of an aborted transfer.
      source.return?.()?.catch(() => {});
    }
    const { status } = await response;
    if (status === 204) throw new PeerError('PEER_REFUSED', 'the peer accepted an incomplete snapshot');
    return bytes;
  }

  /** Waits for the response to a complete request. */
  async #response(posted: InFlightRequest): Promise<PeerResponse> {
    const { clock, limits } = this.#context;
    const deadline = clock.after(limits.snapshotResponseMs, () => {
      posted.abort(new PeerError('PEER_SILENT', 'no response to a complete snapshot, or to its offer'));
    });
    try {
      return await posted.response;
    } finally {
      deadline.cancel();
    }
  }
}

function abort(transfer: Transfer, reason: string): void {
  transfer.aborted ??= new PeerError('PEER_CLOSED', reason);
  transfer.request?.abort(transfer.aborted);
  transfer.endPause();
}
