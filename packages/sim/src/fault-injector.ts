import type { Machine } from './machine.js';
import { GOOD_LINK, type LinkQuality } from './network.js';
import { ProcessLifetime } from './process-lifetime.js';
import { between, chance, duration, pick, type Range, shuffle } from './random.js';
import type { Simulation } from './simulation.js';

/**
 * Kinds of faults:
 * - `kill`, `powerCut`: ends a process or cuts the power of a machine; a new process starts later
 * - `blackout`: cuts the power of all machines
 * - `trap`: `kill` or `powerCut` at a random disk call, and so between any two steps of the program
 * - `pause`: suspends a process
 * - `partition`, `isolate`, `oneWay`: cuts links between groups, around one machine, or in single directions
 * - `lossy`, `slowNetwork`: messages are lost and duplicated, or delayed and reordered
 * - `slowDisk`, `failSync`, `fullDisk`: syncs are slow; one sync fails; the disk is full for some time
 * - `clock`: a clock runs fast or slow, and its wall time jumps
 */
export type FaultKind =
  | 'kill'
  | 'powerCut'
  | 'blackout'
  | 'trap'
  | 'pause'
  | 'partition'
  | 'isolate'
  | 'oneWay'
  | 'lossy'
  | 'slowNetwork'
  | 'slowDisk'
  | 'failSync'
  | 'fullDisk'
  | 'clock';

/** A machine for faults, and its process. */
export interface FaultTarget<Address> {
  readonly address: Address;
  readonly machine: Machine;
  /** Called after its process was ended. */
  ended(): void;
  /** Must start a process. Called only if none runs. */
  start(): void;
}

export interface FaultOptions<Address> {
  /** Returns a target that receives more faults than the others, such as the leader. Called before each fault. */
  readonly preferredTarget?: () => FaultTarget<Address> | undefined;
  /** Possible faults, of which a random part is used. Default: all. */
  readonly kinds?: readonly FaultKind[];
  /** Whether all `kinds` are used. Default false. */
  readonly all?: boolean;
  /** Duration of faults. Default 10 to 3,000 ms. */
  readonly lastsMs?: Range;
  /** Range from which the mean interval of each kind is drawn. Default 300 to 10,000 ms. */
  readonly everyMs?: Range;
}

const KINDS: readonly FaultKind[] = [
  'kill',
  'powerCut',
  'blackout',
  'trap',
  'pause',
  'partition',
  'isolate',
  'oneWay',
  'lossy',
  'slowNetwork',
  'slowDisk',
  'failSync',
  'fullDisk',
  'clock',
];

const GOOD_SYNC: Range = { min: 0.1, max: 0.5 };

/** Delays without faults. Longer ones let more faults fall between two steps of a program. */
const NORMAL_DELAYS: readonly Range[] = [GOOD_LINK.delayMs, { min: 0.5, max: 5 }, { min: 2, max: 20 }];
const NORMAL_SYNCS: readonly Range[] = [GOOD_SYNC, GOOD_SYNC, { min: 0.5, max: 10 }];

/**
 * Injects faults on a random schedule. The kinds and their intervals are drawn first, because faults of one kind can hide
 * errors that another reveals. After {@link stop} there are no faults, so that recovery can be tested.
 */
export class FaultInjector<Address, Message> {
  /** The kinds of faults in use, and the mean interval of each in milliseconds. */
  readonly plan: ReadonlyMap<FaultKind, number>;
  readonly #simulation: Simulation<Address, Message>;
  readonly #targets: () => readonly FaultTarget<Address>[];
  readonly #preferredTarget: () => FaultTarget<Address> | undefined;
  readonly #durationMs: Range;
  readonly #life: ProcessLifetime;
  /** The quality of links and disks without faults. */
  readonly #normal: { readonly link: LinkQuality; readonly syncMs: Range };

