import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { FileSystem } from '@kontiki/std';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { writeDatabase } from '../etcd/write-database.js';
import { nodeHost } from './host.js';
import { rewriteDatabase } from './rewrite-database.js';

const disk = nodeHost.fileSystem;
let dataDirectory: string;
let snap: string;

beforeEach(async () => {
  dataDirectory = mkdtempSync(join(tmpdir(), 'kontiki-rewrite-'));
  snap = `${dataDirectory}/member/snap`;
  mkdirSync(snap, { recursive: true });
  await writeDatabase(disk, `${snap}/db`, [], { txid: 2 });
});
afterEach(() => rmSync(dataDirectory, { recursive: true }));

it('closes the database before it replaces it, as Windows requires', async () => {
  let openFiles = 0;
  const openAtRename: number[] = [];
  const fileSystem: FileSystem = {
    ...disk,
    async open(path, mode) {
      const file = await disk.open(path, mode);
      const close = file.close.bind(file);
      openFiles++;
      return Object.assign(file, { close: () => close().finally(() => openFiles--) });
    },
    rename(from, to) {
      openAtRename.push(openFiles);
      return disk.rename(from, to);
    },
  };
  await rewriteDatabase({ ...nodeHost, fileSystem }, { dataDirectory });
  expect(openAtRename).toEqual([0]);
});

it('keeps a database that another process has changed during the copy', async () => {
  await writeDatabase(disk, `${dataDirectory}/newer`, [], { txid: 3 });
  const newer = readFileSync(`${dataDirectory}/newer`);
  const rewrite = rewriteDatabase(nodeHost, { dataDirectory }, () => {
    writeFileSync(`${snap}/db`, newer, { flag: 'r+' });
    return true;
  });
  await expect(rewrite).rejects.toMatchObject({ code: 'OFFLINE_IN_USE' });
  expect(readdirSync(snap)).toEqual(['db']);
  expect(readFileSync(`${snap}/db`)).toEqual(newer);
});
