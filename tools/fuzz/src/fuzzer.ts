import type { Random } from '@kontiki/std';
import type { Coverage } from './coverage.js';
import { mutate } from './mutate.js';
import type { Target } from './target.js';

/** The number of inputs per coverage query. */
const ROUND = 500;

/** An input that caused a failure. */
export interface FailingInput {
  readonly bytes: Uint8Array;
  readonly error: unknown;
}

export interface FuzzerOptions {
  readonly target: Target;
  readonly coverage: Pick<Coverage, 'look'>;
  readonly random: Random;
  /** Inputs that earlier runs kept. */
  readonly corpus: readonly Uint8Array[];
  /** Called with each input that covered new code. */
  keep(bytes: Uint8Array): void;
}

/** Runs a target with mutated inputs, and keeps those that cover new code. */
export class Fuzzer {
  readonly #options: FuzzerOptions;
  readonly #inputs: Uint8Array[] = [];
  #runs = 0;

  constructor(options: FuzzerOptions) {
    this.#options = options;
  }

  get runs(): number {
    return this.#runs;
  }

  /** Runs the known inputs, none of which may fail. */
  async begin(): Promise<FailingInput | undefined> {
    const { target, corpus, coverage } = this.#options;
    for (const bytes of [...(await target.seeds()), ...corpus]) {
      this.#inputs.push(bytes);
      const error = await this.#run(bytes);
      if (error !== undefined) return { bytes, error };
    }
    coverage.look();
    return undefined;
  }

  /** Runs some hundred inputs. @returns the first that failed, minimised */
  async round(): Promise<FailingInput | undefined> {
    const { random, coverage } = this.#options;
    const round: Uint8Array[] = [];
    for (let i = 0; i < ROUND; i++) {
      const bytes = mutate(this.#pick(), this.#pick(), random);
      round.push(bytes);
      const error = await this.#run(bytes);
      if (error !== undefined) return this.#shorten({ bytes, error });
    }
    if (coverage.look(false) > 0) await this.#keepWhatWasNew(round);
    return undefined;
  }

  #pick(): Uint8Array {
    const { random } = this.#options;
    // Half of the time the latest input, which has been mutated least.
    const recent = Math.max(1, this.#inputs.length >> 3);
    const below = random.int(2) === 0 ? recent : this.#inputs.length;
    return this.#inputs[this.#inputs.length - 1 - random.int(below)]!;
  }

  /** One of the inputs covered new code: finds it by bisection. */
  async #keepWhatWasNew(inputs: readonly Uint8Array[]): Promise<void> {
    const { coverage, keep } = this.#options;
    const middle = inputs.length >> 1;
    for (const half of [inputs.slice(0, middle), inputs.slice(middle)]) {
      for (const bytes of half) await this.#run(bytes);
      if (coverage.look(half.length === 1) === 0) continue;
      if (half.length > 1) await this.#keepWhatWasNew(half);
      else {
        this.#inputs.push(half[0]!);
        keep(half[0]!);
      }
    }
  }

  /** Removes parts of the input as long as it still fails. */
  async #shorten(find: FailingInput): Promise<FailingInput> {
    let shortest = find;
    for (let size = find.bytes.length >> 1; size > 0; size >>= 1) {
      for (let at = 0; at < shortest.bytes.length;) {
        const { bytes } = shortest;
        const shorter = Buffer.concat([bytes.subarray(0, at), bytes.subarray(at + size)]);
        const error = await this.#run(shorter);
        if (error === undefined) at += size;
        else shortest = { bytes: shorter, error };
      }
    }
    return shortest;
  }

  async #run(bytes: Uint8Array): Promise<unknown> {
    this.#runs++;
    try {
      // A copy, so that a target that keeps or changes the input does not affect later runs.
      await this.#options.target.run(Uint8Array.from(bytes));
      return undefined;
    } catch (error) {
      return error ?? new Error('threw nothing');
    }
  }
}
