import type { LinkQuality } from '@kontiki/sim';
import { between, chance, GOOD_LINK, pick, shuffle } from '@kontiki/sim/internal';
import type { Random } from '@kontiki/std';
import type { Conditions } from './conditions.js';
import type { Host } from './host.js';
import type { World } from './world.js';

/** One occurrence of a fault. */
export interface Strike {
  readonly world: World;
  readonly conditions: Conditions;
  readonly random: Random;
  readonly target: Host;
  /** Whether it must harm no other host than its target. */
  readonly isConfined: boolean;
  /** Aborted when the fault is over. */
  readonly signal: AbortSignal;
}

/** Starts a fault. @returns details for the timeline; false if it is not possible now */
export type Fault = (strike: Strike) => string | false | undefined;

const PAUSE_STEP_MS = 50;

/** Applies a condition until the fault is over. */
function lasting({ conditions, signal }: Strike, condition: () => void): undefined {
  signal.addEventListener('abort', conditions.add(condition));
}

/** Calls `step` until the fault is over. It returns the time until its next call. */
function repeating({ world, signal }: Strike, step: () => number): undefined {
  const next = (): void => {
    if (!signal.aborted) world.after(step(), next);
  };
  next();
}

/** All other hosts, or a random part of them. */
function othersOf({ world, random, target }: Strike): readonly Host[] {
  const isAll = chance(random, 500);
  return [...world.hosts.values()].filter((host) => host !== target && (isAll || chance(random, 500)));
}

function names(hosts: readonly Host[]): string {
  return hosts.map(({ name }) => name).join();
}

function cut({ world }: Strike, from: readonly Host[], to: readonly Host[]): void {
  for (const one of from) for (const other of to) world.simulation.network.cut(one.name, other.name);
}

function degrade(strike: Strike, quality: LinkQuality): string {
  const { world, target } = strike;
  const others = othersOf(strike);
  lasting(strike, () => {
    for (const { name } of others) {
      world.simulation.network.setQuality(target.name, name, quality);
      world.simulation.network.setQuality(name, target.name, quality);
    }
  });
  return `to ${names(others)}`;
}

function takeDown(strike: Strike, host: Host, how: 'kill' | 'power cut'): undefined {
  host.end(how);
  lasting(strike, () => {
    host.isHeldDown = true;
  });
}

/** Ends the process instead of one of the next calls of its disk. */
export function crashAtCall({ random, signal }: Strike, host: Host, maxCalls: number): undefined {
  const [nth, how] = [between(random, 1, maxCalls), pick(random, ['kill', 'power cut'] as const)];
  host.machine.disk.interceptCall(nth, () => {
    if (!signal.aborted) host.end(how, `${how} at call ${nth} of the disk`);
  });
}

function failCall({ random, target, signal }: Strike, isSync: boolean): undefined {
  const { disk } = target.machine;
  // The log has far more syncs than the database.
  const ending = isSync && chance(random, 600) ? '.kvs' : '';
  let calls = ending !== '' ? 0 : isSync ? random.int(5) : random.int(40);
  disk.before = (operation, path) => {
    if (!path.endsWith(ending)) return;
    if (signal.aborted || operation === 'close' || (isSync && operation !== 'datasync') || calls-- !== 0) return;
    target.process!.hasDiskFailed = true;
    target.world.note(target.name, `EIO at ${operation} of ${path}`);
    // Only a power cut shows whether the program has trusted a later sync.
    if (isSync) target.world.after(between(random, 800, 3000), () => target.end('power cut'));
    if (isSync) return disk.failSyncs(1);
    throw Object.assign(new Error(`EIO: ${operation} '${path}'`), { code: 'EIO', path });
  };
}

function limitSpace(strike: Strike, freeBytes: number): undefined {
  const { disk } = strike.target.machine;
  const capacityBytes = disk.usedBytes + freeBytes;
  lasting(strike, () => {
    disk.capacityBytes = Math.min(disk.capacityBytes, capacityBytes);
  });
}

