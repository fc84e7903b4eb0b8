/*
 * The steps that bring the package and the files of one service up to date, and whether it then needs a restart.
 */
import { changedFiles, needsRestart } from './files.js';
import { mayBootstrap, withoutBootstrap } from './member-config.js';
import {
  BACKUP_VARIABLES,
  configOf,
  type DeployRecord,
  hashOf,
  type Pending,
  type Service,
  type Wanted,
  withConfig,
} from './model.js';
import type { Situation, Target } from './situation.js';
import type { Step } from './steps.js';

/** Writes the config.yml files of the folder that lack a setting. */
export function configureSteps(wanted: Wanted, isFounded: boolean): readonly Step[] {
  const services = wanted.services
    .map((service) => (isFounded ? founded(service) : service))
    .filter((service) => service.role === 'member' && configOf(service) !== service.storedConfig);
  return services.length > 0 ? [{ kind: 'configure', services }] : [];
}

/** @param earlier  the steps before these, which may have installed the package on that machine */
export function installSteps(
  { targets }: Situation,
  { service, facts }: Target,
  earlier: readonly Step[],
): readonly Step[] {
  const isInstalled = earlier.some((step) => step.kind === 'install' && step.service.machine === service.machine);
  if (facts.package === undefined || facts.package.change === 'none' || isInstalled) return [];
  const running = targets
    .filter((each) => each.isRunning && each.service.machine === service.machine)
    .map((each) => each.service);
  return [{ kind: 'install', service, version: facts.package.version, running }];
}

/** Installs the package and copies the files, as far as they differ. */
export function updateSteps(
  situation: Situation,
  target: Target,
  stage: DeployRecord['stage'],
  earlier: readonly Step[],
): readonly Step[] {
  const { options } = situation;
  const { facts, isRunning, config } = target;
  const service = stage === 'founded' ? founded(target.service) : target.service;
  const steps = [...installSteps(situation, target, earlier)];
  if (isRunning && !facts.isEnabled && options.filesOnly === undefined) steps.push({ kind: 'enable-unit', service });
  const files = changedFiles(service, facts);
  const { record } = facts;
  // The machine must not forget that its cluster may be running.
  const nextStage = stage === 'copied' ? (record?.stage ?? stage) : stage;
  const isRecorded = [...service.files].every(([path, content]) => record?.files[path]?.includes(hashOf(content)));
  const isLinked = service.role === 'backup' || isRunning || facts.configFile === `${service.name}/config.yml`;
  if (files.size === 0 && isRecorded && isLinked && record?.stage === nextStage) return steps;
  const restarts = isRunning && needsRestart(service, facts);
  // Only a full run has checked that the old file is safe to start with.
  const previous = options.filesOnly === undefined && stage === 'founded' && target.isReady ? config : undefined;
  const previousConfig = record?.pending?.previousConfig ?? (previous && withoutBootstrap(previous));
  const pending = isFirstStart(target)
    ? { isFirstStart: true }
    : restarts
      ? { previousConfig, ...previousBackup(situation, target) }
      : undefined;
  return [...steps, { kind: 'copy', service, files, stage: nextStage, pending }];
}

/** The settings with which the backup has last worked. */
function previousBackup({ options }: Situation, { facts: { record, state, texts } }: Target): Pending {
  const variables = texts.get(BACKUP_VARIABLES);
  if (variables === undefined || state !== 'active' || options.filesOnly !== undefined) return {};
  return { previousBackup: record?.pending?.previousBackup ?? { variables, destination: record?.destination } };
}

/** Whether these steps change something that the running service reads only at its start. */
export function requiresRestart(steps: readonly Step[], { service: { name }, facts, isRunning }: Target): boolean {
  return steps.some((step) =>
    step.kind === 'install'
      ? step.running.some((each) => each.name === name)
      : step.kind === 'copy' && step.service.name === name && isRunning && needsRestart(step.service, facts),
  );
}

/** The member as it is once the cluster exists. */
export function founded(service: Service): Service {
  if (service.role !== 'member' || !mayBootstrap(configOf(service))) return service;
  return withConfig(service, withoutBootstrap(configOf(service)));
}

export function isRestartPending({ service, facts: { record, invocation }, isReady }: Target): boolean {
  if (record?.pending === undefined) return false;
  const hasFailed = service.role === 'member' && !isReady;
  return hasFailed || [undefined, invocation].includes(record.pending.invocation);
}

export function isFirstStart({ service, facts: { record, hashes } }: Target): boolean {
  return service.role === 'backup' && (hashes.size === 0 || record?.pending?.isFirstStart === true);
}
