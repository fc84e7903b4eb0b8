import type { Finding } from '@kontiki/diagnosis';
import { expect, it } from 'vitest';
import { diagnosisLines } from './diagnosis-lines.js';

function finding(rule: string, severity: Finding['severity'], evidence = ['m1: a cause.']): Finding {
  return { rule, severity, summary: 'Summary', evidence, remedy: [{ text: 'A step' }], guide: `docs/${rule}.md` };
}

const linesOf = (...findings: readonly Finding[]): readonly string[] =>
  diagnosisLines({ members: [], findings, unchecked: [], warnings: [], settingDifferences: [] });
const UNSAFE = ['open-access', 'plaintext-clients', 'open-peer-port'].map((rule) => finding(rule, 'warning'));

it('standing advice takes one line each, with a link, and is not called a fault', () => {
  const lines = linesOf(...UNSAFE, finding('production-checklist', 'advice', ['First.', 'Second.']));
  expect(lines.filter((line) => line.startsWith(' '))).toEqual([
    ...UNSAFE.map(({ rule }) => `  - Summary (m1: a cause). See docs/${rule}.md [${rule}]`),
    '  - First. See docs/production-checklist.md [production-checklist]',
    '  - Second. See docs/production-checklist.md [production-checklist]',
  ]);
  expect(lines.at(-1)).toBe('No faults found. 3 settings are unsafe for production: see the advice above.');
});

it('a fault comes first, with its steps, and is counted apart from advice', () => {
  const lines = linesOf(...UNSAFE.slice(0, 1), finding('endpoint-stale', 'warning'));
  expect(lines[0]).toBe('WARNING: Summary [endpoint-stale]');
  expect(lines.filter((line) => line.includes('A step'))).toHaveLength(1);
  expect(lines.at(-1)).toBe('1 fault needs action. 1 setting is unsafe for production: see the advice above.');
});

it('advice that needs no action leaves the closing line as it is', () => {
  expect(linesOf(finding('unsafe-no-fsync', 'advice')).at(-1)).toBe('No problems found.');
});

it('without a quorum, each member that is down takes one line, and other causes are shown in full', () => {
  const down = finding('member-down', 'warning');
  const lines = linesOf(finding('certificate', 'critical'), finding('quorum-lost', 'critical'), down, down, ...UNSAFE);
  expect(lines.filter((line) => line === '  1. A step')).toHaveLength(2);
  expect(lines.filter((line) => line.includes('member-down'))).toEqual(
    Array(2).fill('WARNING: Summary [member-down] A step.'),
  );
  expect(lines.join()).not.toContain('open-access');
  expect(lines.at(-1)).toBe('4 faults need action.');
});
