/*
 * Faults that wait for a moment at which they do the most harm.
 */
import { chance, pick } from '@kontiki/sim/internal';
import { crashAtCall, type Fault, MACHINE_FAULTS, type Strike } from './faults.js';
import type { Host } from './host.js';

/** Starts a fault that ends with `strike` at the latest. @returns a function that ends it */
function hit(strike: Strike, kind: string, target: Host): () => void {
  const brief = new AbortController();
  const end = (): void => brief.abort();
  strike.world.note('fault', `${kind} of ${target.name}`);
  strike.signal.addEventListener('abort', end, { signal: brief.signal });
  MACHINE_FAULTS[kind]!({ ...strike, target, signal: brief.signal });
  return end;
}

/** Hits those who take a rare branch, such as the receiver of a snapshot. The rarer it is, the more likely. */
const ambush: Fault = (strike) => {
  const { world, random, signal } = strike;
  const taken = new Map<string, number>();
  const stop = world.onBranch((host, branch) => {
    taken.set(branch, (taken.get(branch) ?? 0) + 1);
    // Between its old data and its new log, a member makes only a few calls. Afterwards it can ask nobody.
    if (branch === 'rejoin' && taken.get(branch) === 1) {
      world.after(random.int(6000), hit(strike, 'isolation', host));
      return crashAtCall(strike, host, 6);
    }
    if (host.kind !== 'member' || !chance(random, 600 / taken.get(branch)!)) return;
    if (chance(random, 500)) return crashAtCall(strike, host, pick(random, [8, 30]));
    const kind = pick(random, ['kill', 'kill', 'isolation', 'pause']);
    world.after(random.int(pick(random, [30, 200])), () => {
      if (!signal.aborted) world.after(random.int(2000), hit(strike, kind, host));
    });
  });
  signal.addEventListener('abort', stop);
  return undefined;
};

/** Hits each new leader, often just when it has committed an entry. The one before it returns then. */
const leaderChurn: Fault = (strike) => {
  const { world, random, signal } = strike;
  const kind = pick(random, ['isolation', 'isolation', 'pause']);
  let endLast = (): void => {};
  const aimAt = (host: Host): void => {
    let commits = pick(random, [1, 2, 3, 8, Number.POSITIVE_INFINITY]);
    const fire = (): void => {
      if (commits < 0 || signal.aborted) return;
      commits = -1;
      endLast();
      endLast = hit(strike, kind, host);
    };
    host.onCommit = () => --commits === 0 && fire();
    world.after(random.int(Number.isFinite(commits) ? 1500 : 30), fire);
  };
  const stop = world.onBranch((host, branch) => branch === 'new leader' && aimAt(host));
  signal.addEventListener('abort', stop);
  aimAt(strike.target);
  return undefined;
};

/** All faults that any world has. */
export const FAULTS: Readonly<Record<string, Fault>> = { ...MACHINE_FAULTS, ambush, 'leader churn': leaderChurn };
