import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { hexId } from '@kontiki/cluster';
import { type HttpResponse, NOT_FOUND, textResponse } from '@kontiki/daemon/http';
import { withReason } from '@kontiki/daemon/log';
import type { PeerContext } from './context.js';
import { type EndlessResponse, endlessResponse } from './endless-response.js';
import { PeerError } from './errors.js';
import { parseFeatures, type RaftFeatures } from './features.js';
import {
  type Mismatch,
  mismatchOf,
  OTHER_IDENTITY,
  PROPOSAL_TERM_HEADER,
  parseId,
  parseSenderInfo,
  refusalReasonOf,
  type SenderInfo,
} from './headers.js';
import { PROBING_PATH, probeResponse } from './prober.js';
import { profileHeaders } from './profile-headers.js';
import { NO_CONTENT, rejectionResponse, SnapshotReceiver } from './snapshot-receiver.js';
import type { StreamKind } from './stream-reader.js';
import { validateSender } from './validate-sender.js';
import { Watchdog } from './watchdog.js';
import { decodeMessage } from './wire/codec.js';
import { FILES_PATH, OFFER_PATH } from './wire/files-offer.js';

/** The members that the transport is connected to. */
export interface PeerRegistry {
  has(id: bigint): boolean;
  /** Called when a member has requested a stream. */
  attach(id: bigint, kind: StreamKind, response: EndlessResponse, features: RaftFeatures): void;
  /** Called with the sender of each request, which may be unknown. */
  onSender(sender: SenderInfo): void;
  /** Called with the headers of each accepted request. */
  onHeaders(id: bigint, headers: IncomingHttpHeaders): void;
}

const STREAM_PREFIX = '/raft/stream/';

/**
 * Handles the requests of other members under `/raft`: streams, single messages, snapshots and probes.
 *
 * A message is passed to raft only if its sender belongs to this cluster, has a compatible version, was not removed,
 * and addresses this member.
 */
export class PeerServer {
  readonly #context: PeerContext;
  readonly #peers: PeerRegistry;
  readonly #snapshots: SnapshotReceiver;
  /** Requests whose message is being received. */
  readonly #incoming = new Set<IncomingMessage>();
  readonly #responding = new Set<Promise<void>>();
  #stopped = false;

  constructor(context: PeerContext, peers: PeerRegistry) {
    this.#context = context;
    this.#peers = peers;
    this.#snapshots = new SnapshotReceiver(context);
  }

