import { type Random, SeededRandom } from '@kontiki/std';
import type { MemoryFileSystem, PowerCutMode } from '@kontiki/std/testing';

/**
 * - `kill`: the process ends; what it wrote can be read.
 * - `power cut`: what was not synced is lost, kept, torn or out of order.
 * - `failed sync`: the error is reported once, and the pages are called clean without having been written.
 * - `failed operation`: any other operation fails once; a write may have been done in part.
 * - `full disk`: nothing more fits until somebody makes room.
 */
export const FAULTS = ['kill', 'power cut', 'failed sync', 'failed operation', 'full disk'] as const;
export type Fault = (typeof FAULTS)[number];

const TEARS: readonly PowerCutMode[] = ['any', 'any', 'lost', 'kept', 'bytes', 'sectors'];
/** A member asks these at moments in which an error means nothing but that it cannot go on. */
const RELIABLE: ReadonlySet<string> = new Set(['close']);

/** Faults of one disk, each some operations after it was ordered. */
export class DiskFaults {
  /** How many of each have happened. */
  readonly counts: Record<Fault, number>;
  readonly #random: Random;
  #disk!: MemoryFileSystem;
  #ordered: { readonly fault: Fault; after: number } | undefined;
  /** Called with what the next process finds, when the present one ends with its machine or by a signal. */
  #onEnd: (found: MemoryFileSystem) => void = () => {};
  /** An operation has failed since the disk was attached: the process may end by itself, or not start. */
  hasFailed = false;

  constructor(random: Random, counts: Record<Fault, number>) {
    this.#random = random;
    this.counts = counts;
  }

  get isOrdered(): boolean {
    return this.#ordered !== undefined;
  }

  attach(disk: MemoryFileSystem, onEnd: (found: MemoryFileSystem) => void): void {
    this.#disk = disk;
    this.#onEnd = onEnd;
    this.hasFailed = disk.capacityBytes !== Number.POSITIVE_INFINITY;
    disk.before = ({ kind, path }) => this.#before(kind, path);
  }

  order(fault: Fault): void {
    if (fault === 'full disk') {
      const used = this.#disk.paths().reduce((sum, path) => sum + this.#disk.contents(path).length, 0);
      this.#disk.capacityBytes = used + this.#random.int(6000);
      this.hasFailed = true;
      this.counts[fault]++;
    } else this.#ordered = { fault, after: this.#random.int(120) };
  }

  /** No more faults, and there is room again. */
  stop(): void {
    this.#ordered = undefined;
    this.#disk.capacityBytes = Number.POSITIVE_INFINITY;
  }

  #before(kind: string, path: string): void {
    const ordered = this.#ordered;
    if (ordered === undefined || ordered.after-- > 0) return;
    const { fault } = ordered;
    if (fault === 'failed sync' && kind !== 'datasync') return;
    if (fault === 'failed operation' && RELIABLE.has(kind)) return;
    this.#ordered = undefined;
    this.counts[fault]++;
    if (fault === 'kill') return this.#onEnd(this.#disk.restart());
    if (fault === 'power cut') {
      const tear = TEARS[this.#random.int(TEARS.length)]!;
      return this.#onEnd(this.#disk.powerCut(new SeededRandom(this.#random.int(2 ** 31)), tear));
    }
    this.hasFailed = true;
    throw Object.assign(new Error(`EIO: ${kind} '${path}'`), { code: 'EIO', path });
  }
}
