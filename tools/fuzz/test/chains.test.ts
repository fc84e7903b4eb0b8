import { spawnSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { der } from '@kontiki/daemon/tls';
import { SeededRandom } from '@kontiki/std';
import { expect, it } from 'vitest';
import { createDraft, extension, hex, issue, seq } from '../src/chains/draft.js';
import { basicChains, randomChain } from '../src/chains/generate.js';
import { ourVerdict, verdictsOfGo } from '../src/chains/verdicts.js';

const seed = Number(process.env['KONTIKI_SEED'] ?? randomInt(2 ** 31));
const length = Number(process.env['KONTIKI_CHAINS'] ?? 500);
/** The release that builds our etcd. Others have slightly different rules. */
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

// Go rejects these since 1.27. Members that have such a certificate must still connect after an upgrade.
it.each([
  ['no constraint', undefined, true],
  ['a range in that form', `00000000000000000000ffff0a000000${'ff'.repeat(13)}000000`, true],
  ['the range of all IPv6 addresses', '00'.repeat(32), false],
])('an IPv4 address in IPv6 form, below a CA with %s', (_, range, isAccepted) => {
  const [root, leaf] = [createDraft('ca0', true), createDraft('leaf', false)];
  leaf.extensions['2.5.29.17'] = extension('2.5.29.17', seq(der(0x87, hex('00000000000000000000ffff0a000001'))));
  if (range) root.extensions['2.5.29.30'] = extension('2.5.29.30', seq(der(0xa0, seq(der(0x87, hex(range))))));
  const chain = { trusted: [issue(root, root)], sent: [issue(leaf, root)], changes: [], mayBeStricter: false };
  expect(ourVerdict({ ...chain, purpose: 'client' }) === '').toBe(isAccepted);
});
