import { readdirSync, readFileSync } from 'node:fs';
import { format } from 'node:util';
import * as client from '@kontiki/client';
import * as recipes from '@kontiki/client/recipes';
import { memoryEtcd } from '@kontiki/client/testing';
import { expect, it } from 'vitest';

const folder = new URL('../../../docs/coming-from/', import.meta.url);

/** The programs whose output the pages show, by page and number. */
const examples = readdirSync(folder).flatMap((page) => {
  const text = readFileSync(new URL(page, folder), 'utf8');
  return [...text.matchAll(/```js\n((?:(?!```).)+)```\n\n```text\n(.+?)```/gs)].map(([, program, output], i) => ({
    name: `${page}, program ${i + 1}`,
    program: program!,
    output: output!,
  }));
});

it('there are programs', () => expect(examples.length).toBeGreaterThan(1));

it.each(examples)('$name prints the documented output', async ({ program, output }) => {
  expect(await run(program)).toBe(output);
});

/** Runs a program with an etcd in memory in the place of its endpoints. @returns what it has printed */
async function run(program: string): Promise<string> {
  const etcd = memoryEtcd();
  const opened: client.Client[] = [];
  const createClient = (): client.Client => {
    const created = client.createClient({ endpoints: 'memory', transport: etcd.connect });
    opened.push(created);
    return created;
  };
  const modules = { '@kontiki/client': { ...client, createClient }, '@kontiki/client/recipes': recipes };
  const body = program.replace(/^import (\{.+\}) from ('.+');$/gm, 'const $1 = modules[$2];');
  const lines: string[] = [];
  const console = { log: (...values: unknown[]) => lines.push(`${format(...values)}\n`) };
  const AsyncFunction = (async () => {}).constructor as new (
    ...code: string[]
  ) => (...values: unknown[]) => Promise<void>;
  await new AsyncFunction('modules', 'console', body)(modules, console);
  await Promise.all(opened.map((each) => each.close()));
  return lines.join('');
}
