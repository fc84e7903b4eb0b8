import { createRunId, type FolderContents } from '../folder/wanted.js';
import { planRemoval } from '../plan/removal.js';
import { performSteps, printPlan, refusalError } from './perform.js';
import type { Site } from './site.js';
import { membersOf, survey, surveyDirectories } from './survey.js';

/**
 * Prints and performs the plan.
 *
 * @param wanted  without services if the machines are not managed over SSH
 * @throws Error if it is refused, or a step fails
 */
export async function runRemoval(site: Site, wanted: FolderContents, name: string): Promise<void> {
  const { cluster } = site;
  const [services, id] = [membersOf(wanted.services), createRunId()];
  if (services.length === 0) cluster.addDirect();
  const found = services.length > 0 ? await survey(site, services) : { facts: new Map(), ...(await cluster.survey()) };
  const own = services.filter((each) => each.name === name);
  const directories = await surveyDirectories(site, own, id);
  const plan = planRemoval({ name, id, wanted, found: { ...found, directories } });
  if (plan.refusals.length > 0) throw refusalError(plan.refusals, found.cluster ? undefined : cluster.problems);
  printPlan(site, plan);
  if (!site.isDryRun) await performSteps({ site, wanted, facts: found.facts, options: {} }, plan.steps);
}
