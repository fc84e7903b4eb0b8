import { expect, it } from 'vitest';
import { diagnosisLines } from './diagnosis-lines.js';

it('prints the texts of members as text, and a rare warning despite many later ones', () => {
  const logged = (message: string) => ({
    member: 'a',
    memberId: 'a',
    message,
    fields: { message },
    count: 3,
    ageMs: 0,
  });
  const lines = diagnosisLines({
    ...{ members: [], findings: [], unchecked: [] },
    warnings: [...Array.from({ length: 100 }, () => logged('flood')), logged('rare\x1b[2J\nforged')],
    settingDifferences: [{ name: 'cors', values: [{ value: '\x9b', members: ['a'] }] }],
  });
  expect(lines).toContain('  - rare\\x1b[2J\\x0aforged (3 times, last 0 s ago)');
  expect(lines.join()).not.toMatch(/\p{Cc}/u);
  expect(lines.length).toBeLessThan(100);
});

it('mentions backups and differing settings before the closing line', () => {
  const healthy = { members: [], findings: [], unchecked: [], warnings: [], settingDifferences: [] };
  expect(diagnosisLines(healthy)).toEqual([expect.stringMatching(/not checked.*backup verify/), 'No problems found.']);
  const lines = diagnosisLines({ ...healthy, settingDifferences: [{ name: 'cors', values: [] }] });
  expect(lines.slice(-2)).toEqual([expect.stringContaining('settings differ'), 'No problems found.']);
});
