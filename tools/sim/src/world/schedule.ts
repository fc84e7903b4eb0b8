import { between, chance, pick } from '@kontiki/sim/internal';
import type { Random } from '@kontiki/std';
import { Conditions } from './conditions.js';
import type { Fault } from './faults.js';
import type { Host } from './host.js';
import type { Plan } from './scenario.js';
import type { World } from './world.js';

/** The length of the phase in which anything may happen. */
const CHAOS_MS = 12_000;

interface PlannedFault {
  readonly id: string;
  readonly kind: string;
  readonly atMs: number;
  readonly lastsMs: number;
}

/** The faults and workloads of a run. They are drawn before it starts, so that some can be left out. */
export class Schedule {
  readonly conditions: Conditions;
  readonly #world: World;
  readonly #faults: Readonly<Record<string, Fault>>;
  readonly #only: ReadonlySet<string> | undefined;
  readonly #maxEvents: number;
  readonly #planned: readonly PlannedFault[];
  readonly #lasting = new Set<AbortController>();

  constructor(world: World, faults: Readonly<Record<string, Fault>>, { only, events }: Plan) {
    this.conditions = new Conditions(world);
    this.#world = world;
    this.#faults = faults;
    this.#maxEvents = events ?? Number.POSITIVE_INFINITY;
    this.#only = only && new Set(only);
    this.#planned = drawFaults(world.randomFor('schedule'), Object.keys(faults)).filter(({ id }) => this.has(id));
  }

  /** Declares an item. @returns false if it is left out */
  has(id: string): boolean {
    if (this.#only?.has(id) === false) return false;
    this.#world.items.push(id);
    return true;
  }

  plans(kind: string): boolean {
    return this.#planned.some((fault) => fault.kind === kind);
  }

  /** Injects the planned faults. @param leader  gets more of them than other hosts */
  async runChaos(leader: () => Host | undefined): Promise<void> {
    const world = this.#world;
    const lastEvent = world.simulation.events + this.#maxEvents;
    const isOver = (): boolean => world.simulation.events >= lastEvent;
    for (const { id, kind, atMs, lastsMs } of this.#planned) {
      world.after(atMs, () => {
        if (isOver()) return;
        const random = world.randomFor(id);
        const hosts = [...world.hosts.values()].filter((host) => host.kind !== 'client' && !host.isDisabled);
        const target = (chance(random, 450) ? leader() : undefined) ?? pick(random, hosts);
        const end = this.#strike(id, kind, target, random, false);
        world.after(lastsMs, end);
      });
    }
    await world.simulation.run(world.nowMs + CHAOS_MS, isOver);
    this.heal();
  }

  /**
   * Gives each host one or two faults that harm no other host, and last until {@link heal}.
   * @param mayDelay  false if raft may have so little in flight that delays limit it to less than the load
   */
  afflict(victims: readonly Host[], mayDelay = true): void {
    const kinds = mayDelay ? [...STOPPING_KINDS, ...DELAYING_KINDS] : STOPPING_KINDS;
    for (const [i, victim] of victims.entries()) {
      for (const id of [`v${i}a`, `v${i}b`]) {
        const random = this.#world.randomFor(id);
        if (id.endsWith('b') && chance(random, 600)) continue;
        if (this.has(id)) this.#strike(id, pick(random, kinds), victim, random, true);
      }
    }
  }

  /** Until {@link heal}, `first` is cut off from some others, and needs `second` for a majority, whose disk hangs. */
  afflictPair(first: Host, second: Host, others: readonly Host[]): void {
    if (!this.has('pair')) return;
    const [world, fault, names] = [this.#world, new AbortController(), others.map(({ name }) => name)];
    world.note('fault', `pair: ${first.name} is cut off from ${names}, and the disk of ${second.name} hangs`);
    const end = this.conditions.add(() => {
      world.simulation.network.partition([first.name], names);
      this.conditions.frozen.add(second);
    });
    fault.signal.addEventListener('abort', end);
    this.#lasting.add(fault);
  }

  /** Ends all faults. */
  heal(): void {
    for (const fault of this.#lasting) fault.abort();
    this.#lasting.clear();
  }

  /** @returns a function that ends it */
  #strike(id: string, kind: string, target: Host, random: Random, isConfined: boolean): () => void {
    const [world, fault] = [this.#world, new AbortController()];
    const { conditions } = this;
    const details = this.#faults[kind]!({ world, conditions, random, target, isConfined, signal: fault.signal });
    if (details === false) return () => {};
    world.count(`fault ${kind}`);
    world.record(kind, target.name);
    world.note('fault', `${id} ${kind}: ${target.name} ${details ?? ''}`);
    this.#lasting.add(fault);
    return () => {
      if (!this.#lasting.delete(fault)) return;
      world.note('fault', `${id} is over`);
      fault.abort();
    };
  }
}

const STOPPING_KINDS = [
  ...['kill', 'power cut', 'crash in recovery', 'pause', 'isolation', 'one-way cut', 'refused links'],
  ...['hanging disk', 'full disk', 'nearly full disk', 'slow name'],
];
const DELAYING_KINDS = ['flapping links', 'slow links', 'lossy links', 'slow disk', 'slow reads', 'busy processor'];

/** Those that show little unless something else happens while they last. */
const LASTING_KINDS = ['ambush', 'ambush', 'ambush', 'leader churn', 'leader churn', 'slow reads', 'busy processor'];

/** A few kinds for each run, because faults of one kind hide errors that another one shows. */
function drawFaults(random: Random, allKinds: readonly string[]): readonly PlannedFault[] {
  const kinds = Array.from({ length: between(random, 1, 6) }, () => pick(random, allKinds));
  const longestMs = pick(random, [1500, 4000, 8000]);
  const times = Array.from({ length: pick(random, [2, 5, 10, 20]) }, () => random.int(CHAOS_MS));
  const planned = times
    .sort((a, b) => a - b)
    .map((atMs, i) => ({
      id: `f${i}`,
      kind: pick(random, kinds),
      atMs,
      lastsMs: random.int(chance(random, 400) ? longestMs / 10 : longestMs),
    }));
  const lasting = { id: `f${times.length}`, kind: pick(random, LASTING_KINDS), atMs: 0, lastsMs: CHAOS_MS };
  if (chance(random, 500)) planned.push(lasting);
  // The next phase then begins with an alarm.
  const last = { id: `f${planned.length}`, kind: 'nearly full disks', atMs: CHAOS_MS - 3000, lastsMs: 3000 };
  return chance(random, 80) ? [...planned, last] : planned;
}
