/* Carries out a plan. Each transaction compares its keys, so what others have changed is never overwritten unasked. */
import { assert } from '@kontiki/std';
import type { Key } from '../bytes.js';
import { nameOf } from '../entries.js';
import { TransferError } from '../messages.js';
import { exceededLimitOf, isRefusal, mayBeApplied } from '../refusals.js';
import type { Store } from '../store.js';
import { Deletions, mustBeUntouched } from './deletions.js';
import { type Batch, Inflights, type Outcome } from './inflights.js';
import {
  type ActionOptions,
  batchesOf,
  countOf,
  type Limits,
  type Plan,
  REQUEST_OVERHEAD_BYTES,
  type Step,
  sizeOf,
  transactionOf,
} from './plan.js';
import { freesRoom, isPrefixFull } from './prefix-quotas.js';
import { type ChangedKey, type DoneStep, type Review, review } from './review.js';
import { checkLeases, isDenial, trialOf } from './trial.js';
import { findAdded, findChangedSince, findUnequal } from './verify.js';

/** After so many conflicts a transaction is halved, so that a busy key does not hold up the others. */
const MAX_BATCH_ATTEMPTS = 3;
/** After so many a single key is given up. */
const MAX_KEY_ATTEMPTS = 30;

/** What has become of each key of an action. `done`, `left` and `changed` add up to `total`. */
export interface Report {
  /**
   * - `complete`: no step is left
   * - `changed`: others have changed keys, and the user has to say how to go on
   * - `stopped`: by the signal
   * - `failed`: with `error`
   */
  readonly ending: 'complete' | 'changed' | 'stopped' | 'failed';
  readonly error?: unknown;
  readonly plan: Plan;
  /** In keys: those of the plan, and those that have come to need a step. */
  readonly total: number;
  /** Keys that were written or deleted as planned, or were found to be so. */
  readonly done: number;
  /** Keys whose turn has not come. */
  readonly left: number;
  readonly changed: readonly ChangedKey[];
  /** Of `left` and `changed`, so many were in a request whose outcome is unknown. They may be done, or may yet be. In `changed` they have the reason `unknown`. */
  readonly unknown: number;
  /** Keys that are done, and that others have changed afterwards; `undefined` if the store could not be read at the end. */
  readonly changedSince: readonly Key[] | undefined;
  /** Whether a compaction during the action has hidden which keys others have made and deleted again. */
  readonly hasGap: boolean;
  readonly doneSteps: readonly DoneStep[];
  readonly leftSteps: readonly Step[];
  /** Whether the user has agreed to leave out keys that others change. */
  readonly skipsChanged: boolean;
}

export interface RunOptions extends ActionOptions {
  /** Nobody has looked at the plan, so it needs no comparison with the store before the first write. */
  readonly isJustPlanned?: boolean;
}

/** Takes the steps of a plan, and stops when it finds keys that have changed. Does not reject. */
export function runPlan(store: Store, plan: Plan, options: RunOptions = {}): Promise<Report> {
  return new Run(
    store,
    { plan, doneSteps: [], leftSteps: plan.steps, changed: [], skipsChanged: false },
    options,
  ).run();
}

/**
 * Goes on where a report has ended. Does not reject.
 *
 * @param choice  `without` leaves out the keys that have changed, and `with` takes those of the report as they are by
 *   then. Both leave out keys that change later. `same` goes on as before
 */
export function resumePlan(
  store: Store,
  report: Report,
  choice: 'same' | 'without' | 'with',
  options: ActionOptions = {},
): Promise<Report> {
  const isIncluded = ({ canInclude }: ChangedKey): boolean => choice === 'with' && canInclude;
  const accepted = report.changed
    .filter(isIncluded)
    .map(({ step, reason }): Step => (reason === 'needed' ? step : { ...step, isAccepted: true }));
  const start: Start = {
    ...report,
    leftSteps: [...report.leftSteps, ...accepted],
    changed: report.changed.filter((each) => !isIncluded(each)),
    skipsChanged: report.skipsChanged || choice !== 'same',
  };
  return new Run(store, start, options).run();
}