  /** @returns false if the path is for another handler */
  handle(request: IncomingMessage, response: ServerResponse): boolean {
    const path = pathOf(request);
    if (path !== '/raft' && !path.startsWith('/raft/')) return false;
    if (path.startsWith(STREAM_PREFIX)) {
      this.#serveStream(request, response, path.slice(STREAM_PREFIX.length));
      return true;
    }
    const responding = this.#respond(request, path)
      .then(
        (result) => send(request, response, this.#withClusterId(path, result)),
        (error: unknown) => {
          this.#context.logger.error('failed to handle a request of a peer', { path, error });
          send(request, response, textResponse(500, 'Internal Server Error'));
        },
      )
      .finally(() => this.#responding.delete(responding));
    this.#responding.add(responding);
    return true;
  }

  /** Aborts all incoming requests. Resolves when they have ended. */
  async stop(): Promise<void> {
    this.#stopped = true;
    for (const request of this.#incoming) request.destroy(new PeerError('PEER_CLOSED', 'stopped'));
    this.#snapshots.stop();
    await Promise.all(this.#responding);
  }

  async #respond(request: IncomingMessage, path: string): Promise<HttpResponse> {
    if (this.#stopped) return textResponse(503, 'stopped');
    if (path === PROBING_PATH) {
      const body = probeResponse(this.#context.clock.now());
      return { status: 200, headers: { 'Content-Type': 'text/plain; charset=utf-8' }, body };
    }
    const { files } = this.#context.snapshots;
    const isForFiles = files !== undefined && (path === OFFER_PATH || path === FILES_PATH);
    if (path !== '/raft' && path !== '/raft/snapshot' && !isForFiles) return NOT_FOUND;
    if (request.method !== 'POST') return textResponse(405, 'Method Not Allowed', { Allow: 'POST' });
    const mismatch = mismatchOf(request.headers, this.#context.identity);
    if (mismatch !== undefined) {
      if (path === '/raft' && this.#context.identity.admission?.expectsNoPeers) await this.#reportForeign(request);
      return this.#rejectMismatch(request, mismatch);
    }
    const sender = parseSenderInfo(request.headers);
    if (sender !== undefined && !this.#context.events.isRemoved(sender.id)) this.#peers.onSender(sender);
    if (sender !== undefined) this.#peers.onHeaders(sender.id, request.headers);
    const remote = sender !== undefined && this.#peers.has(sender.id) ? hexId(sender.id) : 'unknown';
    if (path === '/raft') return this.#receiveMessage(request, remote);
    if (path === OFFER_PATH) return this.#snapshots.answerOffer(request, remote, files!);
    return this.#snapshots.receive(request, remote, isForFiles ? files : undefined);
  }

  async #receiveMessage(request: IncomingMessage, remote: string): Promise<HttpResponse> {
    const { limits, metrics, events, logger } = this.#context;
    if (this.#incoming.size >= limits.maxIncomingMessages) return textResponse(503, 'too many messages at once');
    this.#incoming.add(request);
    try {
      const body = await this.#readBody(request);
      metrics.receivedBytes(remote).add(body.length);
      const message = decodeMessage(body);
      // An unknown message is ignored. An error would make the sender treat this member as unreachable.
      if (message === undefined) return NO_CONTENT;
      if (message.type === 'snapshot') throw new PeerError('MALFORMED_FRAME', 'a snapshot without contents');
      const rejection = validateSender(message, undefined, this.#context);
      if (rejection !== undefined) {
        metrics.receivedFailures(remote).add();
        logger.warn('rejected a raft message', { 'remote-peer-id': remote, reason: rejection });
        if (rejection === 'mismatch') events.reportMisaddressed?.(message);
        return rejectionResponse(rejection);
      }
      events.receive(message);
      return NO_CONTENT;
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      metrics.receivedFailures(remote).add();
      logger.warn(
        'failed to read a raft message',
        withReason('peer-unavailable', { 'remote-peer-id': remote, error: error.message }),
      );
      return textResponse(400, 'error unmarshalling raft message');
    } finally {
      this.#incoming.delete(request);
    }
  }

  /** etcd does not state its role in the headers, so only its messages show that it leads. */
  async #reportForeign(request: IncomingMessage): Promise<void> {
    const { limits, events } = this.#context;
    if (this.#incoming.size >= limits.maxIncomingMessages) return;
    this.#incoming.add(request);
    try {
      const message = decodeMessage(await this.#readBody(request));
      if (message !== undefined) events.reportMisaddressed?.(message);
    } catch (error) {
      // The request is rejected in any case.
      if (!(error instanceof PeerError)) throw error;
    } finally {
      this.#incoming.delete(request);
    }
  }

  /** @throws PeerError */
  async #readBody(request: IncomingMessage): Promise<Uint8Array> {
    const { limits, clock } = this.#context;
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    const watchdog = new Watchdog(clock, limits.readMs, () => {
      request.destroy(new PeerError('PEER_SILENT', 'no byte of the message arrived in time'));
    });
    watchdog.start();
    try {
      for await (const chunk of request as AsyncIterable<Uint8Array>) {
        watchdog.feed();
        bytes += chunk.length;
        if (bytes > limits.frameBytes)
          throw new PeerError('FRAME_TOO_LARGE', `a message of more than ${limits.frameBytes} bytes`);
        chunks.push(chunk);
      }
    } catch (error) {
      if (error instanceof PeerError) throw error;
      throw new PeerError('MALFORMED_FRAME', 'an incomplete message', { cause: error });
    } finally {
      watchdog.stop();
    }
    return chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks);
  }

  #serveStream(request: IncomingMessage, response: ServerResponse, rest: string): void {
    const { identity } = this.#context;
    const headers = {
      'X-Server-Version': identity.serverVersion,
      'X-Etcd-Cluster-ID': hexId(identity.clusterId),
      ...(!this.#stopped && profileHeaders(identity.admission?.profile())),
    };
    const stream = this.#checkStreamRequest(request, rest);
    if ('rejection' in stream) {
      const { rejection } = stream;
      send(request, response, { ...rejection, headers: { ...headers, ...rejection.headers } });
      return;
    }
    this.#peers.onHeaders(stream.id, request.headers);
    const endless = endlessResponse(response, { ...headers, ...PROPOSAL_TERM_HEADER });
    this.#peers.attach(stream.id, stream.kind, endless, parseFeatures(request.headers));
  }

  #checkStreamRequest(
    request: IncomingMessage,
    rest: string,
  ): { readonly id: bigint; readonly kind: StreamKind } | { readonly rejection: HttpResponse } {
    const { identity, events, logger } = this.#context;
    const reject = (status: number, line: string): { readonly rejection: HttpResponse } => ({
      rejection: textResponse(status, line),
    });
    if (this.#stopped) return reject(503, 'stopped');
    if (request.method !== 'GET') return { rejection: textResponse(405, 'Method Not Allowed', { Allow: 'GET' }) };
    const mismatch = mismatchOf(request.headers, identity);
    if (mismatch !== undefined) return { rejection: this.#rejectMismatch(request, mismatch) };
    const match = /^(message|msgapp)\/([^/]*)$/.exec(rest);
    if (match === null) return reject(404, 'invalid path');
    const id = parseId(match[2]!);
    if (id === undefined) return reject(404, 'invalid from');
    const about = { 'remote-peer-id': hexId(id) };
    if (events.isRemoved(id)) {
      logger.warn(
        'rejected stream from remote peer because it was removed',
        withReason('peer-unavailable', { ...about }),
      );
      return reject(410, 'removed member');
    }
    if (!this.#peers.has(id)) {
      // The sender may have joined after the last entry that this member has applied, and may even be the leader.
      const sender = parseSenderInfo(request.headers);
      if (sender?.id === id) this.#peers.onSender(sender);
      logger.warn('failed to find remote peer in cluster', withReason('peer-unavailable', { ...about }));
      return reject(404, 'error sender not found');
    }
    if (request.headers['x-raft-to'] !== hexId(identity.memberId)) {
      logger.warn('ignored streaming request; ID mismatch', about);
      return reject(412, 'to field mismatch');
    }
    return { id, kind: match[1] as StreamKind };
  }

  #rejectMismatch(request: IncomingMessage, mismatch: Mismatch): HttpResponse {
    const { headers } = request;
    const { logger, refusals } = this.#context;
    const id = parseId(String(headers['x-server-from']));
    if (id !== undefined) refusals?.record(id, refusalReasonOf(mismatch));
    // The admission logs this one itself, with what each side holds.
    if (mismatch === OTHER_IDENTITY) return textResponse(412, mismatch);
    logger.warn(`rejected a request of a peer: ${mismatch}`, {
      'remote-peer-server-name': headers['x-server-from'],
      'remote-peer-server-version': headers['x-server-version'],
      'remote-peer-cluster-id': headers['x-etcd-cluster-id'],
      ...refusals?.describeData(),
    });
    return textResponse(412, mismatch);
  }

  /** Adds the cluster id, which responses to probes do not have. */
  #withClusterId(path: string, response: HttpResponse): HttpResponse {
    if (path === PROBING_PATH) return response;
    const clusterId = hexId(this.#context.identity.clusterId);
    // A removed member stays stopped only if the response has its identity.
    const profile = response.status === 403 && profileHeaders(this.#context.identity.admission?.profile());
    return { ...response, headers: { 'X-Etcd-Cluster-ID': clusterId, ...profile, ...response.headers } };
  }
}

function pathOf({ url = '' }: IncomingMessage): string {
  const end = url.search(/[?#]/);
  return end < 0 ? url : url.slice(0, end);
}

/** If the request body is still being received, the connection is closed after the response. */
function send(request: IncomingMessage, response: ServerResponse, { status, headers, body }: HttpResponse): void {
  if (response.destroyed) return;
  const length = status === 204 ? {} : { 'Content-Length': Buffer.byteLength(body) };
  if (!request.complete && request.method === 'POST') {
    const { socket } = response;
    response.setHeader('Connection', 'close');
    // If the request was aborted, `response.socket` is null by then.
    response.once('finish', () => socket?.destroySoon());
  }
  response.writeHead(status, { ...headers, ...length });
  response.end(body);
}
