import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SeededRandom } from '@kontiki/std';
import { Cluster } from '@kontiki-tools/harness';
import type { Violation } from '../check/index.js';
import { type NemesisReport, type RunOptions, runOnCluster, ViolationError } from '../scenario.js';
import { BackupProcess, runTool } from './backup-process.js';
import { WriteLoad } from './write-load.js';

/** Revisions that are compacted before the backup begins. From then on nothing is, so that all hashes can be compared. */
const COMPACTED = 50;
const MIN_PAUSE_MS = 500;
const MAX_PAUSE_MS = 5_000;

interface Listing {
  readonly restorable: readonly { readonly firstRevision: number; readonly lastRevision: number }[];
  readonly gaps: readonly unknown[];
  readonly fullSnapshots: readonly unknown[];
  readonly totalSize: number;
}

/**
 * Backs up a cluster under load, while the tool and members are killed, for `minutes`. Then `rounds` random revisions are restored. Each must
 * have the hash that the cluster has at this revision.
 */
export async function runBackups(options: RunOptions): Promise<NemesisReport> {
  const { kind, etcd, members, rounds, minutes, seed, say = () => undefined } = options;
  const random = new SeededRandom(seed);
  const cluster = await Cluster.start({ size: members, kind, etcd });
  const directory = join(cluster.directory, 'backup');
  const endpoints = cluster.members.map(({ endpoint }) => endpoint);
  const backup = new BackupProcess(endpoints, directory, '15s');
  const load = new WriteLoad(() => cluster.awake, random.split(), options.load?.clients ?? 4);
  const violations: Violation[] = [];
  let memberKills = 0;
  let lines: readonly string[] = [];
  const scenario = async (): Promise<void> => {
    await compactBeginning(cluster);
    const endMs = performance.now() + minutes * 60_000;
    while (performance.now() < endMs) {
      backup.start();
      await sleep(MIN_PAUSE_MS + random.int(MAX_PAUSE_MS));
      if (backup.hasFailed) throw new Error(`the backup has ended by itself:\n${backup.log.slice(-2_000)}`);
      if (random.int(3) === 0) {
        const member = cluster.members[random.int(members)]!;
        memberKills++;
        await member.kill();
        await sleep(random.int(MAX_PAUSE_MS));
        cluster.restart(member);
        if (members === 1) await cluster.waitHealthy();
      }
      await backup.end('SIGKILL');
    }
    await cluster.waitHealthy();
    await load.stop();
    const revision = await cluster.waitSettled();
    await runTool(`--endpoints=${endpoints.join()}`, 'backup', 'run', '--to', directory, '--once');
    await runTool('backup', 'verify', '--from', directory);
    const listing = JSON.parse(await runTool('backup', 'list', '--from', directory, '-w', 'json')) as Listing;
    const { restorable, fullSnapshots, totalSize } = listing;
    say(`${fullSnapshots.length} full snapshots, ${restorable.length} ranges, ${totalSize} bytes`);
    if (restorable.length !== 1 || restorable[0]!.lastRevision !== revision) {
      violations.push({
        rule: 'complete',
        text: `at revision ${revision} the backup has ${JSON.stringify(restorable)}`,
      });
    }
    const points = new Set<number>();
    for (let round = 0; round < rounds; round++) {
      const { firstRevision, lastRevision } = restorable[random.int(restorable.length)]!;
      const at = firstRevision + random.int(lastRevision - firstRevision + 1);
      points.add(at);
      violations.push(...(await compareRestored(cluster, directory, at)));
      if (round % 10 === 9) say(`${round + 1} revisions restored`);
    }
    lines = [
      `${load.acknowledged} acknowledged writes, revision ${revision}, ${fullSnapshots.length} full snapshots`,
      `the backup was killed ${backup.starts} times, members ${memberKills} times`,
      `${rounds} restores of ${points.size} revisions between ${Math.min(...points)} and ${Math.max(...points)}`,
    ];
    if (violations.length > 0) throw new ViolationError(violations);
  };
  const outcome = await runOnCluster(cluster, options, scenario, async () => {
    await backup.end('SIGKILL');
    await load.stop();
  });
  return { ...outcome, lines, acknowledged: load.acknowledged, unknown: 0, revision: 0 };
}

async function compactBeginning(cluster: Cluster): Promise<void> {
  for (;;) {
    const reply = await cluster.members[0]!.client.kv.compact({ revision: COMPACTED, physical: true });
    if (reply.ok) return;
    if (!/future revision/.test(reply.details)) throw new Error(`could not compact: ${reply.details}`);
    await sleep(100);
  }
}

/** Restores a revision, and compares its hash with that of a member. */
async function compareRestored(cluster: Cluster, directory: string, revision: number): Promise<readonly Violation[]> {
  const restored = join(cluster.directory, `restored-${revision}`);
  const flags = ['--data-dir', restored, '--bump-revision=0'];
  await runTool('backup', 'restore', '--from', directory, '--at', String(revision), ...flags);
  const found = JSON.parse(await runTool('hashkv', restored, '-w', 'json')) as Readonly<Record<string, number>>;
  rmSync(restored, { recursive: true });
  const reply = await cluster.members[0]!.client.maintenance.hashKV({ revision });
  if (!reply.ok) throw new Error(`no hash of revision ${revision}: ${reply.details}`);
  const { hash, compactRevision, hashRevision } = reply.response;
  const expected = { hash, hashRevision, compactRevision };
  if (Object.entries(expected).every(([name, value]) => found[name] === value)) return [];
  const text = `revision ${revision} has ${JSON.stringify(found)}, and the cluster ${JSON.stringify(expected)}`;
  return [{ rule: 'restored state', text }];
}
