import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { type Invocation, nameOf } from '../../src/command-line/command.js';
import { Flags } from '../../src/command-line/flag.js';
import { clusterCommand } from '../../src/commands/cluster/definition.js';
import { openSource } from '../../src/commands/cluster/restore-source.js';
import type { SourceOptions } from '../../src/deploy/run/restored-data.js';
import { emptyState, snapshotOf } from '../backup/model/cluster-state.js';

it('a restore that continues refuses a snapshot that has changed, even at the same revision', async () => {
  using work = mkdtempDisposableSync(join(tmpdir(), 'kontiki-source-'));
  const file = join(work.path, 'snapshot.db');
  async function pointOf(value: string, revision: number, point?: string): Promise<string> {
    const history = [{ key: 'a', value, createRevision: 2, modRevision: revision, version: 1, lease: 0n }];
    writeFileSync(file, await snapshotOf({ ...emptyState(1n), revision, history }));
    const flags = new Flags(clusterCommand.commands!.find((each) => nameOf(each) === 'restore')!.flags!);
    flags.set(flags.find('snapshot')!, file);
    const options = { folder: { has: () => false }, work: work.path, point } as unknown as SourceOptions;
    await using source = await openSource({ flags } as Invocation, options);
    return source.point;
  }
  const first = await pointOf('one', 2);
  expect(await pointOf('one', 2, first)).toBe(first);
  await expect(pointOf('two', 2, first)).rejects.toThrow(/has changed since this restore began.*--give-up/);
  await expect(pointOf('one', 3, first)).rejects.toThrow('has changed');
});
