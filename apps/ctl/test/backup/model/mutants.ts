/*
 * Puts faults into the code of backups, one at a time, and runs histories until one finds it: mutants.ts [PATTERN].
 * Sources are changed in a bundle only. Ends with 1 if a fault is not found.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'tsup';

const MAX_HISTORIES = 500;

/** A file, a text in it, and what takes its place. */
type Change = readonly [file: string, text: string, replacement: string];

const MUTANTS: Readonly<Record<string, readonly Change[]>> = {
  'users are those of the full snapshot': [['restore-point.ts', 'setUsers(tables, entry);', '']],
  'switching authentication on is not noticed': [
    ['follower.ts', 'status.isAuthEnabled !== known.isAuthEnabled', 'false'],
  ],
  'alarms are those of the full snapshot': [['restore-point.ts', "tables.set('alarm',", "new Map().set('alarm',"]],
  'leases are those of the full snapshot': [['restore-point.ts', 'applyLeases(leases, entry);', '']],
  'another history with the same revisions is continued': [
    ['continuation.ts', '(await fingerprintAt(poll.revision)) === poll.keysHash', 'true'],
  ],
  'a restart of all members is not noticed': [['backup-run.ts', '!hasSurvivor(this.#end, snapshot)', 'false']],
  'a time is restored although no member has kept running': [['find-point.ts', ' && !after.mayFollowRestore', '']],
  'equal users at two polls are taken for those between': [['restorable.ts', '!!to.mayFollowRestore', 'false']],
  'the leases of a restored cluster are taken for the earlier ones': [
    ['restore-point.ts', 'for (const id of leases.keys()) uncertain.add(id)', ''],
  ],
  'every run doubts the one before': [['backup-run.ts', '!hasSurvivor(this.#end, snapshot)', 'true']],
  'a time at which the backup was away gives an older point': [
    ['find-point.ts', 'found.push({ window, before, after })', 'found.push(position)'],
  ],
  'damage is taken for the end': [['find-point.ts', '(later.length > 0 && !isUnfinished)', 'false']],
  'a damaged last index file is taken for the end': [['find-point.ts', '(isEndUnknown && isLastChain)', 'false']],
  'a snapshot that was stored late is taken for the end': [['catalog.ts', '[lastSequence, newest]', '[lastSequence]']],
  'a time is reduced to its revision': [['find-point.ts', 'lastPoll: before.number', 'lastPoll: window.last.number']],
  'keys are told apart by a weak hash': [
    [
      'latest-versions.ts',
      'hashKey(keyValue, start, end, this.#hash)',
      `this.#hash.set(keyValue.subarray(start, end).reduce(([a, b], byte) => {
        const [high, low] = [Math.imul(a ^ byte, 0x9e3779b1), Math.imul(b ^ byte, 0x85ebca77)];
        return [high ^ (high >>> 15), low ^ (low >>> 13)];
      }, [0x9747b28c, 0x5bd1e995]))`,
    ],
  ],
  'prune trusts the names of files': [['backup/prune.ts', 'await reader.verify(each)', 'void 0']],
  'restore does not try an older snapshot': [['backup-reader.ts', '!isDamage(error) || found.has(error.file)', 'true']],
  'a second restore uses revisions again': [['restore-point.ts', 'Math.round((highest - revision) / BUMP_STEP)', '0']],
  'a late member gets another revision': [['revision-bump.ts', '!isOneOfSeveral ||', 'true ||']],
  'an exact point is reduced to its revision': [['find-point.ts', 'exact?.poll ?? last.number', 'last.number']],
  'the history in a snapshot is not used': [['continuation.ts', 'isCompacted ? { revision,', 'false ? { revision,']],
  'a comma splits a prefix': [
    ['command-line/flag.ts', 'return { value: [text] }', 'return { value: splitList(text) }'],
  ],
  'an undo is silent about keys that changed after its dry run': [
    ['backup/into-cluster.ts', '...plan.changedSince, ...released]', '...released]'],
  ],
  'a second undo brings a deleted key back': [['backup/into-cluster.ts', ', seenAt: revision }', ' }']],
  'the service does not notice that its files are gone': [['backup-run.ts', 'if (!isCurrent ||', 'if (true ||']],
  'an empty cluster becomes the latest point': [['find-point.ts', 'if (further === undefined)', 'if (true)']],
  'a count removes the last point of a history': [['retention.ts', '[...periodic, ...ends]', 'periodic']],
  'a lease id that is granted again keeps its TTL': [
    ['restore-point.ts', 'ttl ?? leases.get(id) ??', 'leases.get(id) ?? ttl ??'],
  ],
};

// Below the package, whose dependencies the bundle imports.
const outDir = join(import.meta.dirname, '../../../node_modules/.cache/mutants');
mkdirSync(outDir, { recursive: true });
for (const [name, changes] of Object.entries(MUTANTS).filter(([each]) => each.match(process.argv[2] ?? ''))) {
  let made = 0;
  const mutate = (path: string): string =>
    changes.reduce(
      (source, [file, text, replacement]) => {
        if (!path.endsWith(`/${file}`) || !source.includes(text)) return source;
        made++;
        return source.replace(text, replacement);
      },
      readFileSync(path, 'utf8'),
    );
  await build({
    ...{ config: false, silent: true, outDir, format: 'esm', target: 'node20', outExtension: () => ({ js: '.mjs' }) },
    entry: [join(import.meta.dirname, 'main.ts')],
    external: ['@aws-sdk/client-s3'],
    noExternal: [/^@kontiki\//, /^kontiki\//],
    esbuildOptions: (options) => Object.assign(options, { conditions: ['@kontiki/source'] }),
    esbuildPlugins: [
      {
        name,
        setup: ({ onLoad }) => onLoad({ filter: /\.ts$/ }, ({ path }) => ({ contents: mutate(path), loader: 'ts' })),
      },
    ],
  });
  if (made !== changes.length) throw new Error(`the code that "${name}" changes is not there any more`);
  const args = [join(outDir, 'main.mjs'), 'directory', '1', String(MAX_HISTORIES)];
  const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  const [, seed, reason] = /^KONTIKI_SEED=(\d+) \S+ (.{0,80})/m.exec(stdout) ?? [];
  console.log(seed === undefined ? `NOT FOUND: ${name}` : `found by history ${seed}: ${name} (${reason})`);
  if (seed === undefined) process.exitCode = 1;
}
rmSync(outDir, { recursive: true });