  /** @param targets returns the machines that can receive a fault; called before each, as the set may change */
  constructor(
    simulation: Simulation<Address, Message>,
    targets: () => readonly FaultTarget<Address>[],
    options: FaultOptions<Address> = {},
  ) {
    const { random } = simulation;
    const { kinds = KINDS, all = false } = options;
    const everyMs = options.everyMs ?? { min: 300, max: 10_000 };
    this.#simulation = simulation;
    this.#targets = targets;
    this.#preferredTarget = options.preferredTarget ?? (() => undefined);
    this.#life = new ProcessLifetime(simulation.timeline);
    this.#durationMs = options.lastsMs ?? { min: 10, max: 3_000 };
    this.#normal = {
      link: { ...GOOD_LINK, delayMs: pick(random, NORMAL_DELAYS) },
      syncMs: pick(random, NORMAL_SYNCS),
    };
    const plan = new Map<FaultKind, number>();
    for (const kind of kinds) {
      const picked = chance(random, 400);
      const meanMs = duration(random, everyMs);
      // These faults stop most other activity, so they are rarer.
      const rare = kind === 'blackout' || kind === 'failSync' || kind === 'fullDisk';
      if (picked || all) plan.set(kind, rare ? meanMs * 3 : meanMs);
    }
    this.plan = plan;
  }

  start(): void {
    this.#simulation.network.quality = this.#normal.link;
    for (const { machine } of this.#targets()) machine.disk.syncMs = this.#normal.syncMs;
    for (const [kind, meanMs] of this.plan) this.#schedule(kind, meanMs);
  }

  /** Ends all faults: restores links, disks and clocks, and starts processes on machines that are down. */
  stop(): void {
    this.#life.end();
    const { network } = this.#simulation;
    network.heal();
    network.quality = GOOD_LINK;
    this.#simulation.record('quiet');
    for (const target of this.#targets()) {
      const { disk } = target.machine;
      disk.syncMs = GOOD_SYNC;
      disk.capacityBytes = Number.POSITIVE_INFINITY;
      disk.failSyncs(0);
      disk.clearIntercept();
      target.machine.process?.clock.drift(1);
      if (target.machine.process === undefined) this.#start(target);
    }
  }

  /** Injects one fault immediately, in addition to the schedule. No effect after {@link stop}. */
  inject(kind: FaultKind, target: FaultTarget<Address>): void {
    if (this.#life.alive) this.#inject(kind, target);
  }

  #schedule(kind: FaultKind, meanMs: number): void {
    this.#life.after(duration(this.#simulation.random, { min: meanMs * 0.2, max: meanMs * 1.8 }), () => {
      const target = this.#choose();
      if (target !== undefined) this.#inject(kind, target);
      this.#schedule(kind, meanMs);
    });
  }

  #choose(): FaultTarget<Address> | undefined {
    const { random } = this.#simulation;
    const targets = this.#targets();
    const preferred = chance(random, 400) ? this.#preferredTarget() : undefined;
    return preferred ?? (targets.length > 0 ? pick(random, targets) : undefined);
  }

  #inject(kind: FaultKind, target: FaultTarget<Address>): void {
    const { random, network } = this.#simulation;
    const targets = this.#targets();
    const { machine } = target;
    const durationMs = this.#drawDuration();
    switch (kind) {
      case 'kill':
      case 'powerCut':
        this.#endProcess(target, kind, durationMs);
        break;
      case 'blackout':
        this.#simulation.record('blackout');
        for (const each of targets) this.#endProcess(each, 'powerCut', this.#drawDuration());
        break;
      case 'trap': {
        const how = chance(random, 500) ? 'kill' : 'powerCut';
        machine.disk.interceptCall(between(random, 1, 40), () => this.#endProcess(target, how, durationMs));
        break;
      }
      case 'pause':
        this.#simulation.record('pause', machine.name, durationMs);
        machine.pause(this.#simulation.nowMs + durationMs);
        break;
      case 'partition': {
        const order = shuffle(random, targets);
        const split = between(random, 1, Math.max(1, order.length - 1));
        const groups = [order.slice(0, split), order.slice(split)];
        this.#simulation.record(
          'partition',
          groups.map((group) => group.map((each) => each.machine.name).join()).join(' | '),
        );
        network.partition(...groups.map((group) => group.map(({ address }) => address)));
        this.#later(durationMs, () => this.#heal());
        break;
      }
      case 'isolate': {
        const others = targets.filter((each) => each !== target).map(({ address }) => address);
        this.#simulation.record('isolate', machine.name);
        network.partition([target.address], others);
        this.#later(durationMs, () => this.#heal());
        break;
      }
      case 'oneWay': {
        for (let links = between(random, 1, targets.length); links > 0; links--) {
          const [from, to] = [pick(random, targets), pick(random, targets)];
          if (from === to) continue;
          this.#simulation.record('cut', from.machine.name, to.machine.name);
          network.cut(from.address, to.address);
        }
        this.#later(durationMs, () => this.#heal());
        break;
      }
      case 'lossy':
      case 'slowNetwork':
        network.quality = this.#badQuality(kind);
        this.#simulation.record(kind);
        this.#later(durationMs, () => {
          network.quality = this.#normal.link;
        });
        break;
      case 'slowDisk':
        this.#simulation.record(kind, machine.name);
        machine.disk.syncMs = { min: 1, max: between(random, 10, 1_000) };
        this.#later(durationMs, () => {
          machine.disk.syncMs = this.#normal.syncMs;
        });
        break;
      case 'failSync':
        this.#simulation.record(kind, machine.name);
        machine.disk.failSyncs(1);
        break;
      case 'fullDisk':
        this.#simulation.record(kind, machine.name);
        machine.disk.capacityBytes = machine.disk.usedBytes + random.int(500);
        this.#later(durationMs, () => {
          machine.disk.capacityBytes = Number.POSITIVE_INFINITY;
        });
        break;
      case 'clock':
        this.#simulation.record(kind, machine.name);
        machine.process?.clock.drift(between(random, 70, 140) / 100);
        machine.process?.clock.jump(between(random, -3_600_000, 3_600_000));
        break;
    }
  }

  #badQuality(kind: 'lossy' | 'slowNetwork'): LinkQuality {
    const { random } = this.#simulation;
    const lossy = kind === 'lossy';
    return {
      delayMs: lossy ? { min: 0.2, max: 5 } : { min: between(random, 0, 20), max: between(random, 20, 400) },
      slowPerMille: random.int(50),
      lossPerMille: lossy ? between(random, 1, 300) : 0,
      duplicatePerMille: lossy ? random.int(200) : random.int(20),
      ordered: chance(random, 300),
    };
  }

  #heal(): void {
    this.#simulation.record('heal');
    this.#simulation.network.heal();
  }

  #endProcess(target: FaultTarget<Address>, how: 'kill' | 'powerCut', downMs: number): void {
    const { machine } = target;
    const ran = machine.process !== undefined;
    this.#simulation.record(how, machine.name);
    if (how === 'kill') machine.kill();
    else machine.powerCut();
    if (!ran) return;
    target.ended();
    this.#later(downMs, () => {
      if (machine.process === undefined) this.#start(target);
    });
  }

  #start(target: FaultTarget<Address>): void {
    this.#simulation.record('start', target.machine.name);
    target.start();
  }

  #drawDuration(): number {
    const { random } = this.#simulation;
    // Mostly short, sometimes long, sometimes 0.
    const { min, max } = this.#durationMs;
    return chance(random, 100) ? 0 : duration(random, { min, max: chance(random, 700) ? min + (max - min) / 5 : max });
  }

  #later(delayMs: number, act: () => void): void {
    this.#life.after(delayMs, act);
  }
}
