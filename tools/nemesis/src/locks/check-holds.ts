import type { Violation } from '../check/index.js';

/** A key on which a client relied because its lease kept it. Times are milliseconds of one clock. */
export interface HoldInterval {
  readonly by: string;
  readonly key: string;
  /** The revision at which the key was created: the fencing token. */
  readonly revision: number;
  /** When the client began to rely on it. */
  readonly fromMs: number;
  /** When its signal aborted or it was released. */
  readonly toMs: number;
  /** The lock, semaphore or election it belongs to; without one it is an ordinary key. */
  readonly queue?: LockQueue;
}

/** The keys that wait for a lock, semaphore or election, oldest first. */
export interface LockQueue {
  readonly name: string;
  /** The number of holders at a time. */
  readonly permits: number;
}

/** A time in which the observing process was stalled. */
export interface Stall {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface ObservedHold extends HoldInterval {
  /** When any client first learned that the key is deleted; infinite if none has. */
  readonly goneMs: number;
}

/**
 * A client relies on a key no longer than the cluster keeps it; there are no more holders at a time than permits; and
 * fencing tokens increase.
 */
export function checkHolds(holds: readonly ObservedHold[], stalls: readonly Stall[] = []): Violation[] {
  return [...heldTooLong(holds, stalls), ...tooMany(holds, stalls), ...tokensFell(holds)];
}

/** For a process that was stalled, the order of what arrived and what expired meanwhile is unknown. */
function isExcused(stalls: readonly Stall[], fromMs: number, toMs: number): boolean {
  return stalls.some((stall) => stall.fromMs <= toMs && stall.toMs >= fromMs);
}

function heldTooLong(holds: readonly ObservedHold[], stalls: readonly Stall[]): Violation[] {
  return holds
    .filter(({ goneMs, toMs }) => toMs > goneMs && !isExcused(stalls, goneMs, toMs))
    .map((hold) => ({
      rule: 'held too long',
      text: `${print(hold)}: gone ${(hold.toMs - hold.goneMs).toFixed(1)} ms before it was given up`,
    }));
}

function tooMany(holds: readonly HoldInterval[], stalls: readonly Stall[]): Violation[] {
  return turns(holds).flatMap(({ permits, all }) =>
    all.flatMap((one) => {
      const others = all.filter(
        (other) =>
          other !== one &&
          (other.fromMs < one.fromMs || (other.fromMs === one.fromMs && other.revision < one.revision)) &&
          other.toMs > one.fromMs &&
          !isExcused(stalls, one.fromMs, other.toMs),
      );
      if (others.length < permits) return [];
      return [{ rule: 'too many at a time', text: `${print(one)}, beside ${others.map(print).join(' and ')}` }];
    }),
  );
}

function tokensFell(holds: readonly HoldInterval[]): Violation[] {
  return turns(holds).flatMap(({ permits, all }) => {
    if (permits > 1) return [];
    const ordered = [...all].sort((a, b) => a.fromMs - b.fromMs);
    return ordered.flatMap((one, at) => {
      const before = ordered[at - 1];
      if (before === undefined || before.revision < one.revision) return [];
      return [{ rule: 'token fell', text: `${print(one)}, after ${print(before)}` }];
    });
  });
}

function turns(holds: readonly HoldInterval[]): { name: string; permits: number; all: readonly HoldInterval[] }[] {
  const lined = holds.filter(({ queue }) => queue !== undefined);
  return [...Map.groupBy(lined, ({ queue }) => queue!.name)].map(([name, all]) => ({
    name,
    permits: all[0]!.queue!.permits,
    all,
  }));
}

function print({ by, key, revision }: HoldInterval): string {
  return `${by} with ${key} of ${revision}`;
}
