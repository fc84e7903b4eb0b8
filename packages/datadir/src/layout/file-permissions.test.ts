import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { noopLogger } from '@kontiki/std';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { restrictDataDirectory, restrictPermissions } from './file-permissions.js';

const isWindows = process.platform === 'win32';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki-private-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const OURS = /^(member|link)$/;

it.skipIf(isWindows)('leaves a folder and all that is in it to its owner, and says so once', async () => {
  const data = join(folder, 'data');
  mkdirSync(join(data, 'member'), { recursive: true });
  writeFileSync(join(data, 'member', 'db'), '');
  writeFileSync(join(folder, 'elsewhere'), '');
  symlinkSync(join(folder, 'elsewhere'), join(data, 'link'));
  for (const path of [data, join(data, 'member')]) chmodSync(path, 0o755);
  for (const path of [join(data, 'member', 'db'), join(folder, 'elsewhere')]) chmodSync(path, 0o644);
  const warned: unknown[] = [];
  const logger = { ...noopLogger, warn: (_: string, fields?: object) => void warned.push(fields) };
  symlinkSync(data, join(folder, 'way'));
  await restrictPermissions(join(folder, 'way'), OURS, logger);
  await restrictPermissions(data, OURS, logger);
  const modes = ['data', 'data/member', 'data/member/db', 'elsewhere'].map(
    (path) => statSync(join(folder, path)).mode & 0o777,
  );
  expect(modes).toEqual([0o700, 0o700, 0o600, 0o644]);
  expect(warned).toEqual([{ directory: realpathSync(data), changed: 3 }]);
});

it.skipIf(isWindows)('touches nothing that is not ours, nor the folder it is in', async () => {
  mkdirSync(join(folder, 'member'), { mode: 0o755 });
  writeFileSync(join(folder, 'notes'), '', { mode: 0o644 });
  chmodSync(folder, 0o755);
  await restrictPermissions(folder, OURS, noopLogger);
  const modes = ['.', 'member', 'notes'].map((path) => statSync(join(folder, path)).mode & 0o777);
  expect(modes).toEqual([0o755, 0o700, 0o644]);
});

it.skipIf(isWindows)('leaves a file alone that was named in place of the folder', async () => {
  writeFileSync(join(folder, 'notes'), '', { mode: 0o644 });
  await restrictPermissions(join(folder, 'notes'), OURS, noopLogger);
  expect(statSync(join(folder, 'notes')).mode & 0o777).toBe(0o644);
});

it('has nothing to do where there is nothing yet', async () => {
  const warn = vi.fn();
  await restrictPermissions(join(folder, 'none'), OURS, { ...noopLogger, warn });
  expect(readdirSync(folder)).toEqual([]);
  expect(warn).not.toHaveBeenCalled();
});

it.skipIf(isWindows)('leaves the files of etcd as they are, before and after they were converted', async () => {
  const modeOf = (path: string): number => statSync(join(folder, path)).mode & 0o777;
  mkdirSync(join(folder, 'member', 'snap'), { recursive: true });
  writeFileSync(join(folder, 'member', 'snap', 'db'), '');
  chmodSync(join(folder, 'member', 'snap', 'db'), 0o644);
  await restrictDataDirectory({ dataDirectory: folder }, noopLogger);
  expect(modeOf('member/snap/db')).toBe(0o644);
  renameSync(join(folder, 'member'), join(folder, 'member.etcd'));
  mkdirSync(join(folder, 'member/snap/etcd'), { recursive: true });
  writeFileSync(join(folder, 'member/snap/etcd/db'), '');
  chmodSync(join(folder, 'member/snap/etcd/db'), 0o644);
  chmodSync(folder, 0o755);
  await restrictDataDirectory({ dataDirectory: folder }, noopLogger);
  expect(['.', 'member', 'member.etcd/snap/db'].map(modeOf)).toEqual([0o700, 0o700, 0o644]);
  expect(modeOf('member/snap/etcd/db')).toBe(0o644);
});

it('changes nothing on Windows, whose files have no modes', async () => {
  chmodSync(folder, 0o755);
  const { mode } = statSync(folder);
  await restrictDataDirectory({ dataDirectory: folder }, noopLogger, 'win32');
  expect(statSync(folder).mode).toBe(mode);
});
