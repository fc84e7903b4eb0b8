import { promotionDelayMsIn } from '../../cluster-folder/setting-values.js';
import { isReadReplica } from './member-config.js';
import { configOf, type Service } from './model.js';
import { isRestartPending, requiresRestart, updateSteps } from './package-and-files.js';
import { keepsQuorum } from './quorum.js';
import type { Situation, Target } from './situation.js';
import type { Outcome, Step } from './steps.js';

/** Starts the new and the named members of an existing cluster, and updates the others one at a time. */
export function planMembers(situation: Situation): Outcome {
  const steps: Step[] = [];
  const [refusals, left, warnings]: [string[], string[], string[]] = [[], [], []];
  const { wanted, members, options, cluster } = situation;
  const upgraded = members.filter(({ facts }) => facts.data !== undefined && facts.package !== undefined);
  const source = members.find(({ isReady, member }) => isReady && member?.isLearner === false);
  // Once a member has the package, the snapshot of the interrupted run is the better one.
  if (upgraded.length > 0 && upgraded.every(({ facts }) => facts.package!.change !== 'none')) {
    const isRollback = upgraded.some(({ facts }) => facts.package!.change === 'downgrade');
    const file = isRollback ? 'before-rollback.db' : 'before-upgrade.db';
    if (source !== undefined) steps.push({ kind: 'snapshot', service: source.service, file });
    else warnings.push('No snapshot can be saved before the upgrade, because no member is ready');
  }
  const isNew = ({ member }: Target): boolean => member?.hasStarted === false;
  const starting = members.filter(
    (each) => isNew(each) || (!each.isRunning && options.start?.includes(each.service.name)),
  );
  for (const target of starting) steps.push(...updateSteps(situation, target, 'founded', steps));
  // One that is receiving its data would have to begin again.
  const isJoining = (target: Target): boolean =>
    ['starting', 'active'].includes(target.facts.state) && !requiresRestart(steps, target);
  const servicesOf = (all: readonly Target[]): Service[] => all.map(({ service }) => service);
  const [awaited, services] = [starting.filter(isJoining), starting.filter((each) => !isJoining(each))];
  if (starting.length > 0) steps.push({ kind: 'start', services: servicesOf(services), awaited: servicesOf(awaited) });

  const ready = new Set(
    members.filter((each) => each.isReady || starting.includes(each)).map(({ service }) => service.name),
  );
  const others = members.filter((each) => !starting.includes(each));
  for (const target of inRestartOrder(situation, others)) {
    const { service, isRunning, isReady, title } = target;
    steps.push(...updateSteps(situation, target, 'founded', steps));
    if (!isRunning) left.push(`${title} is stopped. To start it, add --start ${service.name}`);
    else if (requiresRestart(steps, target) || isRestartPending(target)) {
      refusals.push(...quorumRefusal(situation, ready, target, (flag) => `Add ${flag}`));
      steps.push({ kind: 'restart', service });
      ready.add(service.name);
    } else if (!isReady && cluster !== undefined) left.push(`${title} is not ready. Run \`kontikictl doctor\``);
    else if (!isReady) steps.push({ kind: 'start', services: [], awaited: [service] });
  }
  for (const { name } of wanted.members.filter(
    (each) => !wanted.services.some((service) => service.name === each.name),
  )) {
    warnings.push(`${name} has no subfolder, so it is not deployed, and does not count towards the quorum`);
  }
  return { refusals, steps, left, warnings };
}

/** The cluster takes one learner at a time, so the next `cluster add` needs this one promoted. */
export function planPromotions({ members }: Situation, earlier: readonly Step[]): Outcome {
  const started = earlier.flatMap((step) => (step.kind === 'start' ? [...step.services, ...step.awaited] : []));
  const steps = members.flatMap(({ service, member, isReady }): Step[] => {
    const [config, name] = [configOf(service), service.name];
    const delayMs = promotionDelayMsIn(config);
    const isDue = member?.isLearner && !isReadReplica(config) && delayMs > 0 && (isReady || started.includes(service));
    return isDue ? [{ kind: 'await-promotion', name, id: member.id, delayMs }] : [];
  });
  return { steps };
}

/** A member that has failed comes first, so that a second run cannot break another one. The leader comes last. */
export function inRestartOrder({ cluster }: Situation, members: readonly Target[]): readonly Target[] {
  const rank = ({ isReady, member }: Target): number =>
    !isReady ? 0 : member?.isLearner ? 1 : member?.id === cluster?.leader ? 3 : 2;
  return members.toSorted((a, b) => rank(a) - rank(b));
}

/**
 * @param ready  the members that are ready when its turn comes
 * @param toStart  makes the remedy from the flag of a deployment that starts the stopped members
 * @returns one sentence if the member may not restart
 */
export function quorumRefusal(
  situation: Situation,
  ready: ReadonlySet<string>,
  { service, title }: Target,
  toStart: (flag: string) => string,
): readonly string[] {
  const { wanted, options, cluster } = situation;
  if (options.allowsDowntime || keepsQuorum(wanted, cluster, ready, service)) return [];
  return [
    `${title} needs a restart, during which the others have no quorum. ${quorumRemedy(situation, ready, toStart)}`,
  ];
}

function quorumRemedy(
  { wanted, members }: Situation,
  ready: ReadonlySet<string>,
  toStart: (flag: string) => string,
): string {
  const stopped = members.filter(({ isRunning }) => !isRunning).map(({ service }) => service.name);
  const down = wanted.members.map(({ name }) => name).filter((name) => !ready.has(name));
  if (down.length === 0) return 'To accept that, add --allow-downtime';
  if (down.every((name) => stopped.includes(name))) return toStart(`--start ${down.join()}`);
  return `First repair ${down.join(', ')}, or add --allow-downtime`;
}
