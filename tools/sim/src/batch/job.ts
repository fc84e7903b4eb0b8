import type { Note } from '../world/run.js';
import type { Plan } from '../world/scenario.js';
import type { Rule } from '../world/violation.js';

export const WORLDS = ['cluster', 'raft-node', 'lost-history', 'old-machines', 'recoveries'] as const;
export type WorldName = (typeof WORLDS)[number];

/** One history to run. */
export interface Job extends Plan {
  readonly world: WorldName;
  readonly seed: number;
  /** With the timeline and the stacks of errors. */
  readonly wantsNotes?: boolean;
}

export interface Result {
  readonly seed: number;
  /** Equal for runs with equal traces. */
  readonly hash: string;
  /** The items of the schedule that the run has reached. */
  readonly items: readonly string[];
  readonly simulatedMs: number;
  readonly events: number;
  readonly counts: readonly (readonly [label: string, count: number])[];
  readonly violation: { readonly rule: Rule; readonly message: string; readonly stacks: readonly string[] } | undefined;
  readonly notes: readonly Note[];
}
