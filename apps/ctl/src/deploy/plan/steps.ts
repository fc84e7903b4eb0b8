/*
 * What a plan consists of.
 */
import type { DeployRecord, Pending, Service } from './model.js';

export type Step =
  /** Records the files that a machine has from another way of copying. */
  | { readonly kind: 'adopt'; readonly service: Service }
  /** Writes these config.yml files into the folder. */
  | { readonly kind: 'configure'; readonly services: readonly Service[] }
  | { readonly kind: 'snapshot'; readonly service: Service }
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
  /** Starts `services`, and waits until they and `awaited` are ready. */
  | { readonly kind: 'start'; readonly services: readonly Service[]; readonly awaited: readonly Service[] }
  | { readonly kind: 'restart'; readonly service: Service }
  /** Makes a running service start after a reboot. */
  | { readonly kind: 'enable-unit'; readonly service: Service }
  | { readonly kind: 'enable-auth' }
  | { readonly kind: 'start-backup'; readonly service: Service; readonly isFirst: boolean };

export interface Plan {
  /** If there are any, nothing is done. */
  readonly refusals: readonly string[];
  readonly steps: readonly Step[];
  /** What still differs from the folder after the steps. */
  readonly left: readonly string[];
  readonly warnings: readonly string[];
}

/** The plans one after the other. */
export function joinPlans(...plans: readonly Partial<Plan>[]): Plan {
  return {
    refusals: plans.flatMap(({ refusals = [] }) => refusals),
    steps: plans.flatMap(({ steps = [] }) => steps),
    left: plans.flatMap(({ left = [] }) => left),
    warnings: plans.flatMap(({ warnings = [] }) => warnings),
  };
}
