import { expect, it } from 'vitest';
import { readConfigFile } from './file.js';

/** Each line refers twenty times to the one before. */
function expanding(line: (aliases: string) => string, last: string): string {
  const lines = Array.from({ length: 7 }, (_, i) => `a${i + 1}: &a${i + 1} ${line(Array(20).fill(`*a${i}`).join())}`);
  return ['a0: &a0 {name: m1}', ...lines, last].join('\n');
}

const chain = Array.from({ length: 100 }, (_, i) => `a${i + 1}: &a${i + 1} {<<: *a${i}}`).join('\n');

it.each([
  [
    'merges of merges',
    expanding((aliases) => `{<<: [${aliases}]}`, '<<: *a7'),
    /^c:4: .* more than 10000 keys and values/,
  ],
  [
    'blocks of blocks',
    expanding((aliases) => `{${aliases.replaceAll('*', 'k: *')}}`, 'discovery-config: *a7'),
    /more than 10000 keys and values/,
  ],
  ['a block in itself', 'discovery-config: &a {x: *a}', /^c:1: the alias \*a is part of its own value/],
  ['a long text, many times', `a: &a ${'x'.repeat(60_000)}\ncors: [${'*a,'.repeat(9000)}]`, /1048576 characters/],
  ['a chain of merges', `a0: &a0 {name: m1}\n${chain}`, /more than 64 levels deep/],
  ['nested lists', `a: ${'['.repeat(1_000_000)}`, /more than 64 levels deep/],
  ['an error in each character', ']'.repeat(1_000_000), /more than 50000 words and signs/],
  ['errors in one value', `a: "${'\\q'.repeat(400_000)}"`, /more than 65536 characters/],
])('rejects a file of %s', (_, content, problem) => {
  expect(readConfigFile(content, 'c')).toEqual({ problem: expect.stringMatching(problem) });
});

it('ignores a key that is a map of maps', () => {
  expect(readConfigFile(`${'? '.repeat(40)}a\n: 1`, 'c')).toMatchObject({ settings: new Map() });
});

it('follows merges to any allowed depth, and an alias to the last anchor of its name', () => {
  const merges = chain.split('\n').slice(0, 20).join('\n');
  const file = readConfigFile(`a0: &a0 {name: m1}\n${merges}\n<<: *a20\nx: [&d /a, &d /b]\ndata-dir: *d`, 'c');
  const values = 'settings' in file ? [...file.settings].map(([name, { value }]) => `${name}=${value}`) : file;
  expect(values).toEqual(['data-dir=/b', 'name=m1']);
});
