import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { freeAddresses } from './test-cluster.js';

let directory: string;
let peers: string;
const members = new Map<number, ChildProcess>();

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'raft-processes-'));
  peers = JSON.stringify(Object.fromEntries((await freeAddresses(3)).map((address, i) => [i + 1, address])));
});

afterEach(async () => {
  for (const id of [...members.keys()]) await kill(id);
  rmSync(directory, { recursive: true });
});

function start(id: number): void {
  const main = new URL('member-process.ts', import.meta.url);
  const args = [join(directory, String(id)), String(id), peers];
  members.set(id, fork(main, args, { execArgv: ['--conditions=@kontiki/source', '--import=tsx'] }));
}

async function kill(id: number): Promise<void> {
  const child = members.get(id)!;
  members.delete(id);
  const exited = once(child, 'exit');
  child.kill('SIGKILL');
  await exited;
}

/** Sends a word, or null to read all. Resolves when it is committed. */
async function call(id: number, word: string | null): Promise<string | string[]> {
  const child = members.get(id)!;
  child.send(word!);
  const [reply] = (await once(child, 'message')) as [string | string[]];
  return reply;
}

it('keeps every acknowledged word while members are killed, one of them with a torn log', async () => {
  for (const id of [1, 2, 3]) start(id);
  const words: string[] = [];
  const add = async (id: number, count: number): Promise<void> => {
    for (let i = 0; i < count; i++) {
      words.push(`word ${words.length}`);
      await call(id, words.at(-1)!);
    }
  };
  await add(1, 30);
  // The other two are a majority: it may still be starting, without a log.
  expect(await call(3, null)).toEqual(words);
  await kill(3);
  await add(2, 40);
  // An interrupted write at the end of its log.
  const log = join(directory, '3', 'log');
  const last = readdirSync(log).findLast((name) => name.endsWith('.wal'))!;
  appendFileSync(join(log, last), Buffer.from('half a record'));
  start(3);
  expect(await call(3, null)).toEqual(words);
  // All of them, in the middle of a word.
  const unfinished = call(1, 'unfinished').catch(() => {});
  await Promise.all([kill(1), kill(2), kill(3)]);
  for (const id of [1, 2, 3]) start(id);
  const found = (await call(2, null)) as string[];
  expect(found.slice(0, words.length)).toEqual(words);
  expect([[], ['unfinished']]).toContainEqual(found.slice(words.length));
  void unfinished;
});
