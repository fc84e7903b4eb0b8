/*
 * Decides what a deployment does. The plan depends only on the folder and on what was found, so the next run finishes
 * one that was interrupted.
 */
import { DEPLOY_FILE } from '../../cluster-folder/names.js';
import { planBackup } from './backup.js';
import { planMembers, planPromotions } from './member-restarts.js';
import type { DeployOptions, Found, Wanted } from './model.js';
import { planNewCluster } from './new-cluster.js';
import { configureSteps, updateSteps } from './package-and-files.js';
import { isOtherBackup, refusalsOf } from './refusals.js';
import { type Situation, situationOf, type Target } from './situation.js';
import { type Outcome, type Phase, type Plan, planPhases, type Step } from './steps.js';

const isFull = ({ options }: Situation): boolean => options.filesOnly === undefined;

const PHASES: readonly Phase<Situation>[] = [
  { name: 'Check the machines', plan: (situation) => ({ refusals: refusalsOf(situation) }) },
  { name: 'Prepare', plan: prepare },
  { name: 'Copy the files', isDue: (each) => !isFull(each), plan: copyFiles },
  { name: 'Create the cluster', isDue: (each) => isFull(each) && !each.isFounded, plan: planNewCluster },
  { name: 'Update the members', isDue: (each) => isFull(each) && each.isFounded, plan: planMembers },
  { name: 'Update the backup', isDue: isFull, plan: updateBackup },
  { name: 'Wait for new voters', isDue: isFull, plan: planPromotions },
];

export function planDeployment(wanted: Wanted, found: Found, options: DeployOptions): Plan {
  const situation = situationOf(wanted, found, options);
  const empty = emptyBystanders(situation);
  // A drill's folder may name the backup from which its cluster was restored. That does not show that it exists.
  const services = wanted.services.filter(({ role }) => role === 'member');
  const isRestored = isFull(situation) && situationOf({ ...wanted, services }, found, options).isFounded;
  const foreign = situation.targets.filter((each) => isRestored && isOtherBackup(each, situation));
  const isKept = (target: Target): boolean => !empty.includes(target) && !foreign.includes(target);
  const plan = planPhases(PHASES, {
    ...situation,
    targets: situation.targets.filter(isKept),
    members: situation.members.filter(isKept),
  });
  const left = empty.map(
    ({ title }) =>
      `${title} has no data, and was left alone. Mount its disk, or replace it: see docs/guides/lose-a-member.md`,
  );
  const warnings = [...plan.warnings];
  // A folder that has a certificate for its backup expects one to run.
  for (const { title } of foreign) {
    (wanted.backupUser === undefined ? warnings : left).push(
      `${title} belongs to another cluster, and was left alone. Name another backup-machine in ${DEPLOY_FILE}, or delete that file`,
    );
  }
  return { ...plan, left: [...plan.left, ...left], warnings };
}

/** A member that has lost its data is replaced with a quorum, so it must not keep the others from starting. */
function emptyBystanders({ members, cluster, isFounded, options: { start = [] } }: Situation): readonly Target[] {
  const startsData = members.some(({ service, facts }) => start.includes(service.name) && facts.data !== undefined);
  if (!isFounded || cluster !== undefined || !startsData) return [];
  return members.filter(({ service, facts }) => facts.data === undefined && !start.includes(service.name));
}

function prepare({ wanted, targets, members, unreachable, isFounded, cluster }: Situation): Outcome {
  const left = unreachable.map(({ name, machine }) => `${name} was not deployed, because ${machine} is unreachable`);
  const steps = targets
    .filter(({ facts }) => facts.record === undefined && facts.hashes.size > 0)
    .map(({ service }): Step => ({ kind: 'adopt', service }));
  // Before any machine records the founding, which is the only sign that this step is still due.
  if (cluster?.isAuthEnabled === false && members.some(({ facts }) => facts.record?.stage === 'founding'))
    steps.push({ kind: 'enable-auth' });
  return { steps: [...steps, ...configureSteps(wanted, isFounded)], left };
}

function copyFiles(situation: Situation): Outcome {
  const steps: Step[] = [];
  for (const target of situation.targets)
    steps.push(...updateSteps(situation, target, situation.isFounded ? 'founded' : 'copied', steps));
  return { steps };
}

function updateBackup(situation: Situation, earlier: readonly Step[]): Outcome {
  // That step also creates the backup's user.
  const isNewCluster = earlier.some(({ kind }) => kind === 'enable-auth');
  return planBackup(situation, earlier, { access: isNewCluster ? 'new' : situation.cluster });
}
