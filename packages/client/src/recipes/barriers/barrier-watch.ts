import { Deferred } from '@kontiki/std';
import { unlessAborted } from '../../async/cancellation.js';
import { EtcdError } from '../../errors.js';
import { historyChanged } from '../../history/history.js';
import type { Namespace } from '../../kv/namespace.js';
import { followState } from '../base/follow-state.js';
import { idOfKey, PerClient } from '../base/per-client.js';
import type { Candidates } from '../sessions/candidates.js';
import { keyGone, type OwnKey } from '../sessions/own-key.js';
import type { WaitContext } from '../sessions/wait-strategy.js';
import { COMPLETE, listParticipants, markComplete, type Participants, participantsOf } from './barrier-keys.js';

interface Waiter extends OwnKey {
  readonly result: Deferred<boolean>;
}

/** The watch that further participants can join. */
const WATCHES: PerClient<BarrierWatch> = new PerClient();

/**
 * Waits until a double barrier is complete and marked. The participants of one client share a watch, because each key
 * would otherwise be sent to each of them.
 */
export async function watchUntilComplete(space: Namespace, context: WaitContext, parties: number): Promise<void> {
  const { blockers, own, signal } = context;
  const watches = WATCHES.of(space);
  const id = `${space.connection.calls.history.generation}:${parties}:${idOfKey(space, blockers.name)}`;
  // The watch may have been started through another namespace.
  const suffix = own.key.slice(blockers.name.length);
  for (;;) {
    let watch = watches.get(id);
    if (!watch?.covers(suffix, own)) {
      const created = new BarrierWatch(space, blockers, parties, own.createRevision, () => {
        if (watches.get(id) === created) watches.delete(id);
      });
      watches.set(id, created);
      watch = created;
    }
    if (await watch.wait(suffix, own, signal)) return;
  }
}

/** Follows the keys of a barrier from one revision, for as long as a participant waits. */
class BarrierWatch {
  readonly #blockers: Candidates;
  readonly #startRevision: number;
  readonly #onEnd: () => void;
  readonly #end: AbortController = new AbortController();
  /** By the keys of {@link Participants}. */
  readonly #waiters: Map<string, Waiter> = new Map();
  #present: Participants = new Map();
  /** Of `#present`. */
  #revision = 0;
  /** A waiter's key was marked by another participant. */
  #isMarked = false;
  #hasMarks = false;

  constructor(space: Namespace, blockers: Candidates, parties: number, startRevision: number, onEnd: () => void) {
    this.#blockers = blockers;
    this.#startRevision = startRevision;
    this.#onEnd = onEnd;
    void this.#run(space, parties);
  }

  /** Whether the watch will notice all that can complete the barrier for this key. */
  covers(suffix: string, { createRevision }: OwnKey): boolean {
    return createRevision >= this.#startRevision && !this.#hasMarks && !this.#waiters.has(this.#blockers.name + suffix);
  }

  /** @returns false if the barrier was complete before the key arrived */
  async wait(suffix: string, { key, createRevision }: OwnKey, signal: AbortSignal): Promise<boolean> {
    const id = this.#blockers.name + suffix;
    const waiter = { key, createRevision, result: new Deferred<boolean>() };
    // It can be rejected after the signal has aborted.
    waiter.result.promise.catch(() => undefined);
    this.#waiters.set(id, waiter);
    this.#check(id);
    try {
      return await unlessAborted(waiter.result.promise, signal);
    } finally {
      if (this.#waiters.get(id) === waiter) this.#waiters.delete(id);
      if (this.#waiters.size === 0) this.#stop();
    }
  }

  async #run(space: Namespace, parties: number): Promise<void> {
    try {
      await this.#follow(space, parties);
      await markComplete(space, this.#present, this.#end.signal);
      for (const { createRevision, result } of this.#waiters.values()) result.resolve(createRevision <= this.#revision);
    } catch (error) {
      for (const { result } of this.#waiters.values()) result.reject(error);
    }
    this.#stop();
  }

  async #follow(space: Namespace, parties: number): Promise<void> {
    const blockers = this.#blockers;
    const { signal } = this.#end;
    const isComplete = (): boolean => this.#present.size >= parties || this.#isMarked;
    const listed = await listParticipants(space, blockers, this.#startRevision, signal);
    this.#reset(listed.present, listed.revision);
    if (isComplete()) return;
    const changes = followState(blockers.store, { prefix: '' }, { from: this.#revision + 1, progress: true, signal });
    for await (const { revision, events } of changes.batches()) {
      this.#revision = revision;
      const changed: string[] = [];
      for (const event of events) {
        if (event.type === 'reset') {
          if (event.isNewHistory) throw historyChanged();
          this.#reset(participantsOf(blockers, event.kvs), revision);
          continue;
        }
        const id = blockers.keyOf(event);
        changed.push(id);
        if (event.type === 'delete') this.#present.delete(id);
        else if (blockers.has(event.kv)) this.#present.set(id, event.kv);
      }
      for (const id of changed) this.#check(id);
      if (isComplete()) return;
    }
    throw new EtcdError('CLOSED', 'the watch is closed');
  }

  #reset(present: Participants, revision: number): void {
    this.#present = present;
    this.#revision = revision;
    for (const id of [...present.keys(), ...this.#waiters.keys()]) this.#check(id);
  }

  #check(id: string): void {
    const kv = this.#present.get(id);
    this.#hasMarks ||= kv?.value === COMPLETE;
    const waiter = this.#waiters.get(id);
    if (waiter === undefined || waiter.createRevision > this.#revision) return;
    if (kv?.createRevision === waiter.createRevision) this.#isMarked ||= kv.value === COMPLETE;
    else {
      this.#waiters.delete(id);
      waiter.result.reject(keyGone(waiter.key));
    }
  }

  #stop(): void {
    this.#onEnd();
    this.#end.abort();
  }
}