type Start = Pick<Report, 'plan' | 'doneSteps' | 'leftSteps' | 'changed' | 'skipsChanged'>;

class Run {
  readonly #store: Store;
  readonly #plan: Plan;
  readonly #options: RunOptions;
  readonly #skipsChanged: boolean;
  readonly #done: DoneStep[];
  readonly #doneByKey: Map<Key, DoneStep>;
  readonly #deletions: Deletions;
  readonly #inflights: Inflights;
  readonly #changed: ChangedKey[];
  /** The next one is the last. A batch leaves only when it is known what has become of its steps. */
  #batches: Batch[] = [];
  /** Those of the plan, or lower ones after the server has refused a transaction. */
  #limits: Limits;
  #doneCount: number;
  /** Of the keys in `#batches`. */
  #leftCount = 0;

  constructor(store: Store, { plan, doneSteps, leftSteps, changed, skipsChanged }: Start, options: RunOptions) {
    this.#store = store;
    this.#plan = plan;
    this.#limits = plan.limits;
    this.#options = options;
    this.#skipsChanged = skipsChanged;
    this.#done = [...doneSteps];
    this.#doneByKey = new Map(doneSteps.map((each) => [each.step.key, each]));
    this.#deletions = new Deletions(store, plan);
    this.#inflights = new Inflights(store, plan);
    this.#changed = [...changed];
    this.#doneCount = countOf(doneSteps.map(({ step }) => step));
    this.#push(leftSteps, 0);
  }

