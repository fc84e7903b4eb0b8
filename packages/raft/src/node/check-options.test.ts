import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { startRaftNode } from './start-node.js';

const folder = mkdtempSync(join(tmpdir(), 'raft-options-'));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const valid = {
  id: 1n,
  peers: { 1: '127.0.0.1:0' },
  directory: join(folder, 'member'),
  stateMachine: { apply: () => 0, snapshot: () => new Uint8Array(0), restore: async () => {} },
};

it.each<readonly [object, unknown]>([
  [{ id: 1 }, 'the id of a member must be a bigint such as 1n, is 1 (number)'],
  [{ peers: undefined }, expect.stringContaining('peers must be the address of every member')],
  [{ directory: undefined }, 'startRaftNode: directory must be a path, not undefined'],
  [{ directory: '' }, 'startRaftNode: directory must be a path, not ""'],
  [{ stateMachine: {} }, 'stateMachine must have the method apply'],
  [{ stateMachine: { apply: () => 0 } }, 'stateMachine must have the method snapshot'],
  [{ stateMachine: { applyBatch: async () => [] } }, 'stateMachine must have the method open'],
  [
    { stateMachine: { ...valid.stateMachine, apply: async () => 0 } },
    expect.stringMatching(/^stateMachine.apply must be synchronous.*applyBatch/),
  ],
  [{ timeoutMs: Number.NaN }, 'startRaftNode: timeoutMs must be a number of at least 0, not NaN'],
  [{ snapshotEveryEntries: '100' }, 'startRaftNode: snapshotEveryEntries must be a number of at least 0, not "100"'],
  [{ timeoutMS: 1 }, 'startRaftNode has no option "timeoutMS": did you mean "timeoutMs"?'],
  [{ preVote: true }, 'startRaftNode has no option "preVote": use "raft.preVote"'],
  [{ raft: { electionTick: 5 } }, 'raft has no option "electionTick": did you mean "electionTicks"?'],
  [{ join: 'false' }, 'startRaftNode: join must be true or false, not "false"'],
  [{ tls: true }, 'tls must be { ca, cert, key } in PEM form, or false'],
])('a node does not start with %o, and creates no file', async (wrong, message) => {
  const start = startRaftNode({ ...valid, ...wrong } as unknown as typeof valid);
  await expect(start).rejects.toMatchObject({ code: 'INVALID_OPTIONS', message });
  expect(existsSync(valid.directory)).toBe(false);
  expect(existsSync('undefined')).toBe(false);
});

it.each<readonly [object, string]>([
  [{ listen: '0.0.0.0:0' }, '0.0.0.0:0 is not a loopback address'],
  [{ peers: { 1: '[::1]:0', 2: 'b.invalid:1' } }, 'b.invalid:1 is not a loopback address'],
  [{ listen: '0.0.0.0:0', tls: false }, 'ENOTDIR'],
  [{ peers: { 1: '127.0.0.2:0', 2: 'localhost:1' } }, 'ENOTDIR'],
])('beyond loopback, a node must choose tls: %o', async (options, message) => {
  // No directory can be created below a file, so an accepted start ends before it opens a socket.
  const directory = join(import.meta.filename, 'member');
  await expect(startRaftNode({ ...valid, directory, ...options })).rejects.toThrow(message);
});

it('names the options if there are none', async () => {
  await expect((startRaftNode as () => Promise<unknown>)()).rejects.toMatchObject({
    code: 'INVALID_OPTIONS',
    message: 'startRaftNode needs an object with the options id, peers, directory, stateMachine',
  });
});
