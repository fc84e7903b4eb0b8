/*
 * An undo on the model cluster, with other writers between its dry run and each of two runs with `--apply`.
 */
import assert from 'node:assert/strict';
import { type Random, toLatin1 } from '@kontiki/std';
import type { Store, StoredKey } from '@kontiki/transfer';
import { compareWithPoint } from '../../../src/backup/into-cluster.js';
import { BackupReader } from '../../../src/backup/read/backup-reader.js';
import { readKeys } from '../../../src/backup/read/prefix-state.js';
import { openPoint, type PointOptions } from '../../../src/backup/read/restore-point.js';
import { Flags } from '../../../src/command-line/flag.js';
import { backupCommand } from '../../../src/commands/backup/definition.js';
import { selectorsOf } from '../../../src/commands/backup/flag-values.js';
import { leaseHexOf, leaseIdOf } from '../../../src/formats/lease-hex.js';
import { writePlan } from '../../../src/keys/write-plan.js';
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
  const store = storeOf(cluster);
  const options = {
    selectors,
    endedLeases: 'detach',
    recreatesLeased: true,
    grantLease: () => assert.fail('no lease is granted'),
    clusterId: 1n,
    revision: cluster.state.revision,
  } as const;
  const shown = (await compareWithPoint(store, point, options)).shown.changes.filter(({ kind }) => kind !== 'equal');
  for (let run = 0; run < 2; run++) {
    for (let writes = random.int(3); writes > 0; writes--) write();
    if (run === 1 && shown.length > 0) cluster.write([{ key: shown[0]!.key }]);
    const [before, touched] = [cluster.state.revision, since(options.revision)];
    const plan = await (await compareWithPoint(store, point, options)).plan();
    const { ending, changed } = await writePlan(store, plan, 'skip', {});
    assert.equal(ending, 'complete');
    const conflicts = [...plan.changedSince, ...changed.map(({ key }) => key)];
    for (const key of since(before)) {
      assert(isMeant(key) && shown.some((each) => each.key === key), `the undo has written ${key}`);
      assert(!touched.includes(key), `the undo has overwritten a change of ${key}`);
    }
    const keys = keysOf(cluster.state.history);
    for (const key of [...keys.keys(), ...wanted.keys()].filter(isMeant)) {
      const isBack = keys.get(key)?.value === wanted.get(key)?.value;
      assert(isBack || conflicts.includes(key), `the undo has missed ${key} without a word`);
    }
  }
}

/** The model cluster for the engine that restores keys. */
function storeOf(cluster: ModelCluster): Store {
  const at = (revision = 0): StoredKey[] =>
    [...keysOf(cluster.state.history.filter(({ modRevision }) => modRevision <= (revision || Infinity))).values()]
      .map((version) => toKeyValue(version))
      .map((kv) => ({ ...kv, key: toLatin1(kv.key), value: toLatin1(kv.value), lease: leaseHexOf(kv.lease) }))
      .sort((a, b) => (a.key < b.key ? -1 : 1));
  return {
    limits: async () => ({ maxRequestBytes: undefined, maxTxnOps: 2, freeBytes: undefined, isRestricted: false }),
    async range(from, end, { revision }) {
      const kvs = at(revision).filter(({ key }) => from <= key && key < end);
      return { kvs, hasMore: false, count: kvs.length, revision: cluster.state.revision };
    },
    read: async (keys, options) => at(options?.revision).filter(({ key }) => keys.includes(key)),
    hasLease: async (id) => cluster.state.leases.has(leaseIdOf(id)),
    async write({ conditions, operations }) {
      const keys = keysOf(cluster.state.history);
      if (!conditions.every(({ key, revision }) => (keys.get(key)?.modRevision ?? 0) === revision)) return undefined;
      cluster.write(
        operations.map(({ key, ...operation }): Write => {
          if (operation.type === 'delete') return { key };
          const lease = operation.lease === undefined ? keys.get(key)!.lease : leaseIdOf(operation.lease);
          return { key, value: operation.value, lease };
        }),
      );
      return cluster.state.revision;
    },
    async *watch(_, first) {
      const versions = cluster.state.history.filter(({ modRevision }) => modRevision >= first);
      const changes = versions.map(({ key, version, modRevision: revision }) => ({
        key,
        revision,
        kind: (['deleted', 'created'] as const)[version] ?? ('changed' as const),
        size: 0,
        start: '',
      }));
      yield { changes, progress: cluster.state.revision };
    },
  };
}
