import { BinaryReader, BinaryWriter } from '@kontiki/proto';
import { RequestOpTag, TxnRequestTag, TxnResponseTag } from '@kontiki/proto/tags';
import { CALLBACK, check, checkOptions, type Kind, listOf, made } from '../arguments.js';
import { type CallExecutor, type Method, REQUEST_OPTIONS, type RequestOptions } from '../calls/call-executor.js';
import { EtcdError } from '../errors.js';
import type { Key } from '../values/key.js';
import type { Format } from '../wire/format.js';
import { readRevision } from '../wire/header.js';
import { type Condition, Conditions } from './condition.js';
import { type Op, Ops, stepKind } from './op.js';

/** The results of operations, in order. */
export type Results<Steps extends readonly Op[]> = {
  readonly [Step in keyof Steps]: Steps[Step] extends Op<infer Result> ? Result : never;
};

/** Result of a transaction. Without conditions, `succeeded` is always true. */
export type TxnResult<
  Then extends readonly Op[] = readonly Op[],
  Else extends readonly Op[] = readonly Op[],
  HasIf extends boolean = boolean,
> =
  | { readonly succeeded: true; readonly revision: number; readonly results: Results<Then> }
  | (HasIf extends true
      ? { readonly succeeded: false; readonly revision: number; readonly results: Results<Else> }
      : never);

interface Branches<Then, Else> {
  readonly conditions: readonly Condition[];
  readonly success: Then;
  readonly failure: Else;
}

const TXN: Method = { path: '/etcdserverpb.KV/Txn', isRepeatable: false, hasRevision: true, isLinearizable: true };
const READING_TXN: Method = { path: '/etcdserverpb.KV/Txn', isRepeatable: true, hasRevision: true };

const hint = (value: unknown): string | undefined =>
  value instanceof Promise ? 'The function must not be async' : undefined;
const CONDITION: Kind = {
  ...made('a condition such as t.mod(key).eq(revision)', 'write'),
  hint: (value) => (typeof value === 'boolean' ? 'Instead of held.isHeld, pass held.guard' : undefined),
};
const CONDITIONS = { ...listOf(CONDITION), hint };
const STEPS = { ...listOf(stepKind('t.put(key, value)')), hint };

/**
 * Builds a transaction of conditions and operations, applied in one revision. Immutable: each method returns a new
 * transaction, so a common part can be reused. Only the empty one from `txn()` can be used just once.
 */
export class Txn<
  V,
  In,
  K extends Key,
  Then extends readonly Op[] = readonly [],
  Else extends readonly Op[] = readonly [],
  HasIf extends boolean = false,
