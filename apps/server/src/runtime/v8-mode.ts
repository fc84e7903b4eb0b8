import type { Clock, Timer } from '@kontiki/std';
import { heapGrowthPercent } from './heap-growth.js';
import { detectLoad, type LoadDetectorOptions } from './load-detector.js';
import type { V8Flags } from './v8-flags.js';

/** CPU time that is no load: for the start, and at once afterwards. */
const START_BURST_MS = 1_000;
const BURST_MS = 60;
/** Releasing memory takes tens of milliseconds. The first clients should not wait for that, and a busy member does without. */
const RELEASE_AFTER_MS = 1_000;
const HEAP_CHECK_MS = 500;

export interface V8ModePorts extends Omit<LoadDetectorOptions, 'burstMs'> {
  readonly clock: Clock;
  /** The size of the objects in the old generation. */
  heapBytes(): number;
  setFlag(flag: string): void;
  /** Must collect all garbage, and return the free memory to the system. */
  releaseMemory(): Promise<void>;
}

/**
 * Keeps a process small until it has work to do: V8 only interprets, and its young generation does not grow. The compilers and their memory would be a
 * fifth of an idle member.
 *
 * States: small -> fast, by load or by {@link speedUp}. There is no way back: the memory would not be returned.
 */
export class V8Mode {
  readonly #flags: V8Flags;
  readonly #ports: V8ModePorts;
  #detector: Timer | undefined;
  #isFast: boolean;
  #isServing = false;

  /** @param flags  `always` and `small` must be set */
  constructor(flags: V8Flags, ports: V8ModePorts) {
    this.#flags = flags;
    this.#ports = ports;
    this.#isFast = flags.small.length === 0;
    this.#awaitLoad(START_BURST_MS);
  }

  speedUp(): void {
    if (this.#isFast) return;
    this.#isFast = true;
    this.#detector?.cancel();
    this.#set(this.#flags.fast);
    if (this.#isServing) this.#limitHeapGrowth();
  }

  /**
   * Must be called when the start is complete. Releases what only the start needed.
   * @param saveCode  runs with the flags of a start, because V8 refuses compiled code that was saved with others
   */
  started(saveCode: () => void = () => {}): void {
    const { small, fast, serving } = this.#flags;
    this.#detector?.cancel();
    this.#isServing = true;
    if (this.#isFast) this.#set(small);
    saveCode();
    this.#set(serving);
    if (!this.#isFast) {
      this.#awaitLoad(BURST_MS);
      this.#ports.clock.after(RELEASE_AFTER_MS, () => void this.#releaseMemory());
    } else if (fast.length > 0) {
      this.#set(fast);
      this.#limitHeapGrowth();
    }
  }

  #limitHeapGrowth(): void {
    const { clock, setFlag, heapBytes } = this.#ports;
    clock.every(HEAP_CHECK_MS, () => setFlag(`--heap-growing-percent=${heapGrowthPercent(heapBytes())}`));
  }

  async #releaseMemory(): Promise<void> {
    if (this.#isFast) return;
    this.#detector?.cancel();
    await this.#ports.releaseMemory();
    this.#awaitLoad(BURST_MS);
  }

  #awaitLoad(burstMs: number): void {
    if (!this.#isFast) this.#detector = detectLoad({ ...this.#ports, burstMs }, () => this.speedUp());
  }

  #set(flags: readonly string[]): void {
    for (const flag of flags) this.#ports.setFlag(flag);
  }
}
