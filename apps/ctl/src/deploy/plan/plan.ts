/*
 * Decides what a deployment does. The plan depends only on the folder and on what was found, so the next run finishes
 * one that was interrupted.
 */
import { planBackup } from './backup.js';
import { planMembers } from './member-restarts.js';
import type { DeployOptions, Found, Wanted } from './model.js';
import { planNewCluster } from './new-cluster.js';
import { configureSteps, updateSteps } from './package-and-files.js';
import { refusalsOf } from './refusals.js';
import { situationOf } from './situation.js';
import { joinPlans, type Plan, type Step } from './steps.js';

export function planDeployment(wanted: Wanted, found: Found, options: DeployOptions): Plan {
  const situation = situationOf(wanted, found, options);
  const refusals = refusalsOf(situation);
  if (refusals.length > 0) return joinPlans({ refusals });

  const { targets, members, unreachable, isFounded, cluster } = situation;
  const left = unreachable.map(({ name, machine }) => `${name} was not deployed, because ${machine} is unreachable`);
  const steps = targets
    .filter(({ facts }) => facts.record === undefined && facts.hashes.size > 0)
    .map(({ service }): Step => ({ kind: 'adopt', service }));
  // Before any machine records the founding, which is the only sign that this step is still due.
  const isInterrupted =
    cluster?.isAuthEnabled === false && members.some(({ facts }) => facts.record?.stage === 'founding');
  if (isInterrupted) steps.push({ kind: 'enable-auth' });
  steps.push(...configureSteps(wanted, isFounded));
  if (options.filesOnly !== undefined) {
    for (const target of targets)
      steps.push(...updateSteps(situation, target, isFounded ? 'founded' : 'copied', steps));
    return joinPlans({ steps, left });
  }
  const ofMembers = joinPlans({ steps, left }, isFounded ? planMembers(situation) : planNewCluster(situation));
  const plan = joinPlans(ofMembers, planBackup(situation, ofMembers.steps, !isFounded || isInterrupted));
  return plan.refusals.length > 0 ? { ...plan, steps: [] } : plan;
}
