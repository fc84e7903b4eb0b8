import { NO_NODE, type NodeId, type SoftState, type Term } from '@kontiki/raft';

export interface LeaderChange {
  readonly isLeader: boolean;
  readonly leader: NodeId;
  readonly term: Term;
}

/**
 * The current leader and term, as last reported by raft. Response headers contain the term, and reading it here is
 * cheaper than a raft status.
 */
export class Leadership {
  /** The highest commit index in a leader's appends. It is ahead of raft's own if this member cannot store entries. */
  announcedCommit = 0;
  readonly #self: NodeId;
  readonly #listeners = new Set<(change: LeaderChange) => void>();
  #term: Term;
  #leader: NodeId = NO_NODE;
  #changes = 0;

  constructor(self: NodeId, term: Term) {
    this.#self = self;
    this.#term = term;
  }

  get term(): Term {
    return this.#term;
  }
  /** {@link NO_NODE} while no leader of the current term is known. */
  get leader(): NodeId {
    return this.#leader;
  }
  get isLeader(): boolean {
    return this.#leader === this.#self;
  }
  /** Number of leaders elected since the start. */
  get changes(): number {
    return this.#changes;
  }

  /** Calls `listener` after every change of the leader. @returns removes the listener */
  onChange(listener: (change: LeaderChange) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Called by raft when leader, role or term has changed. */
  update(state: SoftState & { readonly term: Term }): void {
    // A leader that appears in a later term was elected again.
    const isSameElection = state.leader === NO_NODE || state.term === this.#term;
    this.#term = state.term;
    if (state.leader === this.#leader && isSameElection) return;
    this.#leader = state.leader;
    if (state.leader !== NO_NODE) this.#changes++;
    for (const listener of [...this.#listeners]) {
      listener({ isLeader: this.isLeader, leader: state.leader, term: state.term });
    }
  }
}
