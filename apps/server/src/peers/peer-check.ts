import { hexId, type Member } from '@kontiki/cluster';
import { type WarningReason, withReason } from '@kontiki/daemon/log';
import { type Clock, type Logger, messageOf, pause, type Timer } from '@kontiki/std';
import type { PeerClient } from './peer-client.js';
import { PeerRequestError } from './peer-request-error.js';

/** Responds with the id of the member's token key. etcd responds with 404. */
export const TOKEN_KEY_PATH = '/members/token-key';
/** The id of a member without a JWT key. */
export const SIMPLE_TOKENS = 'simple';

const INTERVAL_MS = 10_000;
const MIN_INTERVAL_MS = 2000;
/** A failure counts only if it is repeated after this time, because the peer may be stopping. */
const CONFIRM_MS = 500;
const WARNING_INTERVAL_MS = 60_000;
const TIMEOUT_MS = 5000;
const MAX_BYTES = 4096;

const MESSAGES = {
  'no-new-peer-connection':
    'new connections to a peer fail, and only the open ones still work: a restart can cost the quorum',
  'other-token-key': 'a peer has another JWT signing key or token type: clients fail with "invalid auth token"',
} as const satisfies Partial<Record<WarningReason, string>>;

export interface PeerCheckOptions {
  /** The other members to which raft's streams are open. */
  connectedPeers(): readonly Pick<Member, 'id' | 'peerUrls'>[];
  isAuthEnabled(): boolean;
  readonly tokenKeyId: string;
  readonly remote: Pick<PeerClient, 'text'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

interface Problem {
  readonly reason: keyof typeof MESSAGES;
  readonly error?: string;
  readonly remedy: string;
}

/**
 * Warns of faults that working raft streams hide. It opens a new connection to each peer, as a restart would, so both
 * sides apply all their rules to the current certificates. The response tells whether the peer has the same token key.
 */
export class PeerCheck {
  readonly #options: PeerCheckOptions;
  readonly #timer: Timer;
  readonly #stopping = new AbortController();
  #problems = new Map<string, Problem & { readonly warnedMs: number }>();
  #nextMs = Number.NEGATIVE_INFINITY;

  constructor(options: PeerCheckOptions) {
    this.#options = options;
    this.#timer = options.clock.every(INTERVAL_MS, () => this.start());
  }

  /** Starts a round, unless one is running or has just ended. */
  start(): void {
    const { clock, logger } = this.#options;
    if (clock.monotonic() < this.#nextMs) return;
    this.#nextMs = Number.POSITIVE_INFINITY;
    void this.#checkAll()
      .catch((error: unknown) => logger.warn('failed to check the peers', { error: messageOf(error) }))
      .finally(() => {
        this.#nextMs = clock.monotonic() + MIN_INTERVAL_MS;
      });
  }

  stop(): void {
    this.#timer.cancel();
    this.#stopping.abort();
  }

  /** Whether the latest round has confirmed a warning; `undefined` if it is not one of this check. */
  hasProblem(id: string, reason: WarningReason | undefined): boolean | undefined {
    return reason !== undefined && reason in MESSAGES ? this.#problems.get(id)?.reason === reason : undefined;
  }

  async #checkAll(): Promise<void> {
    const { connectedPeers, clock, logger } = this.#options;
    const results = await Promise.all(
      connectedPeers().map(async ({ id, peerUrls }) => {
        const problem = await this.#check(peerUrls);
        if (problem?.reason !== 'no-new-peer-connection') return { id, problem };
        await pause(clock, CONFIRM_MS);
        return { id, problem: await this.#check(peerUrls) };
      }),
    );
    if (this.#stopping.signal.aborted) return;
    const [earlier, nowMs] = [this.#problems, clock.monotonic()];
    this.#problems = new Map();
    for (const { id, problem } of results) {
      if (problem === undefined || !connectedPeers().some((peer) => peer.id === id)) continue;
      const { reason, ...fields } = problem;
      const last = earlier.get(hexId(id));
      const isLogged =
        last?.reason === reason && last.error === problem.error && nowMs - last.warnedMs < WARNING_INTERVAL_MS;
      this.#problems.set(hexId(id), isLogged ? last : { ...problem, warnedMs: nowMs });
      if (!isLogged) logger.warn(MESSAGES[reason], withReason(reason, { 'remote-peer-id': hexId(id), ...fields }));
    }
  }

  async #check(peerUrls: readonly string[]): Promise<Problem | undefined> {
    const { remote, tokenKeyId, isAuthEnabled } = this.#options;
    if (tokenKeyId === SIMPLE_TOKENS && !peerUrls.some((url) => /^(?:https|unixs):/.test(url))) return undefined;
    // A request that is not repeatable gets a connection of its own.
    const request = { timeoutMs: TIMEOUT_MS, maxBytes: MAX_BYTES, repeatable: false, signal: this.#stopping.signal };
    const errors: string[] = [];
    for (const url of peerUrls) {
      try {
        const other = await remote.text([url], TOKEN_KEY_PATH, request);
        if (other === undefined || other === tokenKeyId || !isAuthEnabled()) return undefined;
        return {
          reason: 'other-token-key',
          remedy: 'give all members the same auth-token setting and key, and restart those that you change',
        };
      } catch (error) {
        if (!(error instanceof PeerRequestError)) throw error;
        // Any response shows that the connection works.
        if (error.code !== 'REMOTE_UNREACHABLE' && error.code !== 'REMOTE_TIMEOUT') return undefined;
        errors.push(error.message.replace(TOKEN_KEY_PATH, ''));
      }
    }
    return {
      reason: 'no-new-peer-connection',
      error: errors.join('; '),
      remedy:
        'before any restart, correct the peer certificates, the trusted CAs or the network. A peer that rejects a certificate logs the reason',
    };
  }
}
