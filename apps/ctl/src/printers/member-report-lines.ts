import type { Diagnosis } from '@kontiki/diagnosis';
import { ageText } from './age-text.js';

type Warning = Diagnosis['warnings'][number];

const MAX_WARNINGS_PER_MEMBER = 12;

/** The settings that differ, and the warnings of each member. The caller escapes the lines. */
export function memberReportLines({ members, warnings, settingDifferences }: Diagnosis): readonly string[] {
  const names = new Map(members.flatMap(({ id, name }) => (name === '' ? [] : [[id, name] as const])));
  const open = warnings.filter(({ state }) => state !== 'ended');
  const differences = settingDifferences.map(
    ({ name, values }) =>
      `  - ${name}: ${values.map((each) => `${each.value} on ${each.members.join(', ')}`).join('; ')}`,
  );
  return [
    ...(differences.length === 0 ? [] : ['Settings that differ between members:', ...differences, '']),
    ...[...new Set(open.map(({ member }) => member))].flatMap((member) => {
      const own = byRelevance(open.filter((each) => each.member === member));
      const omitted = own.splice(MAX_WARNINGS_PER_MEMBER).length;
      return [
        `Recently logged by ${member}:`,
        ...own.flatMap((warning) => warningLines(warning, names)),
        ...(omitted === 0 ? [] : [`  ${omitted} more are shown with --write-out json.`]),
        '',
      ];
    }),
  ];
}

/** Current problems, then the latest warning of each message, then the second latest, and so on. */
function byRelevance(latestFirst: readonly Warning[]): Warning[] {
  const seen = new Map<string, number>();
  const ranked = latestFirst.map((warning) => {
    const rank = seen.get(warning.message) ?? 0;
    seen.set(warning.message, rank + 1);
    return { warning, rank: warning.state === 'current' ? rank - 2 : rank };
  });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ warning }) => warning);
}

function warningLines({ message, fields, count, ageMs, state }: Warning, names: ReadonlyMap<string, string>): string[] {
  const when = `${count === 1 ? 'once,' : `${count} times, last`} ${ageText(ageMs)} ago`;
  const details = Object.entries(fields).map(
    ([name, value]) => `${name}: ${value}${name.endsWith('-id') && names.has(value) ? ` (${names.get(value)})` : ''}`,
  );
  return [
    `  - ${state === 'current' ? 'UNRESOLVED: ' : ''}${message} (${when})`,
    ...(details.length === 0 ? [] : [`      ${details.join('; ')}`]),
  ];
}
