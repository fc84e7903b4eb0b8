import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client, findKontiki, ServerProcess, SmallDisk } from '@kontiki-tools/harness';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';

const MEGABYTES = 200;
const DISK_FULL = { details: expect.stringContaining('the disk of this member is full') };
const ctl = join(import.meta.dirname, '../../../ctl/bin/kontikictl.js');
const server = join(import.meta.dirname, '../../bin/kontikid.js');

describe.skipIf(findKontiki() === undefined || !SmallDisk.isPossible())('a member whose disk is full', () => {
  let directory: string;
  let disk: SmallDisk;
  let member: ServerProcess;
  let client: Client;
  /** Acknowledged writes: the value of each key. */
  const acknowledged = new Map<string, string>();

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'kontiki-full-disk-'));
    disk = SmallDisk.mount(directory, MEGABYTES);
    member = await ServerProcess.start({
      kind: 'kontiki',
      prepare: (data) => rmSync(data, { recursive: true, force: true }),
      flags: [`--data-dir=${directory}/data`, `--audit-log=${directory}/audit.log`, '--snapshot-count=200'],
    });
    client = new Client(member.endpoint);
  });
  afterAll(async () => {
    client?.close();
    await member?.dispose();
    disk?.unmount();
    rmSync(directory, { recursive: true, force: true });
  });

  // A disk that a test fills must stay full. But a refused defragmentation continues once there is space, and the member frees the
  // space of removed files in small steps. Both have ended before a test begins.
  beforeEach(async () => {
    disk.free();
    await expect.poll(() => write(1), { timeout: 20_000 }).toBeUndefined();
    expect(await defragment()).toMatchObject({ ok: true });
    await expect.poll(bytesOfRemovedFiles, { timeout: 20_000 }).toBe(0);
  });

  function bytesOfRemovedFiles(): number {
    const names = readdirSync(directory, { recursive: true, encoding: 'utf8' });
    const namedBytes = names.reduce((sum, name) => sum + statSync(join(directory, name)).blocks * 512, 0);
    return MEGABYTES * 2 ** 20 - disk.availableBytes - namedBytes;
  }

  const defragment = () => client.maintenance.defragment({}, { timeoutMs: 20_000 });

  /** Writes keys with large values until one is refused, at most `count`. @returns the error */
  async function write(count: number): Promise<string | undefined> {
    for (let i = 0; i < count; i++) {
      const [key, value] = [`k${acknowledged.size}`, `${i} `.padEnd(100_000, 'x')];
      const reply = await client.kv.put({ key: Buffer.from(key), value: Buffer.from(value) }, { timeoutMs: 20_000 });
      if (!reply.ok) return reply.details;
      acknowledged.set(key, value);
    }
    return undefined;
  }

  async function expectAllThere(): Promise<void> {
    const reply = await client.kv.range({ key: Buffer.from('k'), rangeEnd: Buffer.from('l') });
    if (!reply.ok) throw new Error(reply.details);
    const found = new Map(reply.response.kvs.map(({ key, value }) => [`${Buffer.from(key)}`, `${Buffer.from(value)}`]));
    for (const [key, value] of acknowledged) expect(found.get(key)).toBe(value);
  }

  it('refuses writes and serves reads, and continues by itself once there is space', async () => {
    expect(await write(30)).toBeUndefined();
    disk.fill();
    // The log has some space left, which it allocated before.
    expect(await write(100)).toBe('etcdserver: mvcc: database space exceeded');
    await expectAllThere();
    disk.free();
    await expect.poll(() => write(1), { timeout: 20_000 }).toBeUndefined();
    expect(await write(30)).toBeUndefined();
    await expectAllThere();
    expect(member.log(Infinity)).not.toContain('"fatal"');
  });

  it('serves reads after puts that copy more than it can write', async () => {
    const [key, patience] = [Buffer.from('copied'), { timeoutMs: 20_000 }];
    expect(await client.kv.put({ key, value: new Uint8Array(1_000_000) }, patience)).toMatchObject({ ok: true });
    disk.fill();
    try {
      await Promise.all(Array.from({ length: 30 }, () => client.kv.put({ key, ignoreValue: true }, patience)));
      await expectAllThere();
    } finally {
      disk.free();
    }
    await expect.poll(() => write(1), { timeout: 20_000 }).toBeUndefined();
  });

  it('saves backups elsewhere, and leaves no part of one on the full disk', async () => {
    disk.fill();
    // The log has allocated space for this write, the database has none.
    await write(1);
    // If an alarm came first and the write was refused, this is the commit that waits.
    expect(await defragment()).toMatchObject(DISK_FULL);
    const save = (path: string): { status: number | null; stderr: string } =>
      spawnSync(process.execPath, [ctl, `--endpoints=${member.endpoint}`, 'snapshot', 'save', path], {
        encoding: 'utf8',
        timeout: 20_000,
      });
    const elsewhere = mkdtempSync(join(tmpdir(), 'kontiki-backup-'));
    try {
      expect(save(join(elsewhere, 'backup.db'))).toMatchObject({ status: 0 });
      expect(readFileSync(join(elsewhere, 'backup.db')).includes(`k${acknowledged.size - 1}`)).toBe(true);
      const failed = save(join(directory, 'backup.db'));
      expect(failed.status).not.toBe(0);
      expect(failed.stderr).toMatch(/no space|ENOSPC/i);
      expect(readdirSync(directory).filter((name) => name.startsWith('backup'))).toEqual([]);
    } finally {
      rmSync(elsewhere, { recursive: true });
      disk.free();
    }
  });

  it('survives a defragmentation, a stop and a start without space', async () => {
    disk.fill();
    expect(await defragment()).toMatchObject(DISK_FULL);
    await expectAllThere();
    expect(await member.stop()).toMatchObject({ signal: 'SIGTERM' });
    member.launch();
    await new Promise((resolve) => setTimeout(resolve, 2000));
    expect(member.pid).toBeDefined();
    disk.free();
    await member.ready();
    await expect.poll(() => write(1), { timeout: 20_000 }).toBeUndefined();
    await expectAllThere();
  });

  it('counts the lines that its audit log has lost, and the others are unchanged', async () => {
    disk.fill();
    // Refused calls are logged, too: more than fits into the last block of the file.
    for (let i = 0; i < 100; i++) await client.lease.leaseRevoke({ ID: BigInt(i + 1) });
    disk.free();
    await expect.poll(() => write(1), { timeout: 20_000 }).toBeUndefined();
    await member.stop();
    const log = join(directory, 'audit.log');
    expect(readFileSync(log, 'utf8')).toMatch(/"event":"lines were lost","count":\d\d/);
    const verified = execFileSync(process.execPath, [server, 'audit', 'verify', log], { encoding: 'utf8' });
    expect(verified).toMatch(/are unchanged/);
  });
});