/** The faults of machines and links, by their names. Those that destroy data need an operator, and belong to a world. */
export const MACHINE_FAULTS: Readonly<Record<string, Fault>> = {
  kill: (strike) => takeDown(strike, strike.target, 'kill'),
  'power cut': (strike) => takeDown(strike, strike.target, 'power cut'),
  blackout(strike) {
    if (strike.isConfined) return false;
    for (const host of strike.world.hosts.values()) if (host.kind === 'member') takeDown(strike, host, 'power cut');
    return undefined;
  },
  'crash at a disk call': (strike) => crashAtCall(strike, strike.target, 40),
  'crash in recovery'(strike) {
    const { target, signal } = strike;
    target.end('kill');
    target.onBoot = () => {
      if (!signal.aborted) crashAtCall(strike, target, 90);
    };
    return undefined;
  },
  'busy processor'(strike) {
    const busyMs = pick(strike.random, [5, 30, 100]);
    lasting(strike, () => {
      strike.target.busyMs = busyMs;
    });
    return `for up to ${busyMs} ms`;
  },
  pause: (strike) =>
    repeating(strike, () => {
      strike.target.machine.pause(strike.world.nowMs + PAUSE_STEP_MS + 1);
      return PAUSE_STEP_MS;
    }),
  'clock jump'({ random, target }) {
    const byMs = between(random, -3_600_000, 3_600_000);
    target.process?.clock.jump(byMs);
    return `by ${byMs} ms`;
  },
  'clock drift'({ random, target, signal }) {
    const clock = target.process?.clock;
    const rate = 1 + (MAX_DRIFT * between(random, -100, 100)) / 100;
    clock?.drift(rate);
    signal.addEventListener('abort', () => clock?.drift(1));
    return `to the rate ${rate.toFixed(3)}`;
  },

  partition(strike) {
    if (strike.isConfined || strike.world.hosts.size < 2) return false;
    const hosts = shuffle(strike.random, [...strike.world.hosts.values()]);
    const inside = hosts.splice(0, between(strike.random, 1, hosts.length - 1));
    lasting(strike, () => {
      cut(strike, inside, hosts);
      cut(strike, hosts, inside);
    });
    return `${names(inside)} | ${names(hosts)}`;
  },
  /** From the other members: clients still reach it. */
  isolation: (strike) =>
    lasting(strike, () => {
      const others = [...strike.world.hosts.values()].filter(
        (host) => host.kind === 'member' && host !== strike.target,
      );
      cut(strike, [strike.target], others);
      cut(strike, others, [strike.target]);
    }),
  'one-way cut'(strike) {
    const others = othersOf(strike);
    const isDeaf = chance(strike.random, 500);
    lasting(strike, () => (isDeaf ? cut(strike, others, [strike.target]) : cut(strike, [strike.target], others)));
    return `${isDeaf ? 'from' : 'to'} ${names(others)}`;
  },
  'refused links'(strike) {
    const { target, random } = strike;
    const others = othersOf(strike).filter(({ kind }) => kind === 'member' || chance(random, 200));
    const isMutual = chance(random, 700);
    lasting(strike, () => {
      for (const other of others) {
        target.refused.add(other);
        if (isMutual) other.refused.add(target);
      }
    });
    for (const socket of target.process?.sockets ?? []) if (others.includes(socket.remote)) socket.reset();
    return `${isMutual ? 'with' : 'from'} ${names(others)}`;
  },
  'flapping links'(strike) {
    const { target, random, conditions, signal } = strike;
    const others = othersOf(strike);
    let heal: (() => void) | undefined;
    signal.addEventListener('abort', () => heal?.());
    repeating(strike, () => {
      const wasCut = heal !== undefined;
      heal?.();
      heal = undefined;
      if (!wasCut) {
        heal = conditions.add(() => {
          cut(strike, [target], others);
          cut(strike, others, [target]);
        });
      }
      return between(random, 50, 1200);
    });
    return `to ${names(others)}`;
  },
  'slow links': (strike) =>
    degrade(strike, { ...GOOD_LINK, delayMs: { min: 20, max: between(strike.random, 50, 900) } }),
  'lossy links': (strike) => degrade(strike, { ...GOOD_LINK, lossPerMille: between(strike.random, 10, 300) }),
  /** Mostly of a machine that is gone, which the others keep dialling. */
  'slow name'(strike) {
    const { target, random } = strike;
    const [lookupMs, isGone] = [pick(random, [700, 2000, 5000]), chance(random, 700)];
    lasting(strike, () => {
      target.lookupMs = lookupMs;
    });
    if (isGone) takeDown(strike, target, 'kill');
    return `${isGone ? 'is down, and ' : ''}fails to resolve after ${lookupMs} ms`;
  },

  'slow disk'(strike) {
    const max = between(strike.random, 20, 900);
    lasting(strike, () => {
      strike.target.machine.disk.syncMs = { min: 5, max };
    });
    return `up to ${max} ms`;
  },
  'slow reads'(strike) {
    const max = between(strike.random, 20, 900);
    lasting(strike, () => {
      strike.target.machine.disk.readMs = { min: 5, max };
    });
    return `up to ${max} ms`;
  },
  'hanging disk': (strike) => lasting(strike, () => void strike.conditions.frozen.add(strike.target)),
  'common stalls'(strike) {
    if (strike.isConfined) return false;
    const { world, conditions, random, signal } = strike;
    let thaw: (() => void) | undefined;
    signal.addEventListener('abort', () => thaw?.());
    return repeating(strike, () => {
      const wasFrozen = thaw !== undefined;
      thaw?.();
      thaw = wasFrozen ? undefined : conditions.freeze([...world.hosts.values()]);
      return between(random, 500, 2500);
    });
  },
  'full disk': (strike) => limitSpace(strike, strike.random.int(3000)),
  'nearly full disk': (strike) => limitSpace(strike, 50 * 2 ** 20),
  'nearly full disks'(strike) {
    if (strike.isConfined) return false;
    for (const target of strike.world.hosts.values()) limitSpace({ ...strike, target }, 50 * 2 ** 20);
    return undefined;
  },
  'failed sync': (strike) => failCall(strike, true),
  'failed disk call': (strike) => failCall(strike, false),
};

/** The largest share by which a clock runs fast or slow. */
export const MAX_DRIFT = 0.1;
