import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { SeededRandom } from '@kontiki/std';
import { expect, it } from 'vitest';
import { basicChains, randomChain } from '../src/chains/generate.js';
import { ourVerdict, verdictsOfGo } from '../src/chains/verdicts.js';

const seed = Number(process.env['KONTIKI_SEED'] ?? randomInt(2 ** 31));
const length = Number(process.env['KONTIKI_CHAINS'] ?? 500);
/** The release that builds etcd 3.7. Others have slightly different rules. */
const hasGo = String(spawnSync('go', ['version']).stdout).includes(' go1.27');

it.skipIf(!hasGo)('the verifier accepts no chain that Go rejects, and is stricter only in known cases', () => {
  const random = new SeededRandom(seed);
  const chains = [...basicChains(), ...Array.from({ length }, () => randomChain(random))];
  const expected = verdictsOfGo(chains);
  const differences = chains.flatMap((chain, i) => {
    const [go, ours] = [expected[i]!, ourVerdict(chain)];
    const isRight = go === '' ? ours === '' || chain.mayBeStricter : ours !== '';
    return isRight ? [] : [{ changes: chain.changes, go, ours }];
  });
  expect(differences, `KONTIKI_SEED=${seed}`).toEqual([]);
  const acceptedShare = expected.filter((reason) => reason === '').length / chains.length;
  expect(Math.min(acceptedShare, 1 - acceptedShare)).toBeGreaterThan(0.2);
});
