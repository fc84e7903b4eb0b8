/*
 * Performs `cluster remove`.
 */
import { existsSync } from 'node:fs';
import { rpc } from '@kontiki/proto';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { DEPLOY_FILE, DEPLOYMENTS_FILE } from '../../cluster-folder/names.js';
import type { Invocation } from '../../command-line/command.js';
import { failedWith } from '../../session/error-kinds.js';
import { dropMember, wasDropped } from '../folder/drop-member.js';
import { createRunId, readWanted } from '../folder/wanted.js';
import { REMOVED } from '../plan/data-directories.js';
import { describeRemovalStep, planRemoval, type RemovalPlan, type RemovalStep } from '../plan/removal.js';
import { inspectData, setDataAside, stopUnit } from '../remote/member-data.js';
import { connect } from './machines.js';
import { performSteps, printSteps, refusalError } from './perform.js';
import { survey } from './survey.js';
import { TunnelledCluster } from './tunnelled-cluster.js';

/** Whether `cluster deploy` manages the machines. If not, `ssh` is not used. */
export function isDeployed(folder: ClusterFolder): boolean {
  return [DEPLOY_FILE, DEPLOYMENTS_FILE].some((file) => existsSync(folder.at(file)));
}

/** Prints and performs the plan. @throws Error if it is refused, or a step fails */
export async function runRemoval(invocation: Invocation, folder: ClusterFolder, name: string): Promise<RemovalPlan> {
  const { flags, host } = invocation;
  const { members } = folder.state;
  const names = members.map((each) => each.name);
  if (
    !names.includes(name) &&
    !existsSync(folder.holder(name, 'member').certFile) &&
    !(await wasDropped(folder, name))
  ) {
    throw new Error(
      `the folder has no member ${name}: name one of ${names.join(', ')}, or run \`${folder.command('cluster sync')}\``,
    );
  }
  const wanted = isDeployed(folder)
    ? await readWanted(folder)
    : { members, services: [], deployments: [], command: (words: string) => folder.command(words) };
  const services = wanted.services.filter(({ role }) => role === 'member');
  await using machines = await connect(invocation, services);
  using cluster = new TunnelledCluster(invocation, folder);
  if (!isDeployed(folder)) cluster.addDirect();
  const found = isDeployed(folder)
    ? await survey(services, { machines, cluster, asksMembers: true })
    : { facts: new Map(), ...(await cluster.survey()) };
  const service = services.find((each) => each.name === name);
  const shell = service && machines.shells.get(service.machine);
  const id = createRunId();
  const plan = planRemoval({ name, wanted, found, directories: shell ? await inspectData(shell, service, id) : [] });
  if (plan.refusal !== undefined) throw refusalError([plan.refusal], found.cluster ? undefined : cluster.problems);

  const describe = (step: RemovalStep): string => describeRemovalStep(name, step);
  const perform = async (step: RemovalStep): Promise<readonly string[]> => {
    switch (step.kind) {
      case 'move-leader': {
        await using admin = await cluster.connect(step.from);
        await admin.call(rpc.MaintenanceDefinition.methods.moveLeader, { targetID: step.id });
        return [];
      }
      case 'remove': {
        await using admin = await cluster.connect(step.through);
        await admin.call(rpc.ClusterDefinition.methods.memberRemove, { ID: step.id }).catch((error: unknown) => {
          // An earlier attempt has succeeded.
          if (!failedWith(error, 'MemberNotFound')) throw error;
        });
        return [];
      }
      case 'stop':
        await stopUnit(shell!, step.service);
        return [];
      case 'set-aside':
        await setDataAside(shell!, step.paths, REMOVED + id);
        return [
          `Its data is now in ${step.paths.map((path) => path + REMOVED + id).join(' and ')}. Delete it when you no longer need it.`,
        ];
      case 'drop':
        return dropMember(folder, name, id);
    }
  };
  printSteps(host, plan.steps.map(describe));
  if (!flags.isOn('dry-run')) await performSteps(host, plan.steps, { describe, perform });
  return plan;
}
