import { shellWord } from '@kontiki/diagnosis/shell';
import type { FolderContents } from '../folder/wanted.js';
import { planRestart, type RestartOptions } from '../plan/restart.js';
import type { Plan } from '../plan/steps.js';
import { bootIdOf } from '../remote/boot-id.js';
import { performSteps, printPlan, refusalError } from './perform.js';
import type { Site } from './site.js';
import { askEach, survey } from './survey.js';

export interface RestartRequest extends Omit<RestartOptions, 'ownMachines'> {
  /** Of the machine on which this command runs, if it has one. */
  readonly ownBootId?: string | undefined;
}

/** Inspects the machines, and prints and performs the plan. @throws Error if it is refused, or a step fails */
export async function runRestart(site: Site, wanted: FolderContents, request: RestartRequest): Promise<Plan> {
  const found = await survey(site, wanted.services);
  // No address shows that a machine is this one: it may have many, and SSH has names of its own.
  const bootIds = await askEach(site, request.reboots ? wanted.services : [], bootIdOf);
  const own = wanted.services.filter(({ name }) => bootIds.has(name) && bootIds.get(name) === request.ownBootId);
  const plan = planRestart(wanted, found, { ...request, ownMachines: own.map(({ machine }) => machine) });
  if (plan.refusals.length > 0) throw refusalError(plan.refusals, found.cluster ? undefined : site.cluster.problems);
  printPlan(site, plan);
  if (site.isDryRun) return plan;

  const flags = [
    ...(request.reboots ? ['--reboot'] : []),
    ...(request.allowsDowntime ? ['--allow-downtime'] : []),
    ...(site.sshUser === '' ? [] : ['--ssh-user', shellWord(site.sshUser)]),
  ];
  const remedy = (rest: Plan['steps']): string => {
    const names = rest.flatMap((step) => ('service' in step ? step.service.name : []));
    return `When the cause is fixed, this continues: \`${wanted.command(['cluster restart', ...names, ...flags].join(' '))}\``;
  };
  await performSteps({ site, wanted, facts: found.facts, options: request, remedy }, plan.steps);
  return plan;
}
