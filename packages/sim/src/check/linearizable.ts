import { synchronous } from '@kontiki/std';
import type { Operation } from '../history.js';

/** The sequential specification of an object, against which a history is checked. All functions must be pure. */
export interface Model<Input, Output, State> {
  readonly initial: State;
  /**
   * Returns the state after `input`, or undefined if the object cannot return `output` in this state.
   *
   * @param output undefined if the outcome is unknown, so that any output is possible
   */
  step(state: State, input: Input, output: Output | undefined): { readonly state: State } | undefined;
  /** A text that is equal for equal states only. */
  print(state: State): string;
  /** Operations with different keys are independent and checked separately. Default: the same key for all. */
  keyOf?(input: Input): string;
  /** Removes irrelevant operations with unknown outcome, each of which can double the duration of the search. */
  prune?(operations: readonly Operation<Input, Output>[]): readonly Operation<Input, Output>[];
}

export interface LinearizableOptions {
  /** Maximum steps of the search per key. Default 5,000,000. */
  readonly stepLimit?: number;
}

/** `undecided`: the search reached `stepLimit`. Callers must report this; it does not mean that the history is correct. */
export type LinearizableResult<Input, Output> =
  | { readonly kind: 'linearizable'; readonly steps: number }
  | {
      readonly kind: 'violation';
      readonly key: string;
      /** The longest valid order of a part of the operations. */
      readonly longest: readonly Operation<Input, Output>[];
      /** An operation that cannot follow it. */
      readonly stuckAt: Operation<Input, Output>;
      readonly steps: number;
    }
  | { readonly kind: 'undecided'; readonly key: string; readonly steps: number };

/**
 * Checks whether a history is linearizable: whether there is an order of the operations that is valid for the model and in
 * which every operation that returned before another was called precedes it.
 *
 * A depth-first search for this order, with a cache of visited pairs of (ordered operations, state). Operations with unknown
 * outcome may be at any position after their call, or omitted.
 *
 * @see Wing and Gong, Testing and Verifying Concurrent Objects (1993); Lowe, Testing for Linearizability (2017); Horn and
 *   Kroening, Faster linearizability checking via P-compositionality (2015)
 */
export function checkLinearizable<Input, Output, State>(
  operations: readonly Operation<Input, Output>[],
  model: Model<Input, Output, State>,
  options: LinearizableOptions = {},
): LinearizableResult<Input, Output> {
  const groups = new Map<string, Operation<Input, Output>[]>();
  for (const operation of operations) {
    const key = model.keyOf?.(operation.input) ?? '';
    groups.getOrInsert(key, []).push(operation);
  }
  let steps = 0;
  let undecided: LinearizableResult<Input, Output> | undefined;
  for (const [key, group] of groups) {
    const result = new Search(key, model.prune?.(group) ?? group, model, options.stepLimit ?? 5_000_000).run();
    // A violation of another key takes precedence over an undecided search.
    if (result.kind === 'violation') return result;
    if (result.kind === 'undecided') undecided ??= result;
    steps += result.steps;
  }
  return undecided ?? { kind: 'linearizable', steps };
}

/** The call or the return of a completed operation, in a doubly linked list in real-time order. */
interface Mark {
  readonly at: number;
  readonly number: number;
  readonly isCall: boolean;
  previous: Mark | undefined;
  next: Mark | undefined;
}

/** A decision of the search: the operation that was chosen, the state before it, and where to continue after backtracking. */
interface Choice<State> {
  readonly number: number;
  readonly state: State;
  readonly mark: Mark;
  /** If the outcome of the operation is unknown, its index in `#open`. */
  readonly open: number | undefined;
}

/**
 * Completed operations are tried first, in the order of their calls, up to the first return, at which its operation must have
 * been chosen. Operations with unknown outcome are tried only if none of these is valid, and each only directly before an
 * operation whose result it changes. Otherwise each of them would double the duration of the search.
 */
class Search<Input, Output, State> {
  readonly #key: string;
  readonly #operations: readonly Operation<Input, Output>[];
  readonly #model: Model<Input, Output, State>;
  readonly #stepLimit: number;
  readonly #head: Mark = { at: -1, number: -1, isCall: false, previous: undefined, next: undefined };
  readonly #calls: Mark[] = [];
  readonly #returns: Mark[] = [];
  /** Completed operations in the order of their calls, and the index of each in this list. */
  readonly #completed: readonly number[];
  readonly #rank: readonly number[];
  /** Operations with unknown outcome in the order of their calls. */
  readonly #open: readonly number[];
  readonly #placed: Uint8Array;
  readonly #placedOpen: Set<number> = new Set();
  #firstRemaining = 0;
  #remaining: number;

