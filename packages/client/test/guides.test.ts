import { readdirSync, readFileSync } from 'node:fs';
import { format } from 'node:util';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { client } from './guides/client.js';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
/** Tested by the server, which has `etcd3`. */
const ELSEWHERE = 'from-etcd3.md';
/** These have fragments, and no whole programs. */
const REFERENCE = ['connecting.md', 'reference.md'];
const guides = readdirSync(new URL('../docs', import.meta.url))
  .filter((file) => file !== ELSEWHERE && !REFERENCE.includes(file))
  .map((file) => file.replace(/\.md$/, ''));
/** Imports that the guide explains in its text. */
const GIVEN = /^import .* from '\.\.\/client\.js';\n/m;

afterAll(() => client.close());

describe.each(guides)('the guide %s', (guide) => {
  const text = read(`../docs/${guide}.md`);
  /** The programs by heading, with their output. */
  const examples = text.split(/\n(?=## )/).flatMap((section) => {
    const [, program, output] = /```ts\n(.+?)```\n\n```text\n(.+?)```/s.exec(section) ?? [];
    if (program === undefined || output === undefined) return [];
    const heading = /^#+ (.+)/.exec(section)![1]!;
    return [{ name: heading.toLowerCase().replaceAll(/\W+/g, '-'), program, output }];
  });
  it('has a program for each example, and no others', () => {
    const programs = readdirSync(new URL(`guides/${guide}`, import.meta.url));
    expect(examples.map(({ name }) => `${name}.ts`).sort()).toEqual(programs.sort());
    expect(text.match(/```ts/g)).toHaveLength(examples.length);
  });

  it.each(examples)('$name prints the documented output', async ({ name, program, output }) => {
    expect(read(`guides/${guide}/${name}.ts`).replace(GIVEN, '').trimStart()).toBe(program);
    const log = vi.spyOn(console, 'log').mockImplementation(() => {});
    await import(`./guides/${guide}/${name}.ts`);
    const printed = log.mock.calls.map((line) => `${format(...line)}\n`).join('');
    log.mockRestore();
    expect(printed).toBe(output);
  });
});
