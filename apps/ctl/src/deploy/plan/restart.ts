/*
 * Decides what `cluster restart` does. It makes the checks of a deployment and keeps its order, and copies nothing.
 */
import { inRestartOrder, quorumRefusal } from './member-restarts.js';
import { type DeployOptions, type Found, UNITS, type Wanted } from './model.js';
import { isOtherBackup, refusalsOf } from './refusals.js';
import { type Situation, situationOf, type Target } from './situation.js';
import { type Outcome, type Phase, type Plan, planPhases, type Step } from './steps.js';

export interface RestartOptions extends Pick<DeployOptions, 'allowsDowntime' | 'sshUser'> {
  /** Empty for all members and the backup. */
  readonly names: readonly string[];
  readonly reboots: boolean;
  /** The machines among them on which this command runs. */
  readonly ownMachines?: readonly string[];
}

interface Restart {
  readonly situation: Situation;
  readonly options: RestartOptions;
  /** The running services to restart. A reboot takes all that run on a machine. */
  readonly chosen: readonly Target[];
}

const PHASES: readonly Phase<Restart>[] = [
  { name: 'Check the machines', plan: checkMachines },
  { name: 'Check the units', plan: checkUnits },
  { name: 'Restart the members', plan: restartMembers },
  { name: 'Restart the backup', plan: restartBackup },
];

export function planRestart(wanted: Wanted, found: Found, options: RestartOptions): Plan {
  const all = situationOf(wanted, found, options);
  const situation = { ...all, targets: all.targets.filter((target) => !isOtherBackup(target, all)) };
  const running = situation.targets.filter(({ isRunning }) => isRunning);
  const named = running.filter(({ service }) => isNamed(options, service.name));
  const chosen = options.reboots ? running.filter((target) => sharesMachine(target, named)) : named;
  return planPhases(PHASES, { situation, options, chosen });
}

function isNamed({ names }: RestartOptions, name: string): boolean {
  return names.length === 0 || names.includes(name);
}

function sharesMachine({ service }: Target, others: readonly Target[]): boolean {
  return others.some((each) => each.service.machine === service.machine);
}

function checkMachines({ situation, options, chosen }: Restart): Outcome {
  const { wanted, targets, unreachable } = situation;
  const deploy = wanted.command('cluster deploy');
  const refusals = refusalsOf(situation);
  if (refusals.length > 0) return { refusals: [...refusals, `Any flag that is named above belongs to \`${deploy}\``] };

  const [left, warnings]: [string[], string[]] = [[], []];
  for (const name of new Set([...wanted.members, ...wanted.services].map((each) => each.name))) {
    if (!isNamed(options, name) || chosen.some(({ service }) => service.name === name)) continue;
    const isMember = wanted.members.some((each) => each.name === name);
    const machine = unreachable.find((each) => each.name === name)?.machine;
    const cause =
      machine !== undefined
        ? `${machine} is unreachable`
        : targets.some(({ service }) => service.name === name)
          ? `it is stopped. To start it, run \`${wanted.command(`cluster deploy --start ${name}`)}\``
          : isMember
            ? 'it has no subfolder'
            : 'it belongs to another cluster';
    // As in a deployment, a backup that this cluster does not run is no failure.
    const isExpected = !isMember && machine === undefined && options.names.length === 0;
    (isExpected ? warnings : left).push(`${name} is not restarted, because ${cause}`);
  }
  return { left, warnings };
}

/** What runs now must run after a reboot, and nothing else. */
function checkUnits({ situation: { wanted, targets }, options, chosen }: Restart): Outcome {
  const affected = options.reboots ? targets.filter((target) => sharesMachine(target, chosen)) : chosen;
  const refusals = affected.flatMap(({ service, facts, isRunning, title }) => {
    if (options.reboots && options.ownMachines?.includes(service.machine))
      return `${title} is on this machine, so its reboot would end this command. Run it from another machine, or name only the others`;
    if (isRunning === facts.isEnabled) return [];
    if (isRunning)
      return `${title} has a disabled unit, and would not start after a reboot. \`${wanted.command('cluster deploy')}\` enables it`;
    const start = wanted.command(`cluster deploy --start ${service.name}`);
    return `${title} is stopped, and the reboot would start it. Run \`${start}\`, or \`systemctl disable ${UNITS[service.role]}\` there`;
  });
  return { refusals };
}

function restartMembers({ situation, options, chosen }: Restart): Outcome {
  const ready = new Set(situation.found.ready);
  const [steps, refusals]: [Step[], string[]] = [[], []];
  const backup = chosen.find(({ service }) => service.role === 'backup');
  for (const target of inRestartOrder(
    situation,
    chosen.filter(({ service }) => service.role === 'member'),
  )) {
    const { service } = target;
    refusals.push(
      ...quorumRefusal(
        situation,
        ready,
        target,
        (flag) => `First run \`${situation.wanted.command(`cluster deploy ${flag}`)}\``,
      ),
    );
    const neighbour = backup?.service.machine === service.machine ? backup.service : undefined;
    steps.push(options.reboots ? { kind: 'reboot', service, neighbour } : { kind: 'restart', service });
    ready.add(service.name);
  }
  return { steps, refusals };
}

function restartBackup({ options, chosen }: Restart, earlier: readonly Step[]): Outcome {
  const service = chosen.find((each) => each.service.role === 'backup')?.service;
  if (service === undefined || earlier.some((step) => step.kind === 'reboot' && step.neighbour)) return {};
  return { steps: [{ kind: options.reboots ? 'reboot' : 'restart', service }] };
}
