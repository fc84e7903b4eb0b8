import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const folder = new URL('../../../examples/', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, folder), 'utf8');

const examples = readdirSync(folder)
  .filter((name) => !name.includes('.'))
  .map((name) => {
    const [, output = 'no output'] = /```text\n([^`]+)\n```/.exec(read(`${name}/README.md`)) ?? [];
    return { name, output: output.split('\n') };
  });

it.each(examples)('the README of $name shows the output that its test expects', ({ name, output }) => {
  const test = read(`${name}/test/main.test.ts`);
  // The list of texts that begins with the first line.
  const [list = ''] = /^(?:'[^'\n]*',?\s*)+/.exec(test.slice(test.indexOf(`'${output[0]}'`))) ?? [];
  expect([...list.matchAll(/'([^'\n]*)'/g)].map(([, text]) => text)).toEqual(output);
});
