import type { Agent, IncomingHttpHeaders } from 'node:http';
import { hexId } from '@kontiki/cluster';
import { withReason } from '@kontiki/daemon/log';
import type { AppendMessage, Message } from '@kontiki/raft';
import type { PeerContext } from './context.js';
import { peerUrls, UrlPicker } from './dial.js';
import type { EndlessResponse } from './endless-response.js';
import { NO_FEATURES, type RaftFeatures, withFeatures } from './features.js';
import { hasProposalTermHeader } from './headers.js';
import { LinkStatus } from './link-status.js';
import { type Traffic, trafficOf } from './metrics.js';
import { Pipeline } from './pipeline.js';
import { Prober } from './prober.js';
import { SnapshotSender } from './snapshot-sender.js';
import { type StreamKind, StreamReader } from './stream-reader.js';
import { StreamWriter } from './stream-writer.js';
import { MessageDecoder, MessageEncoder } from './wire/message-stream.js';
import { AppendDecoder, AppendEncoder } from './wire/msgappv2.js';

/** Idle connections are closed after this time, because the peer may be about to close them. */
const IDLE_CONNECTION_MS = 3000;
/**
 * Appends are sent one at a time to keep their order. Two requests for other messages, so that one that hangs delays
 * nothing.
 */
const CONCURRENT_APPENDS = 1;
const CONCURRENT_OTHERS = 2;
const WARNING_INTERVAL_MS = 10_000;

/**
 * The connections to one other member.
 *
 * | message  | sent by                                                                |
 * |----------|------------------------------------------------------------------------|
 * | append   | the append stream; while it is down, one request per message, in order |
 * | snapshot | one request                                                            |
 * | others   | the message stream; while it is down, one request per message          |
 *
 * No message waits for one of another row. An `unknown` peer has sent a request but is not in the membership of this
 * member yet: it has no streams and gets responses by requests.
 */
export class Peer {
  readonly id: bigint;
  readonly #context: PeerContext;
  readonly #picker: UrlPicker;
  readonly #traffic: Traffic;
  readonly #agents: readonly Agent[];
  readonly #appends: Pipeline;
  readonly #others: Pipeline;
  readonly #snapshots: SnapshotSender;
  readonly #streams: Streams | undefined;
  #keepsProposalTerm = false;
  #streamFeatures = NO_FEATURES;
  #warnedMs = Number.NEGATIVE_INFINITY;

  constructor(id: bigint, urls: readonly string[], status: 'member' | 'unknown', context: PeerContext) {
    this.id = id;
    this.#context = context;
    this.#picker = new UrlPicker(this.#parseUrls(urls));
    this.#traffic = trafficOf(context.metrics, status === 'member' ? hexId(id) : 'unknown');
    const { dialer } = context;
    const agent = dialer.createAgent({ keepAlive: true, timeout: IDLE_CONNECTION_MS });
    const probing = dialer.createAgent({ keepAlive: true, maxSockets: 1 });
    this.#agents = [agent, probing];
    const shared = { peer: id, picker: this.#picker, traffic: this.#traffic, agent };
    this.#appends = new Pipeline({ ...shared, concurrency: CONCURRENT_APPENDS }, context);
    this.#others = new Pipeline({ ...shared, concurrency: CONCURRENT_OTHERS }, context);
    this.#snapshots = new SnapshotSender(shared, context);
    if (status === 'member') this.#streams = openStreams(this, { ...shared, agent: probing }, context);
  }

  /** Monotonic time since when the message streams of both directions are open; `undefined` if they are not. */
  get activeSince(): number | undefined {
    return this.#streams?.status.activeSince;
  }

  /** As the peer said last. This outlasts its connections: proposals sent just after its crash must be retryable too. */
  get keepsProposalTerm(): boolean {
    return this.#keepsProposalTerm;
  }

  /** Those of the message stream. A single request has none, because it may reach another program than the last one. */
  get features(): RaftFeatures {
    return this.#streams?.messageWriter.isUp ? this.#streamFeatures : NO_FEATURES;
  }

  /** To be called for each request and stream of the peer, which may have been restarted as another program. */
  onHeaders(headers: IncomingHttpHeaders): void {
    this.#keepsProposalTerm = hasProposalTermHeader(headers);
  }

  update(urls: readonly string[]): void {
    this.#picker.update(this.#parseUrls(urls));
    this.#wake();
  }

  /** Queues a message until {@link flush}. If the queue is full, the message is dropped and raft is notified. */
  send(original: Message): void {
    const message = withFeatures(original, this.features);
    if (message === undefined) return;
    if (message.type === 'snapshot') {
      this.#snapshots.send(message);
      return;
    }
    const streams = this.#streams;
    const sent =
      message.type === 'append'
        ? streams?.appendWriter.isUp
          ? streams.appendWriter.send(message)
          : this.#appends.send(message)
        : streams?.messageWriter.isUp
          ? streams.messageWriter.send(message)
          : this.#others.send(message);
    if (!sent) this.#dropped(message);
  }

  flush(): void {
    this.#streams?.appendWriter.flush();
    this.#streams?.messageWriter.flush();
  }

  /** Sends one of the streams as the response to the peer's request for it. */
  attach(kind: StreamKind, response: EndlessResponse, features: RaftFeatures): void {
    if (kind === 'message') this.#streamFeatures = features;
    if (kind === 'msgapp') this.#streams?.appendWriter.attach(response);
    else this.#streams?.messageWriter.attach(response);
    // The peer can reach this member, so the reverse direction probably works, too.
    this.#wake();
  }

  /** Resolves when all connections are closed. */
  async stop(): Promise<void> {
    this.#streams?.prober.stop();
    for (const reader of this.#streams?.readers ?? []) reader.stop();
    this.#streams?.appendWriter.stop();
    this.#streams?.messageWriter.stop();
    this.#streams?.status.down('in', 'stopped');
    this.#appends.stop();
    this.#others.stop();
    await this.#snapshots.stop();
    for (const agent of this.#agents) agent.destroy();
  }

  #wake(): void {
    for (const reader of this.#streams?.readers ?? []) reader.wake();
  }

  #dropped(message: Message): void {
    const { events, clock, logger } = this.#context;
    this.#traffic.sentFailures.add();
    events.reportUnreachable(this.id);
    const nowMs = clock.monotonic();
    if (nowMs - this.#warnedMs < WARNING_INTERVAL_MS) return;
    this.#warnedMs = nowMs;
    logger.warn(
      'dropped messages to remote peer: the queue is full',
      withReason('peer-unavailable', {
        'remote-peer-id': hexId(this.id),
        'message-type': message.type,
      }),
    );
  }

  #parseUrls(urls: readonly string[]): ReturnType<typeof peerUrls> {
    const valid = peerUrls(urls);
    if (valid.length < urls.length) {
      this.#context.logger.warn('ignored invalid URLs of remote peer', {
        'remote-peer-id': hexId(this.id),
        urls,
      });
    }
    return valid;
  }
}

