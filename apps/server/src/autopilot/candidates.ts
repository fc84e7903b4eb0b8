import { hexId } from '@kontiki/cluster';
import { NO_NODE, type RaftStatus } from '@kontiki/raft';
import { type Clock, formatDuration, type Logger } from '@kontiki/std';
import { type Candidacies, type Candidacy, DEFAULT_PRIORITY } from '../membership/candidacy.js';
import type { CandidateFacts, Settings } from './facts.js';
import { POLL_MS } from './observer.js';

export interface CandidatesParts {
  readonly clock: Clock;
  readonly logger: (caller: string) => Logger;
  readonly settings: Settings;
  readonly candidacies: Pick<Candidacies, 'priority' | 'connectedSince' | 'of'>;
}

/** The part of an election timeout from which a round trip is slow. It is meant to be ten round trips or more. */
export const SLOW_ROUND_TRIP: number = 1 / 4;

/** What a leader has learned about a voter over one connection. */
interface Contact {
  readonly connectedSince: number;
  askAtMs: number;
  candidacy?: Candidacy;
  /** When the last request that had a quick response was made. */
  quickAtMs: number;
  fitSinceMs?: number | undefined;
}

interface Setbacks {
  readonly count: number;
  readonly atMs: number;
  /** The last one is a hand-over to it, which stands for its failure or for the end of that leadership. */
  readonly isAdvance: boolean;
}

/**
 * Gathers the facts about voters as leaders. A priority changes only with a restart, so a leader asks each voter once for
 * each connection, and goes on asking only those of a higher priority. Every member counts who loses the leadership,
 * because a member that crashes cannot count for itself.
 */
export class Candidates {
  readonly #parts: CandidatesParts;
  readonly #contacts = new Map<bigint, Contact>();
  readonly #setbacks = new Map<bigint, Setbacks>();
  /** The commit index in the rounds of the last election timeout, oldest first. */
  #commits: { readonly atMs: number; readonly index: number }[] = [];
  #leader = NO_NODE;
  #term = 0;
  #move: { readonly atMs: number; isLogged: boolean } | undefined;

  constructor(parts: CandidatesParts) {
    this.#parts = parts;
  }

  /** Time since `move-leader` made this member the leader of this term. */
  get movedAgoMs(): number {
    return this.#parts.clock.monotonic() - (this.#move?.atMs ?? Number.NEGATIVE_INFINITY);
  }