  constructor(
    key: string,
    operations: readonly Operation<Input, Output>[],
    model: Model<Input, Output, State>,
    stepLimit: number,
  ) {
    this.#key = key;
    this.#operations = operations;
    this.#model = model;
    this.#stepLimit = stepLimit;
    this.#placed = new Uint8Array(operations.length);
    const byCall = operations.map((_, number) => number);
    byCall.sort((a, b) => operations[a]!.calledAt - operations[b]!.calledAt);
    this.#completed = byCall.filter((number) => isCompleted(operations[number]!));
    this.#open = byCall.filter((number) => !isCompleted(operations[number]!));
    const rank = operations.map(() => -1);
    for (const [position, number] of this.#completed.entries()) rank[number] = position;
    this.#rank = rank;
    this.#remaining = this.#completed.length;
    this.#link();
  }

  run(): LinearizableResult<Input, Output> {
    const choices: Choice<State>[] = [];
    const seen = new Set<string>();
    let state = this.#model.initial;
    let longest: readonly number[] = [];
    let stuckAt: number | undefined;
    let steps = 0;
    let mark = this.#head.next!;
    let open = 0;
    const advance = (number: number, at: number | undefined): boolean => {
      const { input, output } = this.#operations[number]!;
      const next = synchronous(this.#model.step(state, input, output), 'the step of a model');
      if (next === undefined) return false;
      const printed = this.#model.print(next.state);
      // An operation with unknown outcome that changes neither the state nor the effect of the next operation can be tried
      // later or omitted.
      if (at !== undefined && printed === this.#model.print(state)) return false;
      const before = choices.at(-1);
      if (before?.open !== undefined) {
        const without = this.#model.step(before.state, input, output);
        if (without !== undefined && this.#model.print(without.state) === printed) return false;
      }
      this.#place(number);
      const position = `${this.#describe()}|${printed}`;
      if (seen.has(position)) {
        this.#unplace(number);
        return false;
      }
      seen.add(position);
      choices.push({ number, state, mark, open: at });
      state = next.state;
      return true;
    };
    while (this.#remaining > 0) {
      if (++steps > this.#stepLimit) return { kind: 'undecided', key: this.#key, steps };
      if (mark.isCall) {
        if (advance(mark.number, undefined)) mark = this.#head.next!;
        else mark = mark.next!;
        open = 0;
        continue;
      }
      const candidate = this.#open[open];
      if (candidate !== undefined && this.#operations[candidate]!.calledAt <= mark.at) {
        const at = open++;
        if (this.#placed[candidate] === 0 && advance(candidate, at)) {
          mark = this.#head.next!;
          open = 0;
        }
        continue;
      }
      if (stuckAt === undefined || choices.length > longest.length) {
        longest = choices.map(({ number }) => number);
        stuckAt = mark.number;
      }
      const last = choices.pop();
      if (last === undefined) {
        return {
          kind: 'violation',
          key: this.#key,
          longest: longest.map((number) => this.#operations[number]!),
          stuckAt: this.#operations[stuckAt]!,
          steps,
        };
      }
      state = last.state;
      this.#unplace(last.number);
      mark = last.open === undefined ? last.mark.next! : last.mark;
      open = last.open === undefined ? 0 : last.open + 1;
    }
    return { kind: 'linearizable', steps };
  }

  #link(): void {
    const marks: Mark[] = [];
    for (const number of this.#completed) {
      const { calledAt, returnedAt } = this.#operations[number]!;
      const call: Mark = { at: calledAt, number, isCall: true, previous: undefined, next: undefined };
      const back: Mark = { at: returnedAt, number, isCall: false, previous: undefined, next: undefined };
      this.#calls[number] = call;
      this.#returns[number] = back;
      marks.push(call, back);
    }
    // A call at the same position as a return is concurrent with it, so it is first.
    marks.sort((a, b) => a.at - b.at || Number(b.isCall) - Number(a.isCall));
    let previous = this.#head;
    for (const mark of marks) {
      mark.previous = previous;
      previous.next = mark;
      previous = mark;
    }
  }

  #place(number: number): void {
    this.#placed[number] = 1;
    if (this.#rank[number] === -1) {
      this.#placedOpen.add(number);
      return;
    }
    unlink(this.#calls[number]!);
    unlink(this.#returns[number]!);
    this.#remaining -= 1;
    while (
      this.#firstRemaining < this.#completed.length &&
      this.#placed[this.#completed[this.#firstRemaining]!] === 1
    ) {
      this.#firstRemaining += 1;
    }
  }

  /** Undoes the last {@link #place}. */
  #unplace(number: number): void {
    this.#placed[number] = 0;
    if (this.#rank[number] === -1) {
      this.#placedOpen.delete(number);
      return;
    }
    relink(this.#returns[number]!);
    relink(this.#calls[number]!);
    this.#remaining += 1;
    this.#firstRemaining = Math.min(this.#firstRemaining, this.#rank[number]!);
  }

  /** Encodes the set of chosen operations: the first completed one that remains, chosen ones after it, unknown outcomes. */
  #describe(): string {
    const parts: (number | string)[] = [this.#firstRemaining];
    const placed = this.#completed.length - this.#remaining;
    for (let position = this.#firstRemaining + 1, found = this.#firstRemaining; found < placed; position++) {
      if (this.#placed[this.#completed[position]!] !== 1) continue;
      parts.push(position);
      found += 1;
    }
    if (this.#placedOpen.size > 0) parts.push('?', ...[...this.#placedOpen].sort((a, b) => a - b));
    return parts.join(' ');
  }
}

function isCompleted(operation: Operation<unknown, unknown>): boolean {
  return operation.returnedAt !== Number.POSITIVE_INFINITY;
}

function unlink(mark: Mark): void {
  mark.previous!.next = mark.next;
  if (mark.next !== undefined) mark.next.previous = mark.previous;
}

function relink(mark: Mark): void {
  mark.previous!.next = mark;
  if (mark.next !== undefined) mark.next.previous = mark;
}
