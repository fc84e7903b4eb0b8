import { writeScrapeConfig } from '../../cluster-folder/scrape-config.js';
import { type FolderContents, withDeploymentsOf } from '../folder/wanted.js';
import type { DeployOptions, Service } from '../plan/model.js';
import { planDeployment } from '../plan/plan.js';
import type { Plan } from '../plan/steps.js';
import { performSteps, printPlan, refusalError } from './perform.js';
import { recordTunnel, type Site } from './site.js';
import { survey } from './survey.js';

export function servicesToDeploy({ services }: FolderContents, { filesOnly }: DeployOptions): readonly Service[] {
  return services.filter(({ name }) => filesOnly?.includes(name) ?? true);
}

/** Inspects the machines, and prints and performs the plan. @throws Error if it is refused, or a step fails */
export async function runDeployment(site: Site, wanted: FolderContents, options: DeployOptions): Promise<Plan> {
  const { folder, cluster } = site;
  const found = await survey(site, servicesToDeploy(wanted, options), options.filesOnly === undefined);
  const plan = planDeployment(wanted, found, options);
  if (plan.refusals.length > 0) throw refusalError(plan.refusals, found.cluster ? undefined : cluster.problems);
  printPlan(site, plan, wanted.notes);
  if (site.isDryRun) return plan;

  const isCurrent = found.facts.size === wanted.services.length && !options.overwrites;
  const current = isCurrent ? withDeploymentsOf(wanted, [...found.facts.values()]) : wanted;
  await writeScrapeConfig(folder.path, folder.state.members);
  await performSteps({ site, wanted: current, facts: found.facts, options }, plan.steps);
  if (options.filesOnly === undefined && plan.left.length === 0) await recordTunnel(site);
  return plan;
}