  /** Whether a connected voter is known to have a higher priority. */
  get hasPreferred(): boolean {
    return [...this.#contacts.values()].some(({ candidacy }) => this.#isPreferred(candidacy));
  }

  /** @param forgets  true after a pause of the process, which has outdated all answers */
  beginRound({ role, leader, term, commit, confState }: RaftStatus, forgets: boolean): void {
    const { clock, settings, logger } = this.#parts;
    const nowMs = clock.monotonic();
    if (leader !== NO_NODE && leader !== this.#leader) {
      if (this.#leader !== NO_NODE) this.#addSetback(this.#leader, false);
      this.#leader = leader;
    }
    for (const [id, { atMs }] of this.#setbacks) {
      if (nowMs - atMs > 2 * settings.patience.maxSteadyMs) this.#setbacks.delete(id);
    }
    if (term !== this.#term) this.#move = undefined;
    if (term !== this.#term || forgets || role !== 'leader') {
      this.#contacts.clear();
      this.#commits = [];
    }
    this.#term = term;
    if (role !== 'leader') return;
    for (const id of this.#contacts.keys()) if (!confState.voters.includes(id)) this.#contacts.delete(id);
    this.#commits.push({ atMs: nowMs, index: commit });
    while (nowMs - this.#commits[0]!.atMs > settings.electionMs) this.#commits.shift();
    if (this.#move?.isLogged !== false || !this.hasPreferred) return;
    this.#move.isLogged = true;
    const fields = { for: formatDuration(settings.patience.afterMoveMs) };
    logger('autopilot').info('move-leader has chosen this leader, which stays despite a higher priority', fields);
  }

  /** To be called before a hand-over for priority. */
  onHandOver(id: bigint): void {
    this.#addSetback(id, true);
  }

  /**
   * To be called by a leader, in each round for each other voter.
   * @returns `undefined` until it has answered over its present connection
   */
  observe(id: bigint, match: number | undefined, raft: RaftStatus): CandidateFacts | undefined {
    const { clock, settings, candidacies } = this.#parts;
    const nowMs = clock.monotonic();
    const contact = this.#contact(id, raft.id);
    if (contact?.candidacy === undefined) return undefined;
    const { priority = DEFAULT_PRIORITY, isStopping, isOverloaded, unreachable = [] } = contact.candidacy;
    const lagMs = this.#lagMs(match ?? -1);
    // As the leader it would leave out a voter that this leader serves.
    const cutsOff = (voter: bigint): boolean =>
      unreachable.includes(hexId(voter)) && (voter === raft.id || candidacies.connectedSince(voter) !== undefined);
    const isFit =
      !isStopping &&
      !isOverloaded &&
      Number.isFinite(lagMs) &&
      nowMs - contact.quickAtMs <= 2 * POLL_MS + settings.electionMs &&
      !raft.confState.voters.some(cutsOff);
    contact.fitSinceMs = isFit ? (contact.fitSinceMs ?? nowMs) : undefined;
    const setbacks = this.#setbacks.get(id)?.count ?? 0;
    return { priority, lagMs, fitMs: nowMs - (contact.fitSinceMs ?? nowMs), setbacks };
  }

  #contact(id: bigint, self: bigint): Contact | undefined {
    const { clock, candidacies } = this.#parts;
    const connectedSince = candidacies.connectedSince(id);
    if (this.#contacts.get(id)?.connectedSince !== connectedSince) this.#contacts.delete(id);
    if (connectedSince === undefined) return undefined;
    const contact = this.#contacts.getOrInsert(id, { connectedSince, askAtMs: 0, quickAtMs: Number.NEGATIVE_INFINITY });
    if (clock.monotonic() >= contact.askAtMs) void this.#ask(id, contact, self);
    return contact;
  }

  async #ask(id: bigint, contact: Contact, self: bigint): Promise<void> {
    const { clock, settings, candidacies } = this.#parts;
    const askedMs = clock.monotonic();
    contact.askAtMs = Number.POSITIVE_INFINITY;
    const candidacy = await candidacies.of(id);
    if (candidacy === undefined || this.#isPreferred(candidacy)) contact.askAtMs = askedMs + POLL_MS;
    if (candidacy === undefined) return;
    contact.candidacy = candidacy;
    if (clock.monotonic() - askedMs < SLOW_ROUND_TRIP * settings.electionMs) contact.quickAtMs = askedMs;
    if (candidacy.moved?.to === hexId(self) && candidacy.moved.term + 1 === this.#term) {
      this.#move ??= { atMs: askedMs, isLogged: false };
    }
  }

  #isPreferred(candidacy: Candidacy | undefined): boolean {
    return candidacy !== undefined && (candidacy.priority ?? DEFAULT_PRIORITY) > this.#parts.candidacies.priority;
  }

  #lagMs(match: number): number {
    const at = this.#commits.findIndex(({ index }) => index > match);
    if (at < 0) return 0;
    return at === 0 ? Number.POSITIVE_INFINITY : this.#parts.clock.monotonic() - this.#commits[at]!.atMs;
  }

  #addSetback(id: bigint, isAdvance: boolean): void {
    const { count = 0, isAdvance: wasAdvance = false } = this.#setbacks.get(id) ?? {};
    const atMs = this.#parts.clock.monotonic();
    this.#setbacks.set(id, { count: wasAdvance && !isAdvance ? count : count + 1, atMs, isAdvance });
    const contact = this.#contacts.get(id);
    if (contact !== undefined) contact.fitSinceMs = undefined;
  }
}