> {
  readonly #calls: CallExecutor;
  readonly #format: Format<V, In, K>;
  readonly #branches: Branches<Then, Else>;
  /** Whether this is the empty transaction of `txn()`, and a method has returned another one. */
  #isSpent = false;
  readonly #isInitial: boolean;

  constructor(calls: CallExecutor, format: Format<V, In, K>, branches: Branches<Then, Else>, isInitial = true) {
    this.#isInitial = isInitial;
    this.#calls = calls;
    this.#format = format;
    this.#branches = branches;
  }

  /** Adds conditions. All must be true. */
  if(conditions: (t: Conditions<In, K>) => readonly Condition[]): Txn<V, In, K, Then, Else, true> {
    check('conditions', conditions, CALLBACK);
    const added = conditions(new Conditions(this.#format));
    check('what `if` is given', added, CONDITIONS);
    return this.#with({ ...this.#branches, conditions: [...this.#branches.conditions, ...added] });
  }

  /** The steps when the conditions hold, after those given before. */
  // biome-ignore lint/suspicious/noThenProperty: the usual name for it; awaiting a transaction throws.
  then<const Steps extends readonly Op[]>(
    steps: (t: Ops<V, In, K>) => Steps,
    ...awaited: readonly never[]
  ): Txn<V, In, K, readonly [...Then, ...Steps], Else, HasIf> {
    // `await` takes whatever has a `then` for a promise, and calls it with two functions.
    if (awaited.length > 0) throw new EtcdError('INVALID_ARGUMENT', 'a transaction is sent by commit(): await that');
    return this.#with({ ...this.#branches, success: [...this.#branches.success, ...this.#steps(steps)] });
  }

  /** Adds operations for the case that a condition is false. */
  else<const Steps extends readonly Op[]>(
    steps: (t: Ops<V, In, K>) => Steps,
  ): Txn<V, In, K, Then, readonly [...Else, ...Steps], HasIf> {
    return this.#with({ ...this.#branches, failure: [...this.#branches.failure, ...this.#steps(steps)] });
  }

  /**
   * Sends the transaction.
   *
   * @throws EtcdError `MAYBE_APPLIED` if the outcome is unknown. A transaction whose conditions are false after it was
   * applied can be committed again.
   */
  async commit(options?: RequestOptions): Promise<TxnResult<Then, Else, HasIf>> {
    if (options !== undefined) checkOptions(options, REQUEST_OPTIONS);
    this.#checkUnspent();
    const writer = new BinaryWriter();
    this.#write(writer);
    const message = writer.finish();
    const isRead = [...this.#branches.success, ...this.#branches.failure].every((op) => op.isRead);
    const answer = await this.#calls.unary(isRead ? READING_TXN : TXN, message, options);
    return this.#read(new BinaryReader(answer), answer.length, false);
  }

  /** As an operation of another transaction; see {@link Ops.txn}. @internal */
  toOp(): Op<TxnResult<Then, Else, HasIf>> {
    this.#checkUnspent();
    return {
      // Servers treat a nested transaction as a write.
      isRead: false,
      write: (writer) => {
        this.#write(writer.tag(RequestOpTag.requestTxn).fork());
        writer.join();
      },
      read: (reader, length, hasWritten) => this.#read(reader, length, hasWritten),
    };
  }

  #steps<Steps extends readonly Op[]>(steps: (t: Ops<V, In, K>) => Steps): Steps {
    check('steps', steps, CALLBACK);
    const added = steps(new Ops(this.#format));
    check('what `then` or `else` is given', added, STEPS);
    return added;
  }

  #with<T extends readonly Op[], E extends readonly Op[], H extends boolean>(
    branches: Branches<T, E>,
  ): Txn<V, In, K, T, E, H> {
    this.#checkUnspent();
    this.#isSpent = this.#isInitial;
    return new Txn(this.#calls, this.#format, branches, false);
  }

  /** A program that takes the builder for mutable would send a transaction without its conditions. */
  #checkUnspent(): void {
    if (!this.#isSpent) return;
    const problem = 'the result of txn() can be used once, because if, then and else return a new transaction';
    const remedy = 'use their result, as in txn = txn.if(…), and begin each alternative with txn()';
    throw new EtcdError('INVALID_ARGUMENT', `${problem}: ${remedy}`);
  }

  #write(writer: BinaryWriter): void {
    const { conditions, success, failure } = this.#branches;
    writeAll(writer, TxnRequestTag.compare, conditions);
    writeAll(writer, TxnRequestTag.success, success);
    writeAll(writer, TxnRequestTag.failure, failure);
  }

  #read(reader: BinaryReader, length: number, hasOuterWritten: boolean): TxnResult<Then, Else, HasIf> {
    const outer = reader.enter(length);
    let revision = 0;
    let succeeded = false;
    let hasWritten: boolean | undefined;
    const results: unknown[] = [];
    while (reader.pos < reader.end) {
      const tag = reader.tag();
      if (tag === TxnResponseTag.header) revision = readRevision(reader);
      else if (tag === TxnResponseTag.succeeded) succeeded = reader.bool();
      else if (tag === TxnResponseTag.responses) {
        const ops = succeeded ? this.#branches.success : this.#branches.failure;
        hasWritten ??= hasOuterWritten || ops.some(({ isRead }) => !isRead);
        const op = ops[results.length];
        if (op === undefined) throw new EtcdError('INTERNAL', 'the server answered more steps than it was sent');
        const around = reader.enter(reader.length());
        // The type of the response follows from the operation.
        reader.tag();
        results.push(op.read(reader, reader.length(), hasWritten));
        reader.leave(around);
      } else reader.skip(tag);
    }
    reader.leave(outer);
    return { succeeded, revision, results } as unknown as TxnResult<Then, Else, HasIf>;
  }
}

function writeAll(writer: BinaryWriter, tag: number, parts: readonly (Condition | Op)[]): void {
  for (const part of parts) {
    part.write(writer.tag(tag).fork());
    writer.join();
  }
}
