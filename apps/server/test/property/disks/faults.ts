import type { Random } from '@kontiki/std';
import type { PowerCutMode } from '@kontiki/std/testing';
import type { Machine } from '@kontiki-tools/sim';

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
  readonly #machine: Machine;
  #ordered: { readonly fault: Fault; after: number } | undefined;
  /** An operation has failed since the last start: the process may end by itself, or not start. */
  hasFailed = false;

  constructor(machine: Machine, random: Random, counts: Record<Fault, number>) {
    this.#random = random;
    this.counts = counts;
    this.#machine = machine;
    machine.onDisk = ({ kind, path }) => this.#before(kind, path);
  }

  get isOrdered(): boolean {
    return this.#ordered !== undefined;
  }

  get isFull(): boolean {
    return this.#machine.disk.capacityBytes !== Number.POSITIVE_INFINITY;
  }

  order(fault: Fault): void {
    if (fault === 'full disk') {
      const used = this.#machine.disk.paths().reduce((sum, path) => sum + this.#machine.disk.contents(path).length, 0);
      this.#machine.disk.capacityBytes = used + this.#random.int(6000);
      this.hasFailed = true;
      this.counts[fault]++;
    } else this.#ordered = { fault, after: this.#random.int(120) };
  }

  /** No more faults, and there is room again. */
  stop(): void {
    this.#ordered = undefined;
    this.#machine.disk.capacityBytes = Number.POSITIVE_INFINITY;
  }

  #before(kind: string, path: string): void {
    const ordered = this.#ordered;
    if (ordered === undefined || ordered.after-- > 0) return;
    const { fault } = ordered;
    if (fault === 'failed sync' && kind !== 'datasync') return;
    if (fault === 'failed operation' && RELIABLE.has(kind)) return;
    this.#ordered = undefined;
    this.counts[fault]++;
    if (fault === 'kill') return this.#machine.kill();
    if (fault === 'power cut') {
      this.#machine.powerCutMode = TEARS[this.#random.int(TEARS.length)]!;
      return this.#machine.kill('power cut');
    }
    this.hasFailed = true;
    throw Object.assign(new Error(`EIO: ${kind} '${path}'`), { code: 'EIO', path });
  }
}
