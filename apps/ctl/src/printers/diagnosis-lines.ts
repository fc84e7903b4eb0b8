import { type Diagnosis, type Finding, UNFINISHED_REPLACEMENT } from '@kontiki/diagnosis';
import { forCell } from '../text.js';
import { memberReportLines } from './member-report-lines.js';

/** The report of `doctor` for people. */
export function diagnosisLines(diagnosis: Diagnosis): readonly string[] {
  const { members, findings, unchecked, warnings, settingDifferences } = diagnosis;
  const rows = [
    ['MEMBER', 'ID', 'STATE', 'ENDPOINT', 'VERSION'],
    ...members.map(({ name, id, state, endpoint, version }) =>
      [name, id, state, endpoint, version].map((cell) => cell || '-'),
    ),
  ];
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]!.length));
  const table = rows.map((row) =>
    row
      .map((cell, i) => cell.padEnd(widthOf(i)))
      .join('  ')
      .trimEnd(),
  );
  const count = findings.filter(({ severity }) => severity !== 'advice').length;
  const good = unchecked.length === 0 ? 'No problems found.' : 'No problems found in what could be checked.';
  const verdict = findings.some(({ rule }) => rule === 'ca-replacement') ? UNFINISHED_REPLACEMENT : good;
  const isUnresolved = warnings.some(({ state }) => state === 'current');
  const closing = isUnresolved ? 'Members warn of a problem: see the lines marked UNRESOLVED.' : verdict;
  return [
    ...(members.length === 0 ? [] : [...table, '']),
    ...findings.flatMap(findingLines),
    ...memberReportLines(diagnosis),
    ...(unchecked.length === 0 ? [] : ['Not checked:', ...unchecked.map((text) => `  - ${text}`), '']),
    'Backups are not checked: `kontikictl backup verify --from LOCATION` shows up to when one can restore.',
    ...(settingDifferences.length === 0 ? [] : ['Some settings differ between members: see the list above.']),
    count === 0 ? closing : `${count} ${count === 1 ? 'problem needs' : 'problems need'} action.`,
  ].map(forCell);
}

function findingLines({ rule, severity, summary, evidence, remedy, guide }: Finding): readonly string[] {
  return [
    `${severity.toUpperCase()}: ${summary} [${rule}]`,
    ...evidence.map((text) => `  - ${text}`),
    '  What to do:',
    ...remedy.flatMap(({ text, command }, i) =>
      command === undefined ? [`  ${i + 1}. ${text}`] : [`  ${i + 1}. ${text}:`, `       ${command}`],
    ),
    ...(guide === undefined ? [] : [`  Guide: ${guide}`]),
    '',
  ];
}
