import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Cluster, ServerKind } from '@kontiki-tools/harness';
import type { Violation } from './check/index.js';

/** The options of all scenarios; each documents which it uses. */
export interface RunOptions {
  readonly kind: ServerKind;
  readonly etcd?: string | undefined;
  readonly seed: number;
  readonly members: number;
  readonly rounds: number;
  readonly minutes: number;
  readonly load?: LoadOptions;
  /** Further flags of every member. */
  readonly flags?: readonly string[];
  /** For `zones`: what the first member runs, `etcd` or the `main.js` of another build. */
  readonly beside?: string | undefined;
  /** For `zones`: whether members have the gate FollowerCommit. Default true. */
  readonly gate?: boolean | undefined;
  readonly say?: (line: string) => void;
  /** Keep the members' directories after a violation. */
  readonly keep?: boolean;
}

export interface LoadOptions {
  /** Default 8. */
  readonly clients?: number;
  /** The longest pause between two calls of a client. Default 20. */
  readonly pauseMs?: number;
  /** Default true. */
  readonly leases?: boolean;
}

/** The result of a run. */
export interface NemesisReport {
  /** The violations; empty if there are none. */
  readonly violations: readonly Violation[];
  /** A summary as text. */
  readonly lines: readonly string[];
  readonly acknowledged: number;
  readonly unknown: number;
  readonly revision: number;
  /** The evidence of the interval with the violation. */
  readonly evidence?: object | undefined;
  /** The members' directories and logs, if they were kept. */
  readonly directory?: string | undefined;
}

/** Ends a run in which a check has failed. */
export class ViolationError extends Error {
  readonly violations: readonly Violation[];
  readonly evidence: object | undefined;

  constructor(violations: readonly Violation[], evidence?: object) {
    super(`${violations.length} violations`);
    this.violations = violations;
    this.evidence = evidence;
  }
}

/** Runs a scenario, then `cleanUp`, and disposes of the cluster. An error of the scenario counts as a violation. */
export async function runOnCluster(
  cluster: Cluster,
  { keep = false }: RunOptions,
  scenario: () => Promise<void>,
  cleanUp: () => Promise<void>,
): Promise<Pick<NemesisReport, 'violations' | 'evidence' | 'directory'>> {
  let violations: readonly Violation[];
  let evidence: object | undefined;
  try {
    await scenario();
    violations = crashesOf(cluster);
  } catch (error) {
    if (error instanceof ViolationError) ({ violations, evidence } = error);
    else violations = [failureOf(error), ...crashesOf(cluster)];
  }
  for (const member of cluster.members) if (member.paused) member.resume();
  cluster.links.heal();
  await cleanUp();
  const isKept = keep && violations.length > 0;
  await cluster.dispose(isKept);
  return { violations, evidence, directory: isKept ? cluster.directory : undefined };
}

export function failureOf(error: unknown): Violation {
  return { rule: 'the run failed', text: error instanceof Error ? (error.stack ?? error.message) : String(error) };
}

/** The members that have ended by themselves. */
export function crashesOf({ members }: Cluster): Violation[] {
  return members.flatMap(({ name, crash, process }) =>
    crash === undefined ? [] : [{ rule: 'crash', text: `${name} ended by itself: ${process.log(2_000)}` }],
  );
}

/** Writes evidence as JSON. @returns the path of the file */
export function saveEvidence(evidence: object): string {
  const file = join(mkdtempSync(join(tmpdir(), 'kontiki-nemesis-')), 'evidence.json');
  const plain = (_: string, value: unknown): unknown => {
    if (typeof value === 'bigint') return String(value);
    if (value instanceof Map) return Object.fromEntries(value);
    return value === Number.POSITIVE_INFINITY ? 'never' : value;
  };
  writeFileSync(file, JSON.stringify(evidence, plain, 1));
  return file;
}
