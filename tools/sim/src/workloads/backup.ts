import { pick } from '@kontiki/sim/internal';
import { fromLatin1, noopLogger } from '@kontiki/std';
import {
  BackupReader,
  ClusterSource,
  DirectoryStorage,
  listBackup,
  openPoint,
  readCatalog,
  readKeys,
  runBackup,
} from 'kontikictl/internal';
import { call, type User } from './workload.js';

/** `backup run` follows the cluster through all faults. Then the points that it lists are compared with the model. */
export async function backup(user: User): Promise<void> {
  const { cluster, process, random } = user;
  const { fileSystem, clock } = process;
  const client = cluster.connect(process, { requireLeader: false });
  await fileSystem.makeDirectory('/tmp');
  const place = {
    storage: new DirectoryStorage(fileSystem, '/backup'),
    scratch: { fileSystem, directories: ['/tmp'] },
  };
  const source = new ClusterSource({
    client,
    call: (method, request, { timeoutMs: timeout, endpoint } = {}) =>
      call(client, method, request, { timeout, endpoint }),
    async metrics(endpoint) {
      const { id, running } = cluster.hosts.find(({ clientUrl }) => clientUrl === endpoint)!;
      if (running === undefined) throw new Error('connection refused');
      const identity = `etcd_server_id{server_id="${id?.toString(16)}"}`;
      return new Map(Object.entries({ [identity]: 1, process_start_time_seconds: running.startedMs / 1000 }));
    },
  });
  const intervals = { fullEveryMs: pick(random, [6000, 3_600_000]), intervalMs: pick(random, [500, 3000]) };
  await runBackup({ ...place, ...intervals, source, clock, logger: noopLogger, signal: user.signal, once: false });

  if ((await fileSystem.list('/backup')).every((name) => !name.includes('index'))) return;
  const { ranges } = listBackup(await readCatalog(place));
  for (const { chain, firstRevision, lastRevision } of ranges) {
    for (const revision of new Set([firstRevision + random.int(lastRevision - firstRevision + 1), lastRevision])) {
      await using point = await openPoint(new BackupReader(place), { point: { kind: 'revision', revision }, chain });
      const restored = [...(await readKeys(point, [{ key: fromLatin1(''), isPrefix: true }]))].sort(([a], [b]) =>
        a < b ? -1 : 1,
      );
      const found = restored.map(([key, { value, lease, createRevision }]) => [key, value, lease, createRevision]);
      const expected = cluster.checks.model.keys
        .read({ start: '', end: '\uffff' }, revision)
        .map(({ key, value, lease, createRevision }) => [key, value, lease, createRevision]);
      if (found.join() !== expected.join()) cluster.world.fail('exact restore', `revision ${revision} has other keys`);
      cluster.world.count('branch backup restored');
    }
  }
}
