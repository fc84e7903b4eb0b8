import { type BinaryWriter, rpc } from '@kontiki/proto';
import { CompareTag } from '@kontiki/proto/tags';
import { COUNT, check } from '../arguments.js';
import { EtcdError } from '../errors.js';
import type { Codec } from '../typed/codec.js';
import { LEASE_ID } from '../values/ids.js';
import { isRange, type Key, type Target } from '../values/key.js';
import type { Format } from '../wire/format.js';

/** A condition of a transaction. */
export interface Condition {
  /** Writes the fields of a Compare. @internal */
  readonly write: (writer: BinaryWriter) => void;
}

/** Comparison operators. */
export interface Comparable<T> {
  /** Equal. */
  eq(value: T): Condition;
  /** Not equal. */
  ne(value: T): Condition;
  /** Greater than `value`. */
  gt(value: T): Condition;
  /** Less than `value`. */
  lt(value: T): Condition;
}

/**
 * Conditions on keys. For a range, every key must meet them. A key that does not exist has 0 for every number and no
 * value, so no comparison of its value is true.
 */
export class Conditions<In, K extends Key> {
  readonly #format: Format<unknown, In, K>;

  constructor(format: Format<unknown, In, K>) {
    this.#format = format;
  }

  /** The key exists. */
  exists(key: Key): Condition {
    this.#format.scope.check(key);
    return this.create(key).gt(0);
  }

  /** The key does not exist. */
  missing(key: Key): Condition {
    this.#format.scope.check(key);
    return this.create(key).eq(0);
  }

  /** Revision of the latest put. */
  mod(target: Target): Comparable<number> {
    return this.#compare(target, Targets.MOD, (revision) => {
      check('revision', revision, COUNT);
      return (writer) => writer.tag(CompareTag.modRevision).int64Number(revision);
    });
  }

  /** Revision of the put that created the key. */
  create(target: Target): Comparable<number> {
    return this.#compare(target, Targets.CREATE, (revision) => {
      check('revision', revision, COUNT);
      return (writer) => writer.tag(CompareTag.createRevision).int64Number(revision);
    });
  }

  /** Number of puts since the key was created. */
  version(target: Target): Comparable<number> {
    return this.#compare(target, Targets.VERSION, (version) => {
      check('version', version, COUNT);
      return (writer) => writer.tag(CompareTag.version).int64Number(version);
    });
  }

  /** The lease id; 0n if there is none. */
  lease(target: Target): Comparable<bigint> {
    return this.#compare(target, Targets.LEASE, (id) => {
      check('lease', id, LEASE_ID);
      return (writer) => writer.tag(CompareTag.lease).int64(id);
    });
  }

  /** The encoded value, compared byte by byte. */
  value(target: Target): Comparable<In> {
    return this.#compare(target, Targets.VALUE, (value, result) => {
      const encoded = this.#format.encode(isRange(target) ? '' : target, value);
      if (result === Results.GREATER || result === Results.LESS) refuseJsonNumber(value, this.#format.codec);
      return (writer) =>
        typeof encoded === 'string'
          ? writer.tag(CompareTag.value).string(encoded)
          : writer.tag(CompareTag.value).bytes(encoded);
    });
  }

  /** @param operandOf  checks the operand and returns a function that writes it */
  #compare<T>(
    target: Target,
    field: number,
    operandOf: (value: T, result: number) => (writer: BinaryWriter) => unknown,
  ): Comparable<T> {
    const { key, end } = this.#format.scope.span(target);
    const condition =
      (result: number) =>
      (value: T): Condition => {
        const writeOperand = operandOf(value, result);
        return {
          write: (writer) => {
            writer
              .tag(CompareTag.result)
              .int32(result)
              .tag(CompareTag.target)
              .int32(field)
              .tag(CompareTag.key)
              .bytes(key);
            writeOperand(writer);
            if (end !== undefined) writer.tag(CompareTag.rangeEnd).bytes(end);
          },
        };
      };
    return {
      eq: condition(Results.EQUAL),
      ne: condition(Results.NOT_EQUAL),
      gt: condition(Results.GREATER),
      lt: condition(Results.LESS),
    };
  }
}

/** Servers compare bytes, so 10 would be less than 9. */
function refuseJsonNumber(value: unknown, { isJson }: Codec<unknown, never>): void {
  if (!isJson || typeof value !== 'number') return;
  const remedy = 'read the key, compare its value, and write with update or stm';
  throw new EtcdError('INVALID_ARGUMENT', `gt and lt compare a value as text, not as a number: ${remedy}`);
}

const Results = rpc.Compare_CompareResult;
const Targets = rpc.Compare_CompareTarget;
