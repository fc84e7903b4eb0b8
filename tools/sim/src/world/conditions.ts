import type { LinkQuality, Range } from '@kontiki/sim';
import { GOOD_LINK, pick } from '@kontiki/sim/internal';
import type { Host } from './host.js';
import type { World } from './world.js';

/** Sets what a fault changes, as long as it lasts. */
type Condition = () => void;

/** Longer delays let more faults fall between two steps of a program. */
const DELAYS: readonly Range[] = [GOOD_LINK.delayMs, GOOD_LINK.delayMs, { min: 0.5, max: 5 }, { min: 2, max: 20 }];
const SYNCS: readonly Range[] = [
  { min: 0.1, max: 0.5 },
  { min: 0.5, max: 10 },
];
const NO_TIME: Range = { min: 0, max: 0 };
const OPERATIONS: readonly Range[] = [NO_TIME, NO_TIME, { min: 0.01, max: 0.3 }];

/** The state of links and disks: what is normal in this run, changed by the faults that last now. They may overlap. */
export class Conditions {
  readonly #world: World;
  readonly #link: LinkQuality;
  readonly #syncMs: Range;
  readonly #operationMs: Range;
  /** As on Linux. Other systems write to the log and then sync it. */
  readonly #grantsDurableWrites: boolean;
  readonly #active = new Set<Condition>();
  /** The hosts whose disks hang. Conditions add to it. */
  readonly frozen: Set<Host> = new Set();

  constructor(world: World) {
    const random = world.randomFor('conditions');
    this.#world = world;
    this.#link = { ...GOOD_LINK, delayMs: pick(random, DELAYS) };
    this.#syncMs = pick(random, SYNCS);
    this.#operationMs = pick(random, OPERATIONS);
    this.#grantsDurableWrites = random.int(4) > 0;
  }

  /** @returns a function that ends it */
  add(condition: Condition): () => void {
    this.#active.add(condition);
    this.apply();
    return () => {
      if (this.#active.delete(condition)) this.apply();
    };
  }

  /** @returns a function that lets the disks go on */
  freeze(hosts: readonly Host[]): () => void {
    return this.add(() => {
      for (const host of hosts) this.frozen.add(host);
    });
  }

  /** To be called also when a host was added. */
  apply(): void {
    const { network } = this.#world.simulation;
    const hosts = [...this.#world.hosts.values()];
    const heldDown = hosts.filter(({ isHeldDown }) => isHeldDown);
    network.heal();
    network.quality = this.#link;
    this.frozen.clear();
    for (const host of hosts) {
      const { disk } = host.machine;
      disk.syncMs = this.#syncMs;
      disk.operationMs = this.#operationMs;
      disk.readMs = NO_TIME;
      disk.grantsDurableWrites = this.#grantsDurableWrites;
      host.busyMs = 0;
      host.lookupMs = 0;
      disk.capacityBytes = Number.POSITIVE_INFINITY;
      host.refused.clear();
      host.isHeldDown = false;
    }
    for (const condition of this.#active) condition();
    for (const host of hosts) host.machine.disk[this.frozen.has(host) ? 'freeze' : 'thaw']();
    for (const host of heldDown) host.start();
  }
}
