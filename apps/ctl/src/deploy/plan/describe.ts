import { posix } from 'node:path';
import type { Service } from './model.js';
import type { Step } from './steps.js';

export const SNAPSHOT_FILE = 'before-upgrade.db';

/** One line for the plan, for the progress, and for a failure. */
export function describeStep(step: Step): string {
  const names = (services: readonly Service[]): string => services.map(({ name }) => name).join(', ');
  const where = 'service' in step ? `${step.service.name} on ${step.service.machine}` : '';
  switch (step.kind) {
    case 'adopt':
      return `${where}: record its present files`;
    case 'configure':
      return `update config.yml of ${names(step.services)} in the folder`;
    case 'snapshot':
      return `${where}: save a snapshot to ${SNAPSHOT_FILE} in the folder`;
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
    case 'enable-unit':
      return `${where}: enable its unit, so that it starts after a reboot`;
    case 'enable-auth':
      return 'enable authentication';
    case 'start-backup':
      return `${where}: start, and verify`;
  }
}
