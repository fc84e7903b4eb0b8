/** Each marker against a start and each offline command. The expected results are the table in the manual. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import * as offline from '@kontiki/datadir/offline';
import { type Logger, noopLogger } from '@kontiki/std';
import { repositoryRoot } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startMember } from '../src/index.js';

const manual = readFileSync(join(repositoryRoot, 'docs/reference/data-directory.md'), 'utf8');
const [head = [], , ...rows] = /^\| marker \|.*(\r?\n\|.*)+/m
  .exec(manual)![0]
  .split('\n')
  .map((line) =>
    line
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );

const folder = mkdtempSync(join(tmpdir(), 'kontiki-markers-'));
const sound = join(folder, 'sound');
beforeAll(() => start(sound, noopLogger));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function start(dataDir: string, logger: Logger): Promise<void> {
  await using member = await startMember({ dataDir, logger, unsafeNoFsync: true });
  await member.ready;
}

const COMMANDS: Readonly<Record<string, (directory: string, logger: Logger) => Promise<unknown>>> = {
  start,
  repair: (dataDirectory, logger) => offline.repair({ dataDirectory, logger }),
  export: (from, logger) => offline.exportEtcdDirectory({ from, logger, to: `${from}.out` }),
  defrag: (dataDirectory, logger) => offline.defragment({ dataDirectory, logger }),
  migrate: (dataDirectory, logger) => offline.migrate({ dataDirectory, logger, targetVersion: '3.7' }),
  hashkv: (path, logger) => offline.hashKv({ path, logger }),
  'snapshot status': (path, logger) => offline.snapshotStatus(`${path}/member/snap/db`, { logger }),
  'snapshot restore': (path, logger) =>
    offline.restoreSnapshot({
      file: `${path}/member/snap/db`,
      logger,
      dataDirectory: `${path}.out`,
      skipHashCheck: true,
    }),
};

/** The last step of a rebuild, in which the log of the new member exists. */
const REJOIN = {
  clusterId: '1',
  removedId: '2',
  peerUrls: [],
  others: [],
  keptAs: 'member.removed-1',
  isSetAside: true,
};

function directoryWith(marker: string): string {
  const directory = mkdtempSync(join(folder, 'data-'));
  if (marker.startsWith('member/')) cpSync(sound, directory, { recursive: true });
  if (marker.endsWith('/')) mkdirSync(join(directory, marker));
  else writeFileSync(join(directory, marker), marker.endsWith('.json') ? JSON.stringify(REJOIN) : '');
  return directory;
}

describe.each(rows.map((cells) => [cells[0]!.split('`')[1]!, cells] as const))('%s', (marker, cells) => {
  const name = basename(marker);
  const expectedOf = (command: string): string => cells[head.findIndex((title) => title.includes(command))]!;

  it.each(Object.keys(COMMANDS))('%s', async (command) => {
    const directory = directoryWith(marker);
    const warnings: string[] = [];
    const warn = (message: string): void => void warnings.push(message);
    const running = COMMANDS[command]!(directory, { ...noopLogger, warn, error: warn });
    if (expectedOf(command) === 'refuses') {
      const hasNoInput = command.startsWith('snapshot') && !marker.startsWith('member/');
      await expect(running).rejects.toThrow(hasNoInput ? 'no such file' : name);
      expect([existsSync(join(directory, marker)), existsSync(`${directory}.out`)]).toEqual([true, false]);
      return;
    }
    await running;
    expect(warnings.some((text) => text.includes(name)) ? 'warns' : 'proceeds').toBe(expectedOf(command));
  });

  it('verify', async () => {
    const dataDirectory = directoryWith(marker);
    const { findings } = await offline.verifyDirectory({ dataDirectory });
    const { severity } = findings.find(({ path }) => path.endsWith(name))!;
    expect(severity).toBe(expectedOf('verify'));
    if (severity !== 'repairable') return;
    await start(dataDirectory, noopLogger);
    expect((await offline.verifyDirectory({ dataDirectory })).findings).toEqual([]);
  });
});
