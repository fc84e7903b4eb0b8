import type { Entry, LogWriter, Message, NodeId, RecoveredLog } from '@kontiki/raft';
import type { ProcessLifetime } from '@kontiki/sim';
import type { World } from '../../world/world.js';
import { CommitRule } from './commit-rule.js';
import { CommittedLog } from './committed-log.js';
import { DurableBeforeVisible } from './durable-before-visible.js';
import { ElectionSafety } from './election-safety.js';
import { LeaderCompleteness } from './leader-completeness.js';
import { LogMatching } from './log-matching.js';
import { LogMirror } from './log-mirror.js';
import { OneVotePerTerm } from './one-vote-per-term.js';

/** The properties of raft, checked at every write, message and applied entry of every member. */
export class RaftChecks {
  readonly committed: CommittedLog = new CommittedLog();
  /** Called when a member begins to write an entry, for workloads that race with it. */
  onWrite: (entry: Entry) => void = () => {};
  readonly #world: Pick<World, 'guard'>;
  readonly #mirrors = new Map<NodeId, LogMirror>();
  readonly #election = new ElectionSafety();
  readonly #votes = new OneVotePerTerm();
  readonly #durable = new DurableBeforeVisible();
  readonly #commitRule = new CommitRule();
  readonly #matching = new LogMatching();
  readonly #completeness = new LeaderCompleteness(this.committed);
  /** Entries up to this index were written before the checks began. */
  #adoptedLogEnd = 0;

  constructor(world: Pick<World, 'guard'>) {
    this.#world = world;
  }

  /** A process has read its log. @returns the same writer, observed */
  opened(id: NodeId, log: RecoveredLog, writer: LogWriter, life: Pick<ProcessLifetime, 'alive'>): LogWriter {
    const mirror = this.#mirrors.get(id) ?? new LogMirror();
    if (this.#mirrors.has(id)) this.#world.guard('durable after restart', () => mirror.recovered(log));
    else mirror.founded(log);
    this.#mirrors.set(id, mirror);
    return {
      append: async (batch) => {
        if (life.alive) {
          mirror.write(batch);
          this.#commitRule.wrote(batch);
          for (const entry of batch.entries) this.onWrite(entry);
          this.#world.guard('log matching', () => this.#matching.wrote(id, batch, mirror));
        }
        await writer.append(batch);
        if (life.alive) mirror.done(batch);
      },
    };
  }

  /** Starts with the log that this member has opened, and has applied up to `index`. */
  adopt(id: NodeId, index: number): void {
    this.committed.last = this.committed.adopted = index;
    this.#adoptedLogEnd = this.lastOf(id);
  }

  /** The next start of this member may find any log. */
  forgetLog(id: NodeId): void {
    this.#mirrors.delete(id);
  }

  sent(id: NodeId, message: Message): void {
    const mirror = this.#mirrors.get(id)!;
    this.#commitRule.sent(message);
    this.#world.guard('one vote per term', () => this.#votes.sent(message, mirror));
    this.#world.guard('durable before visible', () => this.#durable.sent(message, mirror));
  }

  leads(id: NodeId, term: number): void {
    this.#world.guard('election safety', () => this.#election.leads(id, term));
    this.#world.guard('leader completeness', () => this.#completeness.leads(id, term, this.#mirrors.get(id)!));
  }

  /** The last index in the log of a member. */
  lastOf(id: NodeId): number {
    return this.#mirrors.get(id)?.written.last ?? 0;
  }

  /** An entry is applied for the first time. @param voters  no more than the cluster has had */
  commits(entry: Entry, voters: number): void {
    if (entry.index <= this.#adoptedLogEnd) return;
    this.#world.guard('commit rule', () => this.#commitRule.commits(entry, voters));
  }

  /** Called before the entry has any effect. */
  applies(id: NodeId, entry: Entry): void {
    this.#world.guard('durable before visible', () => this.#durable.applied(id, entry, this.#mirrors.get(id)!));
  }

  applied(id: NodeId, entry: Entry, currentTerm: number): void {
    this.#world.guard('state machine safety', () => this.committed.applied(id, entry, currentTerm));
  }
}
