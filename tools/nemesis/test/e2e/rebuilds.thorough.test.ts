import { expect, it } from 'vitest';
import { runRebuilds } from '../../src/rebuilds/run.js';

it('rebuilds end with the same voters and equal hashes when the tool, the leader or the member is killed', async () => {
  const seed = Number(process.env['KONTIKI_SEED'] ?? Date.now() % 2 ** 31);
  const { violations, lines } = await runRebuilds({ kind: 'kontiki', seed, members: 3, rounds: 2, minutes: 0 });
  expect(violations).toEqual([]);
  expect(lines).toHaveLength(2);
});
