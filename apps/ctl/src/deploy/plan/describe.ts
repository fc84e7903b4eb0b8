import { posix } from 'node:path';
import type { Found, Service, Wanted } from './model.js';
import type { Progress } from './progress.js';
import type { Step } from './steps.js';

const STATES = { active: 'runs', starting: 'is starting', crashed: 'has crashed', stopped: 'is stopped' } as const;
const STAGES: Readonly<Record<Progress['stage'], string>> = {
  sending: 'the restore has begun',
  exchanging: 'the members are being stopped',
  starting: 'the members have the restored data',
  forcing: 'the survivor is chosen',
  serving: 'the survivor serves',
};

/** One line for the plan, for the progress, and for a failure. */
export function describeStep(step: Step): string {
  const names = (services: readonly Service[]): string => services.map(({ name }) => name).join(', ');
  const where = 'service' in step ? `${step.service.name} on ${step.service.machine}` : '';
  switch (step.kind) {
    case 'adopt':
      return `${where}: record its present files`;
    case 'install':
      return `${where}: install kontiki ${step.version}`;
    case 'copy': {
      const files = [...step.files.keys()].map((path) => posix.basename(path));
      return `${where}: ${files.length === 0 ? 'record this deployment' : `copy ${files.join(', ')}`}`;
    }
    case 'start': {
      const start = step.services.length === 0 ? [] : [`start ${names(step.services)}`];
      return [...start, ...(step.awaited.length === 0 ? [] : [`wait for ${names(step.awaited)}`])].join(', and ');
    }
    case 'restart':
      return `${where}: restart`;
    case 'reboot':
      return `${where}: stop, and reboot the machine${step.neighbour === undefined ? '' : ', which also runs the backup'}`;
    case 'enable-unit':
      return `${where}: enable its unit, so that it starts after a reboot`;
    case 'stop':
      return `${where}: stop, and disable`;
    case 'start-backup':
      return `${where}: start, and verify`;
    case 'send':
      return `${where}: send the restored data`;
    case 'exchange':
      return `${where}: put the restored data in place, and keep any old data`;
    case 'set-aside':
      return `${where}: rename ${step.paths.join(' and ')} aside`;
    case 'copy-data':
      return `${where}: keep a copy of ${step.paths.join(' and ')}`;
    case 'snapshot':
      return `${where}: save a snapshot to ${step.file} in the folder`;
    case 'enable-auth':
      return 'enable authentication';
    case 'await-promotion':
      return `wait until ${step.name} is promoted to a voter`;
    case 'move-leader':
      return `transfer the leadership from ${step.from} to ${step.to}`;
    case 'remove':
      return `remove ${step.name} (${step.id.toString(16)}) from the cluster`;
    case 'compare':
      return step.names.length === 1
        ? `check that ${step.names[0]} serves the data`
        : 'compare the data of all members, and try the login';
    case 'configure':
      return `update config.yml of ${names(step.services)} in the folder`;
    case 'stage':
      return `record that ${STAGES[step.progress.stage]}`;
    case 'way-back':
      return `write ${step.file} into the folder`;
    case 'drop':
      return `take ${step.name} out of the folder`;
  }
}

/** One line for each member, with what it has now. */
export function describeMembers({ members, services }: Wanted, found: Found): readonly string[] {
  const clusters = new Set([...found.facts.values()].flatMap(({ data }) => data?.clusterId ?? []));
  return members.map(({ name }) => {
    const [facts, revision, log] = [found.facts.get(name), found.revisions?.get(name), found.logs?.get(name)];
    if (facts === undefined) return `  ${name} was not reached`;
    const term = log?.term === undefined ? '' : ` in term ${log.term}`;
    const data = [
      `data of ${revision === undefined ? 'an unknown revision' : `revision ${revision}`}`,
      ...(clusters.size > 1 ? [`of the cluster ${facts.data?.clusterId?.toString(16)}`] : []),
      ...(log?.index === undefined ? [] : [`with the last index ${log.index}${term}`]),
      ...(log?.problem === undefined ? [] : [`which cannot be used: ${log.problem}`]),
    ];
    const state = found.ready.has(name) ? 'is healthy' : STATES[facts.state];
    const { machine } = services.find((each) => each.name === name)!;
    return `  ${name} on ${machine} ${state}, and has ${facts.data === undefined ? 'no data' : data.join(', ')}`;
  });
}
