import type { Random } from '@kontiki/std';
import type { Cluster, MemberSettings, ServerKind } from '@kontiki-tools/harness';
import type { Load } from '../load/load.js';
import type { Verdict } from '../load/verify.js';
import type { RunOptions } from '../scenario.js';

/** What a nemesis has access to. */
export interface NemesisContext {
  readonly cluster: Cluster;
  readonly load: Load;
  readonly random: Random;
  /** Prints a line. */
  say(line: string): void;
  /** Ends the interval of the load and checks it. @throws ViolationError if there are violations */
  check(): Promise<Verdict>;
}

/** A scenario with fault injection that begins and ends with a healthy cluster. */
export interface Nemesis {
  readonly name: string;
  readonly description: string;
  /** The number of initial members. */
  size(options: RunOptions): number;
  /** The flags its members need. */
  flags(kind: ServerKind): readonly string[];
  /** The settings in which an initial member differs from the others. */
  settingsOf?(index: number, options: RunOptions): MemberSettings;
  /** With TLS: members and clients have certificates; called before the first client connects. */
  prepare?(cluster: Cluster): Promise<void>;
  /** @returns lines that summarise it */
  run(context: NemesisContext, options: RunOptions): Promise<readonly string[]>;
}

/** A random item. */
export function pick<T>(random: Random, items: readonly T[]): T {
  const item = items[random.int(Math.max(1, items.length))];
  if (item === undefined) throw new Error('nothing to choose from');
  return item;
}

/** `count` random items, in random order. */
export function sample<T>(random: Random, items: readonly T[], count: number): T[] {
  const left = [...items];
  return Array.from({ length: Math.min(count, left.length) }, () => left.splice(random.int(left.length), 1)[0]!);
}

/** Milliseconds as text. */
export function milliseconds(value: number): string {
  return `${value.toFixed(0)} ms`;
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? 0;
}
