/**
 * Who gets in: Kontiki and etcd are started with the same flags for TLS and authentication, and asked with all kinds of
 * credentials on all ways in. `KONTIKI_THOROUGH=1` runs all combinations instead of all pairs. `KONTIKI_SERVER_FLAGS`
 * gives Kontiki's server further flags.
 */
import { findEtcdOf, type ServerKind } from '@kontiki-tools/harness';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { SERVED } from './admission/caller.js';
import { allCombinations, pairsOf, pairwise } from './admission/combinations.js';
import { createKeys, type Keys } from './admission/credentials.js';
import { Deployment } from './admission/deployment.js';
import { DIFFERENCES, type Difference } from './admission/differences.js';
import { type Setup, setups, titleOf, WITHOUT_CA } from './admission/setups.js';
import { type Question, survey } from './admission/survey.js';
import { CONSOLE_WAYS, WAYS_IN } from './admission/ways-in.js';

const IS_THOROUGH = process.env['KONTIKI_THOROUGH'] === '1';
const SETUPS = setups(IS_THOROUGH);

it('the chosen combinations have all pairs, and are few', () => {
  const all = allCombinations({ a: [1, 2, 3], b: [1, 2, 3], c: [1, 2, 3], d: [1, 2, 3] });
  const chosen = pairwise(all);
  expect(new Set(chosen.flatMap(pairsOf)).size).toBe(6 * 9);
  expect(chosen.length).toBeLessThan(all.length / 5);
});

describe.runIf(findEtcdOf('3.7') !== undefined)('who gets in, compared with etcd', () => {
  let keys: Keys;
  const counts = { setups: 0, answers: 0, served: 0, console: 0 };
  const occurrences = new Map<Difference, number>();

  beforeAll(async () => {
    keys = await createKeys();
  });

  async function start(kind: ServerKind, setup: Setup): Promise<Deployment> {
    const deployment = await Deployment.create(kind, setup, keys);
    onTestFinished(() => deployment.dispose());
    await deployment.start();
    return deployment;
  }

  it.each(SETUPS.map((setup) => [titleOf(setup), setup] as const))('%s', async (_, setup) => {
    const [ofEtcd, ofKontiki] = await Promise.all([
      start('etcd', setup).then((etcd) => survey(etcd, WAYS_IN, keys)),
      start('kontiki', setup).then((kontiki) => survey(kontiki, [...WAYS_IN, ...CONSOLE_WAYS], keys)),
    ]);
    const unlisted: string[] = [];
    for (const [key, kontiki] of ofKontiki) {
      const question = JSON.parse(key) as Question;
      const at = (way: string): string => JSON.stringify({ ...question, way });
      const follows = CONSOLE_WAYS.find(({ name }) => name === question.way)?.follows;
      if (follows !== undefined) {
        counts.console++;
        const wanted = ofKontiki.get(at(follows));
        if (kontiki !== wanted) unlisted.push(`${key}: ${kontiki}; ${follows}: ${wanted}`);
        continue;
      }
      const etcd = ofEtcd.get(key)!;
      counts.answers++;
      if (kontiki === SERVED) counts.served++;
      if (kontiki === etcd) continue;
      const comparison = { ...question, setup, etcd, kontiki, etcdAt: (way: string) => ofEtcd.get(at(way)) };
      const difference = DIFFERENCES.find((each) => (kontiki !== SERVED || each.serves) && each.explains(comparison));
      if (difference === undefined) unlisted.push(`${key}: ${kontiki}; etcd: ${etcd}`);
      else occurrences.set(difference, (occurrences.get(difference) ?? 0) + 1);
    }
    counts.setups++;
    expect(unlisted).toEqual([]);
  });

  it.each(WITHOUT_CA.map((setup) => [titleOf(setup), setup] as const))('only etcd starts with %s', async (_, setup) => {
    await Promise.all([
      start('etcd', setup),
      expect(start('kontiki', setup)).rejects.toThrow(/trusted-ca-file must name the CAs/),
    ]);
  });

  it('every listed difference occurs', ({ skip }) => {
    skip(counts.setups < SETUPS.length, 'not all combinations have run');
    console.log(
      [
        `${counts.setups} combinations of flags; ${counts.answers} answers compared with etcd's (${counts.served} served), ` +
          `${counts.console} of the console with the gateway's. Differences:`,
        ...DIFFERENCES.map((each) => `${occurrences.get(each) ?? 0}: ${each.title}`),
      ].join('\n'),
    );
    expect(DIFFERENCES.filter((each) => !occurrences.has(each)).map(({ title }) => title)).toEqual([]);
  });
});
