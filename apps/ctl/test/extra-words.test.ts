import * as internal from '@kontiki/client/internal';
import { expect, it } from 'vitest';
import { type Command, nameOf } from '../src/command-line/command.js';
import { commandTree } from '../src/commands/all-commands.js';
import { type Ran, runInProcess } from './in-process.js';
import { useMemoryClusters } from './memory-cluster.js';

const run = (line: string, stdin = ''): Promise<Ran> => runInProcess(line.split(' '), { stdin });

/** They take any number of words, and use or refuse each one. */
const UNLIMITED = ['lock', 'cert renew', 'cert check', 'cluster init', 'cluster restart'];

function pathsOf({ commands = [] }: Command): string[] {
  return commands.flatMap((each) => [nameOf(each), ...pathsOf(each).map((path) => `${nameOf(each)} ${path}`)]);
}

it.each(pathsOf(commandTree('kontikictl')).filter((path) => !UNLIMITED.includes(path)))(
  '%s refuses extra words before it connects',
  async (path) => {
    useMemoryClusters();
    const words = path === 'role grant-permission' ? 'team read a b c' : path === 'help' ? 'get a' : '1 2 3 4';
    const { code, stdout, stderr } = await run(`${path} ${words}`);
    expect([code === 0, stdout]).toEqual([false, '']);
    expect(stderr).toMatch(
      /^Error: .*(argument|arg\(s\)|unknown command|takes|--files-only|a flag|one prefix|member ID)/,
    );
    expect(internal.createClientWithSetting).not.toHaveBeenCalled();
  },
);

it.each([
  'put msg hello world',
  'put msg hello EX 10',
  'get a b c',
  'del a z',
  'del a z --prev-kv',
  'del a b c --range',
  'del a --prev-kv true',
  'put msg "hello',
])('%s changes nothing, also in a transaction', async (line) => {
  const { client } = useMemoryClusters();
  const { revision } = await client.put('b', 'kept');
  if (!line.includes('"')) expect((await run(line)).code).toBe(128);
  for (const input of [`\nput first 1\n${line}\n\n\n`, `\nput first 1\n\n${line}\n\n`]) {
    const { code, stderr } = await run('txn', input);
    expect([code === 0, stderr]).toEqual([false, expect.not.stringMatching(/EOF|world/)]);
  }
  expect((await client.put('next', '')).revision).toBe(revision + 1);
});

it.each([
  ['after a comparison', 'mod("a") = "0" mod("b") = "7"\n\nput a 1\n\n\n', 'one comparison'],
  ['after its third part', '\nput a 1\n\nput b 1\n\nput c 1\n\n', 'three parts'],
])('txn refuses words %s', async (_where, input, remedy) => {
  const { client } = useMemoryClusters();
  expect(await run('txn', input)).toMatchObject({ code: 3, stderr: expect.stringContaining(remedy) });
  expect(await client.get('a')).toBeUndefined();
  expect((await run('txn', "\nput a 'two words'\n\n\n\n\n")).code).toBe(0);
  expect((await client.get('a'))?.value).toBe('two words');
});

it('del deletes a range with the flag that its refusal names', async () => {
  const { client } = useMemoryClusters();
  for (const key of 'abcd') await client.put(key, '');
  expect((await run('del a c')).stderr).toContain('--range');
  expect(await run('del a c --range')).toEqual({ code: 0, stdout: '2\n', stderr: '' });
  expect((await run('txn', '\ndel c z --range\n\n\n')).stdout).toBe('SUCCESS\n\n2\n');
});

it.each([[['watch', '-i', 'a']], [['role', 'grant-permission', 'team', 'read', '', 'z', '--prefix']]])(
  '%j does not ignore its last argument',
  async (words) => {
    useMemoryClusters();
    expect((await runInProcess(words)).code).toBe(128);
  },
);
