import { Deferred, type Random } from '@kontiki/std';
import type { RaftDriver } from '../../driver/driver.js';
import { NO_NODE, type NodeId, type Term } from '../../types.js';
import { randomId } from '../storage/histories.js';
import type { Identity } from '../storage/identity.js';
import { type NodeRecords, setClusterId } from '../storage/node-records.js';

export interface FoundingContext {
  readonly identity: Identity;
  readonly random: Random;
  records(): NodeRecords;
}

/**
 * Gives the cluster its id, and holds back the results of calls until this member has stored it. Without an id, a member cannot
 * tell its history from another one that the same founders have begun.
 */
export class Founding {
  readonly #context: FoundingContext;
  #pending: Deferred<void> | undefined;

  constructor(context: FoundingContext) {
    this.#context = context;
    if (context.identity.cluster.id !== undefined) return;
    this.#pending = new Deferred();
    this.#pending.promise.catch(() => {});
  }

  /** Undefined if results need not wait. Rejects if the member stops first. */
  get pending(): Promise<void> | undefined {
    return this.#pending?.promise;
  }

  /** @param leader  another member. One with version 1 of the protocol proposes no id, so nothing may wait for one */
  follow(leader: NodeId): void {
    if (leader !== NO_NODE && this.#context.identity.peer(leader)?.run === undefined) this.#end();
  }

  /** The leader must have applied all entries of earlier terms, so that only one id is ever committed. */
  async propose(driver: RaftDriver<unknown>, term: Term, signal: AbortSignal): Promise<void> {
    const { identity, random, records } = this.#context;
    if (records().clusterId !== undefined) return;
    const change = setClusterId(identity.cluster.id ?? randomId(random), random.bits64());
    await driver.proposeChange(change.id, change, signal, term);
  }

  /** Stores the id, if the log has one by now. @throws RaftError CLUSTER_MISMATCH */
  update(): void {
    const { identity, records } = this.#context;
    const { clusterId } = records();
    identity.checkLog(clusterId);
    if (clusterId === undefined) return;
    const end = (): void => this.#end();
    // If the write fails, the next start finds the id in the log again.
    identity.learn({ id: clusterId }).then(end, end);
  }

  close(error: unknown): void {
    this.#pending?.reject(error);
  }

  #end(): void {
    this.#pending?.resolve();
    this.#pending = undefined;
  }
}
