import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { writeScrapeConfig } from '../../cluster-folder/scrape-config.js';
import type { Invocation } from '../../command-line/command.js';
import { addDeployments, createDeploymentId, type FolderContents } from '../folder/wanted.js';
import { describeStep } from '../plan/describe.js';
import type { DeployOptions } from '../plan/model.js';
import { planDeployment } from '../plan/plan.js';
import type { Plan } from '../plan/steps.js';
import { Deployment } from './deployment.js';
import { connect } from './machines.js';
import { performSteps, printSteps, refusalError } from './perform.js';
import { survey } from './survey.js';
import { recordTunnel } from './tunnel.js';
import { TunnelledCluster } from './tunnelled-cluster.js';

export interface DeployRequest {
  readonly folder: ClusterFolder;
  readonly wanted: FolderContents;
  readonly options: DeployOptions;
  readonly debian: Uint8Array | undefined;
}

/** Inspects the machines, and prints and performs the plan. @throws Error if it is refused, or a step fails */
export async function runDeployment(invocation: Invocation, request: DeployRequest): Promise<Plan> {
  const { flags, host } = invocation;
  const { folder, wanted, options, debian } = request;
  const services = wanted.services.filter(({ name }) => options.filesOnly?.includes(name) ?? true);
  await using machines = await connect(invocation, services);
  using cluster = new TunnelledCluster(invocation, folder);
  const found = await survey(services, { machines, cluster, debian, asksMembers: options.filesOnly === undefined });
  const { facts } = found;

  const plan = planDeployment(wanted, found, options);
  if (plan.refusals.length > 0) throw refusalError(plan.refusals, found.cluster ? undefined : cluster.problems);
  for (const line of [...wanted.notes, ...plan.warnings.map((each) => `Warning: ${each}.`)])
    host.stderr.write(`${line}\n`);
  printSteps(host, plan.steps.map(describeStep));
  if (flags.isOn('dry-run')) return plan;

  // If no machine has files that the folder does not know, the folder is as new as their deployments.
  const isCurrent = facts.size === wanted.services.length && !options.overwrites;
  const recorded = isCurrent ? [...facts.values()].flatMap(({ record }) => record?.deployment ?? []) : [];
  const id = createDeploymentId();
  await addDeployments(folder, [...recorded, ...(plan.steps.length > 0 ? [id] : [])]);
  await writeScrapeConfig(folder.path, folder.state.members);
  const deployment = new Deployment({ ...request, id, invocation, facts, shells: machines.shells, cluster });
  await performSteps(host, plan.steps, deployment);
  if (options.filesOnly === undefined && plan.left.length === 0) await recordTunnel(invocation, folder);
  return plan;
}