  async run(): Promise<Report> {
    let failure: { readonly error: unknown } | undefined;
    try {
      await this.#write();
    } catch (error) {
      if (!this.#options.signal?.aborted || error !== this.#options.signal.reason)
        failure = { error: await this.#explain(error) };
    }
    // A failure of the check is part of the report: `changedSince` is `undefined` then.
    const changedSince = await this.#verify().catch(() => undefined);
    await this.#deletions.close();
    const leftSteps = this.#left();
    const open = [...leftSteps, ...this.#changed.map(({ step }) => step)];
    const interruption = failure ? 'failed' : this.#mustAsk ? 'changed' : 'stopped';
    return {
      ...(leftSteps.length > 0
        ? { ending: interruption, ...failure }
        : { ending: this.#mustAsk ? 'changed' : 'complete' }),
      plan: this.#plan,
      total: this.#doneCount + countOf(open),
      done: this.#doneCount,
      left: this.#leftCount,
      changed: this.#changed,
      unknown: countOf(open.filter(({ isUncertain }) => isUncertain)),
      changedSince,
      hasGap: !this.#deletions.isComplete,
      doneSteps: this.#done,
      leftSteps,
      skipsChanged: this.#skipsChanged,
    };
  }

  /** An error that names the key, if the server has refused a lease. */
  async #explain(error: unknown): Promise<unknown> {
    if (!isDenial(error)) return error;
    return checkLeases(this.#store, this.#left(), this.#plan.limits, this.#options).then(
      () => error,
      (named: unknown) => (named instanceof TransferError ? named : error),
    );
  }

  get #mustAsk(): boolean {
    return this.#changed.length > 0 && !this.#skipsChanged;
  }

  async #write(): Promise<void> {
    const { signal, onProgress, isJustPlanned } = this.#options;
    // One transaction that deletes compares all of its keys itself. A folder would have to be listed for that.
    const isSelfChecking = this.#batches.length === 1 && this.#left().every(({ range }) => range !== undefined);
    if (!isJustPlanned && !isSelfChecking) {
      await this.#reviewAll();
      await this.#findUnplanned(this.#options);
    }
    if (this.#mustAsk) return;
    if (this.#doneCount === 0) await this.#try();
    try {
      while (this.#batches.length > 0) {
        onProgress?.('writing', this.#doneCount, this.#doneCount + this.#leftCount + this.#changed.length);
        signal?.throwIfAborted();
        await this.#writeNext();
        // The user decides once about all keys that have changed.
        if (this.#mustAsk) return await this.#reviewAll();
      }
    } finally {
      await this.#settle(await this.#inflights.drain());
    }
  }

  async #writeNext(): Promise<void> {
    await this.#followDeletions();
    const batch = this.#batches.at(-1)!;
    const { steps, attempts } = batch;
    const isDeleted = (step: Step): boolean => mustBeUntouched(step) && this.#deletions.revisions.has(step.key);
    if (steps.some(isDeleted)) return this.#leaveOut(isDeleted, 'deleted');
    const keys = new Set(steps.some(({ needs }) => needs) ? steps.map(({ key }) => key) : []);
    const isReady = ({ needs = [] }: Step): boolean => needs.every((key) => keys.has(key) || this.#doneByKey.has(key));
    if (!steps.every(isReady)) return this.#leaveOut((step) => !isReady(step), 'needed');
    // As late as possible, because the time of a lease runs from now.
    for (const lease of new Set(steps.flatMap(({ lease, grantsLease }) => (grantsLease ? lease! : []))))
      if (!(await this.#store.hasLease(lease))) await this.#plan.grantLease!(lease);
    const outcome = await this.#inflights.next(this.#batches);
    if ('revision' in outcome && outcome.revision !== undefined) return this.#finish(batch, outcome.revision);
    if (await this.#settle([[batch, outcome], ...(await this.#inflights.drain())])) return;
    if ('error' in outcome) {
      const { error } = outcome;
      if (isPrefixFull(error) && this.#makeRoom()) return;
      return exceededLimitOf(error) ? this.#shrink(steps, error) : this.#recover(steps, error);
    }
    const result = await review(this.#store, this.#plan, steps);
    this.#pop();
    this.#accept(result, attempts + 1);
  }

  #finish(batch: Batch, revision: number): void {
    this.#deletions.skip(revision);
    this.#pop(batch);
    this.#accept({ done: batch.steps.map((step) => ({ step, revision })), valid: [], changed: [] }, 0);
  }

  /**
   * Takes the outcomes of all transactions that were in flight. One that has had no effect keeps its place.
   *
   * @returns whether some have failed and may have been applied. They are recovered together
   */
  async #settle(outcomes: Iterable<readonly [Batch, Outcome]>): Promise<boolean> {
    const steps: Step[] = [];
    const errors: Error[] = [];
    for (const [batch, outcome] of outcomes) {
      if ('revision' in outcome) {
        if (outcome.revision !== undefined) this.#finish(batch, outcome.revision);
      } else if (mayBeApplied(outcome.error)) {
        this.#pop(batch);
        steps.push(...batch.steps);
        errors.push(outcome.error as Error);
      }
    }
    if (errors.length === 0) return false;
    this.#batches.push({ steps, attempts: 0 });
    this.#leftCount += countOf(steps);
    await this.#recover(steps, errors.find(({ message }) => !isRefusal(message)) ?? errors[0]);
    return true;
  }

  /** Takes steps out of the next batch. */
  #leaveOut(isLeftOut: (step: Step) => boolean, reason: ChangedKey['reason']): void {
    const { steps, attempts } = this.#batches.at(-1)!;
    this.#pop();
    for (const step of steps.filter(isLeftOut)) this.#addChanged({ key: step.key, reason, canInclude: true, step });
    this.#push(
      steps.filter((step) => !isLeftOut(step)),
      attempts,
    );
  }

  /**
   * Learns which keys others have made and deleted again. If that has happened between the last look and the write, it
   * deletes the key again, unless others have written it since, or another key may have given up its value for it.
   */
  async #followDeletions(): Promise<void> {
    await this.#deletions.read();
    for (const [key, deletedAt] of this.#deletions.revisions) {
      const done = this.#doneByKey.get(key);
      if (done === undefined) continue;
      const { step, revision, isFound } = done;
      const isOvertaken =
        deletedAt < revision &&
        !isFound &&
        mustBeUntouched(step) &&
        !step.source?.isRemoved &&
        !this.#done.some(({ step }) => step.needs?.includes(key));
      if (isOvertaken && (await this.#store.write(transactionOf([{ key, value: undefined, expected: revision }])))) {
        this.#done.splice(this.#done.lastIndexOf(done), 1);
        this.#doneByKey.delete(key);
        this.#doneCount--;
        this.#changed.push({ key, reason: 'deleted', canInclude: true, step });
      }
      this.#deletions.revisions.delete(key);
    }
  }

  /**
   * Lets the next later steps that free room go first. The plan is ordered only for the quotas that the user may list,
   * and another one gets only as much room as it turns out to need.
   *
   * @returns whether there are any
   */
  #makeRoom(): boolean {
    const [refused, left] = [this.#batches.at(-1)!.steps, this.#left()];
    const [room] = batchesOf(left.slice(refused.length).filter(freesRoom), this.#limits);
    // A batch of such steps that is refused would change places with the next one forever.
    if (room === undefined || refused.every(freesRoom)) return false;
    const first = new Set(room);
    this.#batches = [];
    this.#leftCount = 0;
    this.#push(
      left.filter((step) => !first.has(step)),
      0,
    );
    this.#push(room, 0);
    return true;
  }

  /** Halves the limit that a transaction has exceeded, and groups the steps anew. @throws unless that can help */
  async #shrink(refused: readonly Step[], error: unknown): Promise<void> {
    const limit = exceededLimitOf(error);
    // The user has confirmed a move or a duplicate that is atomic.
    const isAtomic = this.#plan.transactions === 1 && !this.#plan.maySplit && refused[0]!.source !== undefined;
    if (limit === undefined || isAtomic) throw error;
    if (refused.length === 1) throw new TransferError('transfer.action.tooLarge', { key: nameOf(refused[0]!.key) });
    const half = {
      maxTxnOps: Math.ceil(transactionOf(refused).conditions.length / 2),
      maxRequestBytes: REQUEST_OVERHEAD_BYTES + refused.reduce((sum, step) => sum + sizeOf(step), 0) / 2,
    };
    this.#limits = { ...this.#limits, [limit]: half[limit] };
    const left = this.#left();
    this.#batches = [];
    this.#leftCount = 0;
    this.#push(left, 0);
    if (this.#doneCount === 0) await this.#try();
  }

  /** Finds out what a request that has failed has done. @throws its error, unless that has no more meaning */
  async #recover(sent: readonly Step[], error: unknown): Promise<void> {
    const { message } = error as Error;
    const uncertain = sent.map((step): Step => ({ ...step, isUncertain: true }));
    const steps = isRefusal(message) ? sent : uncertain;
    const result = await review(this.#store, this.#plan, steps).catch(() => undefined);
    this.#pop();
    if (result === undefined) this.#push(mayBeApplied(error) ? uncertain : steps, 0);
    else this.#accept(result, 0);
    const isExplained = result !== undefined && result.changed.length > 0 && /lease not found/.test(message);
    if (result?.valid.length !== 0 && !isExplained) throw error;
  }

  async #reviewAll(): Promise<void> {
    const result = await review(this.#store, this.#plan, this.#left(), this.#options);
    this.#batches = [];
    this.#leftCount = 0;
    this.#accept(result, 0);
  }

  #accept({ done, valid, changed }: Review, attempts: number): void {
    for (const each of done) this.#done.push(each);
    for (const each of done) this.#doneByKey.set(each.step.key, each);
    for (const each of changed) this.#addChanged(each);
    this.#doneCount += countOf(done.map(({ step }) => step));
    const [first] = valid;
    if (valid.length > 1 && attempts >= MAX_BATCH_ATTEMPTS) {
      const half = Math.ceil(valid.length / 2);
      this.#push(valid.slice(half), MAX_BATCH_ATTEMPTS - 1);
      this.#push(valid.slice(0, half), MAX_BATCH_ATTEMPTS - 1);
    } else if (first !== undefined && first.range === undefined && attempts >= MAX_KEY_ATTEMPTS) {
      this.#addChanged({ key: first.source?.key ?? first.key, reason: 'busy', canInclude: true, step: first });
    } else this.#push(valid, attempts);
  }

  #addChanged(changed: ChangedKey): void {
    this.#changed.push(changed.step.isUncertain ? { ...changed, reason: 'unknown' } : changed);
  }

  #push(steps: readonly Step[], attempts: number): void {
    for (const batch of batchesOf(steps, this.#limits).reverse()) this.#batches.push({ steps: batch, attempts });
    this.#leftCount += countOf(steps);
  }

  #pop(batch: Batch = this.#batches.at(-1)!): void {
    const at = this.#batches.lastIndexOf(batch);
    assert(at >= 0, 'a batch is settled once');
    this.#batches.splice(at, 1);
    this.#leftCount -= countOf(batch.steps);
    assert(this.#batches.length > 0 || this.#leftCount === 0, 'the keys that are left are those of the batches');
  }

  #left(): readonly Step[] {
    const left: Step[] = [];
    for (const { steps } of this.#batches.toReversed()) left.push(...steps);
    return left;
  }

  /**
   * Sends transactions whose conditions never hold. A server checks their size and permissions like those of any other,
   * so it refuses now what it would refuse half way: etcd does not tell its limits, and no server tells what a
   * certificate may do.
   */
  async #try(): Promise<void> {
    const batches = this.#batches.map(({ steps }) => steps).reverse();
    if (batches.length < 2) return;
    const sizes = batches.map((steps) => steps.reduce((sum, step) => sum + sizeOf(step), 0));
    const largest = batches[sizes.indexOf(sizes.reduce((a, b) => Math.max(a, b)))]!;
    const longest = batches.reduce((a, b) => (b.length > a.length ? b : a));
    const trials = batches.filter((each) => this.#plan.limits.isRestricted || each === largest || each === longest);
    for (const [i, steps] of trials.entries()) {
      this.#options.signal?.throwIfAborted();
      try {
        await this.#store.write(trialOf(steps, { hasValues: steps === largest }));
      } catch (error) {
        // No room has been made yet.
        const mayFitLater = isPrefixFull(error) && batches.some((each) => each.some(freesRoom));
        if (!mayFitLater) return this.#shrink(steps, error);
      }
      this.#options.onProgress?.('checking', Math.floor((this.#leftCount * (i + 1)) / trials.length), this.#leftCount);
    }
  }

  /** Finds the keys that have no step in the plan, and need one because of what others have done. */
  async #findUnplanned(options: ActionOptions): Promise<void> {
    const open = [...this.#left(), ...this.#changed.map(({ step }) => step)];
    const known = [...open, ...this.#done.map(({ step }) => step)];
    for (const each of await findUnequal(this.#store, this.#plan, known, options)) this.#changed.push(each);
    for (const each of await findAdded(this.#store, this.#plan, { done: this.#done, open })) this.#changed.push(each);
  }

  async #verify(): Promise<readonly Key[] | undefined> {
    await this.#followDeletions();
    const open = [...this.#left(), ...this.#changed.map(({ step }) => step)];
    const changedSince = await findChangedSince(this.#store, this.#plan, { done: this.#done, open }, this.#options);
    await this.#findUnplanned({ onProgress: (_, done, total) => this.#options.onProgress?.('verifying', done, total) });
    return this.#deletions.isComplete ? changedSince : undefined;
  }
}
