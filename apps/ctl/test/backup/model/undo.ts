/*
 * An undo on the model cluster, with other writers between its dry run and each of two runs with `--apply`.
 */
import assert from 'node:assert/strict';
import { rpc } from '@kontiki/proto';
import { type Random, toLatin1 } from '@kontiki/std';
import { BackupReader } from '../../../src/backup/read/backup-reader.js';
import { isSelected } from '../../../src/backup/read/key-selection.js';
import { readKeys } from '../../../src/backup/read/prefix-state.js';
import { openPoint, type PointOptions } from '../../../src/backup/read/restore-point.js';
import { type ApplyOptions, applyUndo, planUndo } from '../../../src/backup/undo.js';
import { Flags } from '../../../src/command-line/flag.js';
import { backupCommand } from '../../../src/commands/backup/definition.js';
import { selectorsOf } from '../../../src/commands/backup/flag-values.js';
import { keysOf, toKeyValue } from './cluster-state.js';
import type { ModelCluster, Write } from './model-cluster.js';
import type { World } from './world.js';

const CHOICES = [
  ['prefix', 'a'],
  ['prefix', 'a,b'],
  ['prefix', 'k/'],
  ['exact-key', 'a'],
] as const;

/** @param write  changes some keys */
export async function checkUndo(world: World, at: PointOptions, random: Random, write: () => void): Promise<void> {
  const { cluster } = world;
  const [name, text] = CHOICES[random.int(CHOICES.length)]!;
  const flags = new Flags(backupCommand.commands!.find(({ use }) => use.startsWith('restore'))!.flags!);
  flags.set(flags.find(name)!, text);
  const isMeant = (key: string): boolean => (name === 'exact-key' ? key === text : key.startsWith(text));
  const selectors = selectorsOf(flags);
  await using point = await openPoint(new BackupReader(world.reading), { ...at, usersFrom: 'after' });
  const wanted = await readKeys(point, selectors);
  const since = (revision: number): readonly string[] =>
    cluster.state.history.filter(({ modRevision }) => modRevision > revision).map(({ key }) => key);
  const options: ApplyOptions = {
    session: { call: async (method, request) => answer(cluster, method.path, request) as never },
    limits: {},
    selectors,
    endedLeases: 'detach',
    ttlOf: () => 1,
    touchedKeys: async (some, after) => new Set(since(after).filter((key) => isSelected(Buffer.from(key), some))),
  };
  const shown = await planUndo(options, wanted, 0);
  for (let run = 0; run < 2; run++) {
    for (let writes = random.int(3); writes > 0; writes--) write();
    if (run === 1 && shown.differences.length > 0) cluster.write([{ key: shown.differences[0]!.key }]);
    const [before, touched] = [cluster.state.revision, since(shown.revision)];
    const conflicts = await applyUndo(options, wanted, await planUndo(options, wanted, shown.revision));
    for (const key of since(before)) {
      assert(isMeant(key) && shown.differences.some((each) => each.key === key), `the undo has written ${key}`);
      assert(!touched.includes(key), `the undo has overwritten a change of ${key}`);
    }
    const keys = keysOf(cluster.state.history);
    for (const key of [...keys.keys(), ...wanted.keys()].filter(isMeant)) {
      const isBack = keys.get(key)?.value === wanted.get(key)?.value;
      assert(isBack || conflicts.includes(key), `the undo has missed ${key} without a word`);
    }
  }
}

function answer(cluster: ModelCluster, path: string, request: unknown): unknown {
  const { history, leases, revision: latest } = cluster.state;
  if (path.endsWith('TimeToLive')) return { TTL: leases.get((request as rpc.LeaseTimeToLiveRequest).ID) ?? -1 };
  if (path.endsWith('Range')) {
    const { key, rangeEnd, revision } = rpc.RangeRequest.create(request as never);
    const [start, end] = [toLatin1(key), toLatin1(rangeEnd) || `${toLatin1(key)}\0`];
    const versions = keysOf(history.filter(({ modRevision }) => modRevision <= (revision || latest))).values();
    const kvs = [...versions].filter((version) => start <= version.key && version.key < end).map(toKeyValue);
    return { header: { revision: latest }, kvs, more: false };
  }
  const { compare, success } = rpc.TxnRequest.create(request as never);
  const keys = keysOf(history);
  const succeeded = compare.every(
    ({ key, targetUnion }) => (keys.get(toLatin1(key))?.modRevision ?? 0) === targetUnion!.value,
  );
  const writes = success.map(({ request: operation }): Write => {
    const { key, value, lease } = operation!.value as rpc.PutRequest;
    return operation!.$case === 'requestPut'
      ? { key: toLatin1(key), value: toLatin1(value), lease }
      : { key: toLatin1(key) };
  });
  if (succeeded) cluster.write(writes);
  return { succeeded };
}
