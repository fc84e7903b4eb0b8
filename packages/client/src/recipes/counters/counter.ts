import { check, checkOptions, type Kind } from '../../arguments.js';
import { REQUEST_OPTIONS, type RequestOptions } from '../../calls/call-executor.js';
import type { Namespace } from '../../kv/namespace.js';
import type { Store } from '../../kv/store.js';
import { type Codec, text } from '../../typed/codec.js';
import { checkNamed } from '../base/named.js';
import { stm } from './stm.js';

/** Integers as decimal text, readable for other clients. */
const integer: Codec<number> = {
  encode: (value) => `${mustBeSafe(value)}`,
  decode: (value) => {
    const digits = text.decode(value);
    // `Number` also accepts spaces, `0x10` and `1e3`.
    return mustBeSafe(/^-?\d+$/.test(digits) ? Number(digits) : Number.NaN);
  },
};

const SUMMAND: Kind = {
  description: 'a whole number; one below 0 takes away',
  accepts: (value) => Number.isSafeInteger(value),
};

/** A counter that many clients can change concurrently. */
export class Counter {
  readonly name: string;
  readonly #numbers: Store<number>;

  /** @internal */
  constructor(space: Namespace, name: string) {
    this.name = name;
    this.#numbers = space.store({ value: integer });
  }

  /** 0 if the key does not exist. */
  async get(options?: RequestOptions): Promise<number> {
    return (await this.#numbers.get(this.name, options))?.value ?? 0;
  }

  /**
   * Adds `by`, which may be negative. The key keeps its lease.
   *
   * @returns the new value
   * @throws EtcdError `MAYBE_APPLIED` if the connection was lost and the outcome is unknown
   */
  async add(by = 1, options: RequestOptions = {}): Promise<number> {
    check('by', by, SUMMAND);
    checkOptions(options, REQUEST_OPTIONS);
    const { name } = this;
    return stm(
      this.#numbers,
      async (tx) => {
        const current = await tx.entry(name);
        const sum = (current?.value ?? 0) + by;
        tx.put(name, sum, { lease: current?.lease === undefined ? undefined : 'keep' });
        return sum;
      },
      options,
    );
  }
}

/** Returns the counter with this name, without a request. Its key contains the number as text. */
export function counter(client: Namespace, name: string): Counter {
  // biome-ignore lint/complexity/noArguments: a parameter would make the mistake legal in TypeScript.
  checkNamed(client, name, arguments[2]);
  return new Counter(client, name);
}

function mustBeSafe(value: number): number {
  if (Number.isSafeInteger(value)) return value;
  throw new TypeError(`${value} is no whole number that can be counted on`);
}
