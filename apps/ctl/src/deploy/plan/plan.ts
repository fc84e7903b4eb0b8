/*
 * Decides what a deployment does. The plan depends only on the folder and on what was found, so the next run finishes
 * one that was interrupted.
 */
import { DEPLOY_FILE } from '../../cluster-folder/names.js';
import { changedFiles, needsRestart } from './files.js';
import { mayBootstrap, withoutBootstrap } from './member-config.js';
import {
  type ClusterFacts,
  configOf,
  configPathOf,
  type DeployOptions,
  type DeployRecord,
  type Found,
  hashOf,
  type Pending,
  type Service,
  type Wanted,
} from './model.js';
import { refusalsOf } from './refusals.js';
import { type Situation, situationOf, type Target } from './situation.js';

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

export function planDeployment(wanted: Wanted, found: Found, options: DeployOptions): Plan {
  const situation = situationOf(wanted, found, options);
  const refusals = refusalsOf(situation);
  return refusals.length > 0 ? { refusals, steps: [], left: [], warnings: [] } : new Planner(situation).plan();
}

/** Whether the ready voters other than `service` are a majority. */
export function keepsQuorum(
  wanted: Wanted,
  cluster: ClusterFacts | undefined,
  ready: ReadonlySet<string>,
  service: Service,
): boolean {
  const voters = cluster?.members.filter(({ isLearner }) => !isLearner).map(({ peerUrls }) => peerUrls);
  const all = voters ?? wanted.members.map(({ peerUrl }) => [peerUrl]);
  const others = wanted.members.filter(
    ({ name, peerUrl }) => name !== service.name && ready.has(name) && all.some((urls) => urls.includes(peerUrl)),
  );
  return others.length > all.length / 2;
}

class Planner {
  readonly #situation: Situation;
  readonly #steps: Step[] = [];
  readonly #refusals: string[] = [];
  readonly #left: string[] = [];
  readonly #warnings: string[] = [];
  /** The services that the steps so far leave with a pending restart. */
  readonly #restarts: Set<string> = new Set();
  readonly #installed: Set<string> = new Set();

  constructor(situation: Situation) {
    this.#situation = situation;
  }

  plan(): Plan {
    const { targets, members, unreachable, options, isFounded, cluster } = this.#situation;
    for (const { name, machine } of unreachable)
      this.#left.push(`${name} was not deployed, because ${machine} is unreachable`);
    for (const { service, facts } of targets) {
      if (facts.record === undefined && facts.hashes.size > 0) this.#steps.push({ kind: 'adopt', service });
    }
    // Before any machine records the founding, which is the only sign that this step is still due.
    const isInterrupted =
      cluster?.isAuthEnabled === false && members.some(({ facts }) => facts.record?.stage === 'founding');
    if (isInterrupted) this.#steps.push({ kind: 'enable-auth' });
    this.#configure(isFounded);
    if (options.filesOnly !== undefined)
      for (const target of targets) this.#update(target, isFounded ? 'founded' : 'copied');
    else {
      if (isFounded) this.#updateMembers();
      else this.#found();
      this.#updateBackup(!isFounded || isInterrupted);
    }
    const steps = this.#refusals.length > 0 ? [] : this.#steps;
    return { refusals: this.#refusals, steps, left: this.#left, warnings: this.#warnings };
  }

  #configure(isFounded: boolean): void {
    const services = this.#situation.wanted.services
      .map((service) => (isFounded ? founded(service) : service))
      .filter((service) => service.role === 'member' && configOf(service) !== service.storedConfig);
    if (services.length > 0) this.#steps.push({ kind: 'configure', services });
  }

