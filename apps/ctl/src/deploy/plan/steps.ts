/*
 * What a plan consists of. Each command is a list of phases, and each phase adds the steps that are still due.
 */
import type { DeployRecord, Pending, Service } from './model.js';
import type { Progress, RestoredState } from './progress.js';

export type Step = ServiceStep | DataStep | ClusterStep | FolderStep;

/** Programs, files and processes. */
export type ServiceStep =
  /** Records the files that a machine has from another way of copying. */
  | { readonly kind: 'adopt'; readonly service: Service }
  /** `running`: the services of that machine, which need a restart afterwards. */
  | {
      readonly kind: 'install';
      readonly service: Service;
      readonly version: string;
      readonly running: readonly Service[];
    }
  | {
      readonly kind: 'copy';
      readonly service: Service;
      readonly files: Service['files'];
      readonly stage: DeployRecord['stage'];
      /** Present if the files take effect only with a start. */
      readonly pending: Pending | undefined;
    }
  /** Starts or restarts `services`, and waits until they and `awaited` are ready. */
  | { readonly kind: 'start'; readonly services: readonly Service[]; readonly awaited: readonly Service[] }
  /** Waits for the quorum of the others, and puts the previous settings back if the member fails. */
  | { readonly kind: 'restart'; readonly service: Service }
  /** Like `restart`, with the whole machine. `neighbour`: the backup, if it runs on that member's machine. */
  | { readonly kind: 'reboot'; readonly service: Service; readonly neighbour?: Service | undefined }
  /** Whether the service starts after a reboot. `stop` also stops it now. */
  | { readonly kind: 'enable-unit' | 'stop'; readonly service: Service }
  | { readonly kind: 'start-backup'; readonly service: Service; readonly isFirst: boolean };

/** `paths` are the member's directories, and `suffix` makes the names of those beside them. */
type DataStep = {
  readonly kind: 'send' | 'exchange' | 'set-aside' | 'copy-data';
  readonly service: Service;
  readonly paths: readonly string[];
  readonly suffix: string;
};

type ClusterStep =
  | { readonly kind: 'snapshot'; readonly service: Service; readonly file: string }
  | { readonly kind: 'enable-auth' }
  /** `delayMs`: for how long the learner must keep up before the leader promotes it. */
  | { readonly kind: 'await-promotion'; readonly name: string; readonly id: bigint; readonly delayMs: number }
  | { readonly kind: 'move-leader'; readonly from: string; readonly to: string; readonly id: bigint }
  /** `through`: the member that gets the request. */
  | { readonly kind: 'remove'; readonly name: string; readonly id: bigint; readonly through: string }
  | { readonly kind: 'compare'; readonly names: readonly string[]; readonly state: RestoredState };

type FolderStep =
  /** Writes these config.yml files into the folder. */
  | { readonly kind: 'configure'; readonly services: readonly Service[] }
  | { readonly kind: 'stage'; readonly progress: Progress }
  | { readonly kind: 'way-back'; readonly file: string; readonly script: string }
  /** `id`: of the run. */
  | { readonly kind: 'drop'; readonly name: string; readonly id: string };

/** What one phase adds to a plan. */
export interface Outcome {
  /** If there are any, nothing is done. */
  readonly refusals?: readonly string[];
  readonly steps?: readonly Step[];
  /** What still differs from the folder after the steps. */
  readonly left?: readonly string[];
  readonly warnings?: readonly string[];
}

export interface Phase<Input> {
  readonly name: string;
  /** Default: always. */
  readonly isDue?: (input: Input) => boolean;
  /** Must be pure. @param earlier  the steps of the phases before it */
  readonly plan: (input: Input, earlier: readonly Step[]) => Outcome;
}

export interface Plan extends Required<Outcome> {
  /** Each with the name of its phase. */
  readonly steps: readonly (Step & { readonly phase: string })[];
}

/** Plans one phase after the other, until one refuses. */
export function planPhases<Input>(phases: readonly Phase<Input>[], input: Input): Plan {
  const [steps, left, warnings]: [Plan['steps'][number][], string[], string[]] = [[], [], []];
  for (const { name, isDue, plan } of phases) {
    if (isDue?.(input) === false) continue;
    const { refusals = [], ...outcome } = plan(input, steps);
    warnings.push(...(outcome.warnings ?? []));
    if (refusals.length > 0) return { refusals, steps: [], left: [], warnings };
    left.push(...(outcome.left ?? []));
    steps.push(...(outcome.steps ?? []).map((step) => ({ ...step, phase: name })));
  }
  return { refusals: [], steps, left, warnings };
}
