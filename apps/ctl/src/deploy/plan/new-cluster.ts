import { configPathOf } from './model.js';
import { configureSteps, founded, updateSteps } from './package-and-files.js';
import type { Situation } from './situation.js';
import type { Outcome, Step } from './steps.js';

/** Starts all members for the first time, and then makes sure that none of them can create the cluster again. */
export function planNewCluster(situation: Situation): Outcome {
  const steps: Step[] = [];
  const { wanted, members } = situation;
  for (const target of members) steps.push(...updateSteps(situation, target, 'founding', steps));
  const services = members.map(({ service }) => service);
  steps.push({ kind: 'start', services, awaited: [] }, { kind: 'enable-auth' });
  steps.push(...configureSteps(wanted, true));
  for (const service of services.map(founded)) {
    const files = new Map([...service.files].filter(([path]) => path === configPathOf(service)));
    steps.push({ kind: 'copy', service, files, stage: 'founded', pending: undefined });
  }
  return { steps };
}
