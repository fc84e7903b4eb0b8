import { expect, it } from 'vitest';
import { memberStatusOf } from './status.js';

const member = {
  consensus: { raft: () => ({ commit: 0, followers: [] }) },
  database: { sizeBytes: () => 0, sizeInUseBytes: () => 0 },
  membership: { maxLearners: 1 },
  trouble: { any: false },
  quota: { isDiskFull: () => false },
  candidacies: { own: {} },
} as unknown as Parameters<typeof memberStatusOf>[0];

it.each([
  [999, 'certificate'],
  [1000, 'ca'],
])('with a certificate until %i and a CA until 1000, the status has the expiry of the %s', (untilMs, kind) => {
  const common = { name: '', key: '', fromMs: 0 };
  const { expiry } = memberStatusOf(member, [
    { ...common, kind: 'certificate', untilMs },
    { ...common, kind: 'ca', untilMs: 1000 },
  ]);
  expect(expiry?.kind).toBe(kind);
});