/** The streams from and to a member of the cluster. */
interface Streams {
  readonly status: LinkStatus;
  readonly appendWriter: StreamWriter<AppendMessage>;
  readonly messageWriter: StreamWriter<Message>;
  readonly readers: readonly StreamReader[];
  readonly prober: Prober;
}

function openStreams(
  peer: Peer,
  shared: { readonly peer: bigint; readonly picker: UrlPicker; readonly traffic: Traffic; readonly agent: Agent },
  context: PeerContext,
): Streams {
  const { identity, metrics, limits, clock, logger } = context;
  const { id } = peer;
  const remote = hexId(id);
  const status = new LinkStatus({
    clock,
    logger,
    peer: remote,
    active: metrics.active(remote),
    disconnected: metrics.disconnected(remote),
  });
  const messageWriter = new StreamWriter<Message>(
    {
      ...shared,
      kind: 'message',
      createEncoder: () => new MessageEncoder(),
      onUp: () => status.up('out'),
      onDown: (reason) => status.down('out', reason),
    },
    context,
  );
  const appendWriter = new StreamWriter<AppendMessage>(
    {
      ...shared,
      kind: 'msgapp',
      createEncoder: () => new AppendEncoder(context.appendFrames),
      onUp: () => {},
      onDown: () => {},
    },
    context,
  );
  /**
   * If nothing arrives from a peer, the outgoing streams are closed, too: the kernel would keep accepting bytes for
   * them.
   */
  const closeWriters = (reason: string, silent: boolean): void => {
    if (!silent) return;
    messageWriter.detach(reason);
    appendWriter.detach(reason);
  };
  const messageReader = new StreamReader(
    {
      ...shared,
      kind: 'message',
      createDecoder: () => new MessageDecoder(limits.frameBytes),
      onUp: (headers) => {
        peer.onHeaders(headers);
        status.up('in');
      },
      onProcessExit: () => context.events.reportProcessExit(id),
      onDown: (reason, silent) => {
        status.down('in', reason);
        closeWriters(reason, silent);
      },
    },
    context,
  );
  const appendReader = new StreamReader(
    {
      ...shared,
      kind: 'msgapp',
      createDecoder: () => new AppendDecoder(id, identity.memberId, limits.frameBytes),
      onUp: () => {},
      onDown: closeWriters,
    },
    context,
  );
  const readers = [messageReader, appendReader];
  for (const reader of readers) reader.wake();
  const prober = new Prober({ ...shared, roundTripSeconds: metrics.roundTripSeconds(remote) }, context);
  return { status, appendWriter, messageWriter, readers, prober };
}
