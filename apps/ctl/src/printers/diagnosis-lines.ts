import { type Diagnosis, type Finding, isStandingAdvice, UNFINISHED_REPLACEMENT } from '@kontiki/diagnosis';
import { formatDuration } from '@kontiki/std';
import { formatTime } from '../backup/format-time.js';
import type { BackupReach, Moment } from '../backup/reach.js';
import { forCell } from '../formats/text.js';
import { memberReportLines } from './member-report-lines.js';

/** The report of `doctor` for people. */
export function diagnosisLines(diagnosis: Diagnosis, backup?: BackupReach): readonly string[] {
  const { members, findings, unchecked, settingDifferences } = diagnosis;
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
  const head = members.length === 0 ? [] : [...table, ''];
  if (findings.some(({ rule }) => rule === 'quorum-lost'))
    return [...head, ...(backup === undefined ? [] : [...backupLines(backup), '']), ...lostQuorumLines(diagnosis)].map(
      forCell,
    );
  const advice = findings.filter(isStandingAdvice).flatMap(adviceLines);
  return [
    ...head,
    ...findings.filter((finding) => !isStandingAdvice(finding)).flatMap(findingLines),
    ...memberReportLines(diagnosis),
    ...(advice.length === 0 ? [] : ['Advice for production:', ...advice, '']),
    ...(unchecked.length === 0 ? [] : ['Not checked:', ...unchecked.map((text) => `  - ${text}`), '']),
    ...backupLines(backup),
    ...(settingDifferences.length === 0 ? [] : ['Some settings differ between members: see the list above.']),
    closingLine(diagnosis, backup),
  ].map(forCell);
}

function backupLines(reach: BackupReach | undefined): readonly string[] {
  if (reach === undefined)
    return ['Backups are not checked: `kontikictl backup verify --from LOCATION` shows up to when one can restore.'];
  if ('problem' in reach)
    return [
      `The backup is not checked: ${reach.problem.replaceAll('\n', '. ')}. \`kontikictl backup list\` may ask for passwords, and waits longer.`,
    ];
  const text = ({ revision, timeMs }: Moment): string => `revision ${revision} (${formatTime(timeMs)})`;
  return [
    `The backup ${reach.location} reaches from ${text(reach.first)} to ${text(reach.last)}, ${formatDuration(Math.round(reach.ageMs / 1000) * 1000)} ago.`,
    ...(reach.isOld ? ['It is out of date. On its machine, run `systemctl status kontiki-backup`.'] : []),
    ...(reach.hasEarlier ? ['It has earlier revisions before a gap or a restore: see `kontikictl backup list`.'] : []),
    ...(reach.damage.length === 0 ? [] : [`It is damaged: ${reach.damage[0]}. Run \`kontikictl backup verify\`.`]),
  ];
}

/** Leaves out the symptoms of a lost quorum, and whatever can wait, so that its remedy stays on the screen. */
function lostQuorumLines(diagnosis: Diagnosis): readonly string[] {
  const faults = diagnosis.findings.filter((finding) => finding.severity !== 'advice' && !isStandingAdvice(finding));
  const isDown = ({ rule }: Finding): boolean => rule === 'member-down';
  const down = faults.filter(isDown).map((each) => `${headingOf(each)} ${each.remedy[0]!.text}.`);
  const warnings = diagnosis.warnings.filter(({ state }) => state === 'current');
  return [
    ...faults.filter((finding) => !isDown(finding)).flatMap(findingLines),
    ...(down.length === 0 ? [] : [...down, '']),
    ...memberReportLines({ ...diagnosis, warnings, settingDifferences: [] }),
    'The other warnings, the advice, and what was not checked are shown with --write-out json.',
    closingLine({ ...diagnosis, findings: faults }),
  ];
}

function headingOf({ severity, summary, rule }: Finding): string {
  return `${severity.toUpperCase()}: ${summary} [${rule}]`;
}

/** Counts faults and unsafe settings apart. Both cause the exit code 1. */
function closingLine({ findings, unchecked, warnings }: Diagnosis, backup?: BackupReach): string {
  const urgent = findings.filter(({ severity }) => severity !== 'advice');
  const unsafe = urgent.filter(isStandingAdvice).length;
  const faults = urgent.length - unsafe;
  const settings = `${unsafe} ${unsafe === 1 ? 'setting is' : 'settings are'}`;
  const advice = unsafe === 0 ? '' : ` ${settings} unsafe for production: see the advice above.`;
  if (faults > 0) return `${faults} ${faults === 1 ? 'fault needs' : 'faults need'} action.${advice}`;
  if (warnings.some(({ state }) => state === 'current'))
    return `Members warn of a problem: see the lines marked UNRESOLVED.${advice}`;
  if (findings.some(({ rule }) => rule === 'ca-replacement')) return `${UNFINISHED_REPLACEMENT}${advice}`;
  if (backup !== undefined && 'isOld' in backup && (backup.isOld || backup.damage.length > 0))
    return `The members have no faults, but the backup needs attention.${advice}`;
  const scope = unchecked.length === 0 ? '' : ' in what could be checked';
  return `No ${unsafe === 0 ? 'problems' : 'faults'} found${scope}.${advice}`;
}

/** One line for each item. The steps are on the linked page, and in the JSON output. */
function adviceLines({ rule, summary, evidence, guide }: Finding): readonly string[] {
  const items = rule === 'production-checklist' ? evidence : [`${summary} (${evidence.join(' ').replace(/\.$/, '')}).`];
  return items.map((text) => `  - ${text} See ${guide} [${rule}]`);
}

function findingLines(finding: Finding): readonly string[] {
  const { evidence, remedy, guide } = finding;
  return [
    headingOf(finding),
    ...evidence.map((text) => `  - ${text}`),
    '  What to do:',
    ...remedy.flatMap(({ text, command }, i) =>
      command === undefined ? [`  ${i + 1}. ${text}`] : [`  ${i + 1}. ${text}:`, `       ${command}`],
    ),
    ...(guide === undefined ? [] : [`  Guide: ${guide}`]),
    '',
  ];
}