  #found(): void {
    const { members } = this.#situation;
    for (const target of members) this.#update(target, 'founding');
    const services = members.map(({ service }) => service);
    this.#steps.push({ kind: 'start', services, awaited: [] }, { kind: 'enable-auth' });
    this.#configure(true);
    for (const service of services.map(founded)) {
      const files = new Map([...service.files].filter(([path]) => path === configPathOf(service)));
      this.#steps.push({ kind: 'copy', service, files, stage: 'founded', pending: undefined });
    }
  }

  #updateMembers(): void {
    const { wanted, members, options, cluster } = this.#situation;
    const upgraded = members.filter(({ facts }) => facts.data !== undefined && facts.package !== undefined);
    const source = members.find(({ isReady, member }) => isReady && member?.isLearner === false);
    // Once a member has the package, the snapshot of the interrupted run is the better one.
    if (upgraded.length > 0 && upgraded.every(({ facts }) => facts.package!.change !== 'none')) {
      if (source !== undefined) this.#steps.push({ kind: 'snapshot', service: source.service });
      else this.#warnings.push('No snapshot can be saved before the upgrade, because no member is ready');
    }
    const isNew = ({ member }: Target): boolean => member?.hasStarted === false;
    const starting = members.filter(
      (each) => isNew(each) || (!each.isRunning && options.start.includes(each.service.name)),
    );
    for (const target of starting) this.#update(target, 'founded');
    // One that is receiving its data would have to begin again.
    const isJoining = ({ service, facts }: Target): boolean =>
      ['starting', 'active'].includes(facts.state) && !this.#restarts.has(service.name);
    const servicesOf = (all: readonly Target[]): Service[] => all.map(({ service }) => service);
    const [awaited, services] = [starting.filter(isJoining), starting.filter((each) => !isJoining(each))];
    if (starting.length > 0)
      this.#steps.push({ kind: 'start', services: servicesOf(services), awaited: servicesOf(awaited) });

    const ready = new Set(
      members.filter((each) => each.isReady || starting.includes(each)).map(({ service }) => service.name),
    );
    // A member that has failed comes first, so that a second run cannot break another one. The leader comes last.
    const rank = ({ isReady, member }: Target): number =>
      !isReady ? 0 : member?.isLearner ? 1 : member?.id === cluster?.leader ? 3 : 2;
    for (const target of members.filter((each) => !starting.includes(each)).sort((a, b) => rank(a) - rank(b))) {
      const { service, isRunning, isReady, title } = target;
      this.#update(target, 'founded');
      if (!isRunning) this.#left.push(`${title} is stopped. To start it, add --start ${service.name}`);
      else if (this.#restarts.has(service.name) || isRestartPending(target)) {
        if (!options.allowsDowntime && !keepsQuorum(wanted, cluster, ready, service)) {
          this.#refusals.push(
            `${title} needs a restart, during which the others have no quorum. ${this.#quorumRemedy(ready)}`,
          );
        }
        this.#steps.push({ kind: 'restart', service });
        ready.add(service.name);
      } else if (!isReady && cluster !== undefined) this.#left.push(`${title} is not ready. Run \`kontikictl doctor\``);
      else if (!isReady) this.#steps.push({ kind: 'start', services: [], awaited: [service] });
    }
    for (const { name } of wanted.members.filter(
      (each) => !wanted.services.some((service) => service.name === each.name),
    )) {
      this.#warnings.push(`${name} has no subfolder, so it is not deployed, and does not count towards the quorum`);
    }
  }

  #quorumRemedy(ready: ReadonlySet<string>): string {
    const { wanted, members } = this.#situation;
    const stopped = members.filter(({ isRunning }) => !isRunning).map(({ service }) => service.name);
    const down = wanted.members.map(({ name }) => name).filter((name) => !ready.has(name));
    if (down.length === 0) return 'To accept that, add --allow-downtime';
    if (down.every((name) => stopped.includes(name))) return `Add --start ${down.join()}`;
    return `First repair ${down.join(', ')}, or add --allow-downtime`;
  }

  #updateBackup(createsUser: boolean): void {
    const { wanted, targets, members, cluster, options } = this.#situation;
    const target = targets.find(({ service }) => service.role === 'backup');
    if (cluster?.isAuthEnabled === false && !createsUser) {
      this.#warnings.push(`Authentication is disabled. To enable it, run \`${wanted.command('cluster enable-auth')}\``);
    }
    if (!wanted.services.some(({ role }) => role === 'backup')) {
      this.#warnings.push(
        `This command manages no backup, because the folder has none in ${DEPLOY_FILE}. Unless you run one yourself, see docs/guides/back-up-and-restore.md`,
      );
    }
    if (target === undefined) return;
    const { service, facts, isRunning, title } = target;
    const user = wanted.backupUser;
    if (user === undefined || (!createsUser && cluster?.isAuthEnabled === true && !cluster.users.includes(user))) {
      const cause = user === undefined ? `${service.source} has no certificate` : `its user ${user} has been deleted`;
      const issue = wanted.command('cert issue NAME --role root');
      this.#left.push(
        `${title} was not deployed, because ${cause}. Run \`${issue}\` with a new name, and set backup-client: NAME in ${DEPLOY_FILE}`,
      );
      return;
    }
    const neighbour = members.find(
      (each) => each.service.machine === service.machine && each.facts.device === facts.device,
    );
    if (neighbour !== undefined && service.dataDirectory !== undefined) {
      this.#warnings.push(
        `The backup shares the disk of ${neighbour.service.name}, and would be lost with it. Choose another place in ${DEPLOY_FILE}`,
      );
    }
    this.#update(target, 'founded');
    const isFirst = isFirstStart(target);
    const isDue = isRunning
      ? this.#restarts.has(service.name) || isRestartPending(target) || facts.state === 'crashed'
      : isFirst || options.start.includes(service.name);
    if (isDue) this.#steps.push({ kind: 'start-backup', service, isFirst });
    else if (!isRunning) {
      // With a pending restart, it has failed instead of being stopped on purpose.
      const list = facts.record?.pending === undefined ? this.#warnings : this.#left;
      list.push(`${title} is stopped. To start it, add --start ${service.name}`);
    }
    if (isFirst && !createsUser) {
      this.#warnings.push(`${title} is new. If an earlier backup was lost, its restore points are gone`);
    }
  }

  /** Installs the package and copies the files, as far as they differ. */
  #update(target: Target, stage: DeployRecord['stage']): void {
    const { targets, options } = this.#situation;
    const { facts, isRunning, config } = target;
    const service = stage === 'founded' ? founded(target.service) : target.service;
    if (facts.package !== undefined && facts.package.change !== 'none' && !this.#installed.has(service.machine)) {
      const running = targets
        .filter((each) => each.isRunning && each.service.machine === service.machine)
        .map((each) => each.service);
      this.#steps.push({ kind: 'install', service, version: facts.package.version, running });
      this.#installed.add(service.machine);
      for (const { name } of running) this.#restarts.add(name);
    }
    const files = changedFiles(service, facts);
    const { record } = facts;
    // The machine must not forget that its cluster may be running.
    const nextStage = stage === 'copied' ? (record?.stage ?? stage) : stage;
    const isRecorded = [...service.files].every(([path, content]) => record?.files[path]?.includes(hashOf(content)));
    const isLinked = service.role === 'backup' || isRunning || facts.configFile === `${service.name}/config.yml`;
    if (files.size === 0 && isRecorded && isLinked && record?.stage === nextStage) return;
    const restarts = isRunning && needsRestart(service, facts);
    if (restarts) this.#restarts.add(service.name);
    // Only a full run has checked that the old file is safe to start with.
    const previous = options.filesOnly === undefined && stage === 'founded' && target.isReady ? config : undefined;
    const previousConfig = record?.pending?.previousConfig ?? (previous && withoutBootstrap(previous));
    const pending = isFirstStart(target) ? { isFirstStart: true } : restarts ? { previousConfig } : undefined;
    this.#steps.push({ kind: 'copy', service, files, stage: nextStage, pending });
  }
}

/** The member as it is once the cluster exists. */
function founded(service: Service): Service {
  if (service.role !== 'member' || !mayBootstrap(configOf(service))) return service;
  const config = Buffer.from(withoutBootstrap(configOf(service)));
  return { ...service, files: new Map([...service.files, [configPathOf(service), config]]) };
}

function isRestartPending({ service, facts: { record, invocation }, isReady }: Target): boolean {
  if (record?.pending === undefined) return false;
  const hasFailed = service.role === 'member' && !isReady;
  return hasFailed || [undefined, invocation].includes(record.pending.invocation);
}

function isFirstStart({ service, facts: { record, hashes } }: Target): boolean {
  return service.role === 'backup' && (hashes.size === 0 || record?.pending?.isFirstStart === true);
}
