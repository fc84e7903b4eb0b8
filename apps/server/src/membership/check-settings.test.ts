import { expect, it } from 'vitest';
import { options } from '../testing/parse-options.js';
import { warnOfContradictions } from './check-settings.js';

const members = [1, 2].map((i) => ({
  id: BigInt(i),
  name: `m${i}`,
  peerUrls: [`http://m${i}:2380`],
  clientUrls: [],
  isLearner: false,
}));

function warningsOf(flags: string): readonly string[] {
  const lines: string[] = [];
  const warn = (message: string, fields?: object): void => void lines.push(`${message} ${JSON.stringify(fields)}`);
  warnOfContradictions(options(['--name=m1', ...flags.split(' ')]), { memberId: 1n, members }, { warn });
  return lines;
}

it.each([
  '--data-dir=without-bootstrap-flags',
  '--initial-advertise-peer-urls=http://m1:2380 --initial-cluster=m1=http://m1:2380',
  '--initial-advertise-peer-urls=http://m1:2380 --initial-cluster=m1=http://m1:2380,m2=http://m2:2380',
])('is silent about %s', (flags) => {
  expect(warningsOf(flags)).toEqual([]);
});

it.each([
  ['--initial-advertise-peer-urls=http://new:2380', 'member update 1 --peer-urls=http://new:2380'],
  ['--initial-advertise-peer-urls=http://m2:2380', 'belongs to member m2'],
  ['--name=other', 'is renamed'],
  ['--initial-cluster=m1=http://m1:2380,m3=http://m3:2380', '"unknown":["m3=http://m3:2380"]'],
])('warns of %s', (flags, text) => {
  expect(warningsOf(flags)).toEqual([expect.stringContaining(text)]);
});
