import type { LoggedWarning } from './facts.js';

export interface Finding {
  /** A stable name for programs. */
  readonly rule: string;
  /** `critical`: requests fail or data is at risk. `warning`: needs action. `advice`: needs none. */
  readonly severity: 'critical' | 'warning' | 'advice';
  readonly summary: string;
  readonly evidence: readonly string[];
  /** In the order in which they are to be taken. */
  readonly remedy: readonly Step[];
  /** The path of a page of the documentation. */
  readonly guide?: string;
}

export interface Step {
  readonly text: string;
  /** A shell command. Words in capitals are to be replaced. */
  readonly command?: string;
  /** The same command, unquoted. */
  readonly invocation?: Invocation;
  /** Names the condition with which the text begins. `otherwise` holds if the step before does not apply. */
  readonly condition?: string;
  /** What the text asks for. Absent if that is only the command, or is advice that needs a person. */
  readonly action?: Action;
}

/** A step as data. The step's command, if it has one, is a part of it. */
export interface Action {
  readonly kind:
    | ('decide' | 'stop-clients' | 'issue-certificates' | 'repair-links-later' | 'await-serving' | 'when-healthy')
    | ('start' | 'start-all' | 'start-missing' | 'stop' | 'restart' | 'restart-together' | 'force' | 'convert')
    | ('copy-directory' | 'keep-copy' | 'move-aside' | 'move-all-aside' | 'restore')
    | ('export-stopped' | 'preview' | 'import' | 'put-skipped' | 'list-members' | 'remove' | 'add');
  /** Its label. Absent for all members, or for a server that the operator chooses. */
  readonly member?: string | undefined;
  /** Flags to set. Words in capitals are to be replaced. */
  readonly flags?: readonly string[];
  /** Flags to remove, and flags whose URLs change to https. */
  readonly without?: readonly string[];
  readonly secured?: readonly string[];
}

export interface Invocation {
  readonly argv: readonly string[];
  /** The value of `ETCDCTL_ENDPOINTS`. */
  readonly endpoints?: string | undefined;
  /** Receives the standard output. */
  readonly outputFile?: string | undefined;
}

export interface Diagnosis {
  readonly members: readonly {
    readonly id: string;
    readonly name: string;
    readonly state: string;
    readonly endpoint: string;
    readonly version: string;
  }[];
  /** The most urgent one first. */
  readonly findings: readonly Finding[];
  /** What could not be checked, and why. */
  readonly unchecked: readonly string[];
  readonly warnings: readonly MemberWarning[];
  readonly settingDifferences: readonly SettingDifference[];
}

export interface MemberWarning extends LoggedWarning {
  /** Its name, or else its id. */
  readonly member: string;
  readonly memberId: string;
}

export interface SettingDifference {
  readonly name: string;
  readonly values: readonly { readonly value: string; readonly members: readonly string[] }[];
}
