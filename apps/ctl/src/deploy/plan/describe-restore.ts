import { describeStep } from './describe.js';
import type { Wanted } from './model.js';
import type { RestoreFacts, RestoreRecord, RestoreStep } from './restore-model.js';

const STATES = { active: 'runs', starting: 'is starting', crashed: 'has crashed', stopped: 'is stopped' } as const;

/** The restore point, and what each member has now. */
export function describeRestore(
  { members, services }: Wanted,
  found: RestoreFacts,
  record: RestoreRecord,
): readonly string[] {
  const lines = members.map(({ name }) => {
    const [facts, revision] = [found.facts.get(name), found.revisions.get(name)];
    if (facts === undefined) return `  ${name} was not reached`;
    const data =
      facts.data === undefined
        ? 'no data'
        : `data of ${revision === undefined ? 'an unknown revision' : `revision ${revision}`}`;
    const state = found.ready.has(name) ? 'is healthy' : STATES[facts.state];
    return `  ${name} on ${services.find((each) => each.name === name)!.machine} ${state}, and has ${data}`;
  });
  return [
    `Restore point: ${record.title}`,
    `The restored cluster begins at revision ${record.revision}. At present:`,
    ...lines,
  ];
}

export function describeRestoreStep(step: RestoreStep): string {
  const where = 'service' in step ? `${step.service.name} on ${step.service.machine}` : '';
  switch (step.kind) {
    case 'send':
      return `${where}: send the restored data`;
    case 'stage':
      return `record that the members ${step.stage === 'exchanging' ? 'are being stopped' : 'have the restored data'}`;
    case 'stop':
      return `${where}: stop, and disable`;
    case 'exchange':
      return `${where}: put the restored data in place, and keep any old data`;
    case 'set-aside':
      return `${where}: rename its data aside`;
    case 'drop':
      return `take ${step.name} out of the folder`;
    case 'compare':
      return 'compare the data of all members, and try the login';
    default:
      return describeStep(step);
  }
}
