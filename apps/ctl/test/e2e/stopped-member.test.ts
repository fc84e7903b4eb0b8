import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createClient } from '@kontiki/client';
import { findKontiki, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

const program = join(import.meta.dirname, '../../bin/kontikictl.js');
/** That of util-linux, which runs a command on a terminal. */
const hasScript = spawnSync('script', ['--version']).status === 0;

describe.skipIf(findKontiki() === undefined)('a stopped member whose log is not in its data directory', () => {
  let member: ServerProcess;
  const run = (...words: readonly string[]): SpawnSyncReturns<string> =>
    spawnSync(process.execPath, [program, ...words, '--timeout=1s'], { cwd: member.directory, encoding: 'utf8' });

  beforeAll(async () => {
    member = await ServerProcess.start({ kind: 'kontiki', flags: ['--wal-dir=log'] });
    await using client = createClient({ endpoints: member.clientUrl });
    // Defragmentation pauses after some time, and then nothing but its clock is left to wait for.
    const value = 'x'.repeat(20_000);
    for (let i = 0; i < 1000; i++) await client.put(`key${i % 500}`, value);
    await client.compact((await client.delete({ prefix: 'key1' })).revision);
    await member.stop();
  });
  afterAll(() => member?.dispose());

  it.each([
    ['defrag', '--data-dir=data'],
    ['hashkv', 'data/member/snap/db'],
    ['migrate', '--data-dir=data', '--target-version=3.6'],
    ['export', 'data', 'exported'],
  ])('%s needs to know where that is', (...words) => {
    expect(run(...words)).toMatchObject({ status: 1, stderr: expect.stringContaining('data/member/wal') });
    expect(run(...words, '--wal-dir=log')).toMatchObject({ status: 0 });
  });

  it('defrag and migrate log what they did, in the columns of etcdutl', () => {
    const columns = (...words: readonly string[]): string[][] =>
      run(...words, '--data-dir=data', '--wal-dir=log')
        .stderr.trimEnd()
        .split('\n')
        .map((line) => line.split('\t').slice(3));
    expect(columns('defrag')).toEqual([
      ['defragmenting', expect.stringContaining('{"path": "data/member/snap/db", "current-db-size-bytes": ')],
      ['finished defragmenting directory', expect.stringContaining('"took": ')],
    ]);
    expect(columns('migrate', '--target-version=3.6')).toEqual([
      ['storage version up-to-date', '{"storage-version": "3.6"}'],
    ]);
  });

  it.runIf(hasScript)('snapshot status prints nothing but its result on a terminal', () => {
    const command = `'${process.execPath}' '${program}' snapshot status data/member/snap/db -w json`;
    const { stdout } = spawnSync('script', ['-qc', command, '/dev/null'], { cwd: member.directory, encoding: 'utf8' });
    expect(JSON.parse(stdout.trimEnd().split('\n').at(-1)!)).toMatchObject({ totalKey: 389 });
  });

  it.runIf(hasScript)("under etcd's name, a terminal gets etcd's log lines and errors", () => {
    symlinkSync(program, join(member.directory, 'etcdctl'));
    const etcdctl = `'${process.execPath}' etcdctl`;
    const command = `ETCDCTL_UNKNOWN=1 ${etcdctl} snapshot status missing; ${etcdctl} get a --rev=x`;
    const { stdout } = spawnSync('script', ['-qc', command, '/dev/null'], { cwd: member.directory, encoding: 'utf8' });
    expect(stdout).toMatch(/^\{"level":"warn",.*"msg":"unrecognized environment variable"/m);
    expect(stdout).toContain('strconv.ParseInt: parsing "x": invalid syntax');
  });

  it('verify exits with 0 only if all is sound, and names a damaged file', () => {
    expect(run('verify', 'data')).toMatchObject({ status: 1, stdout: expect.stringContaining('--wal-dir') });
    expect(run('verify', 'data/', '--wal-dir=log/')).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^data\/ is sound: /),
    });
    const [name] = readdirSync(join(member.directory, 'data/member/snap/kontiki-db'));
    const path = `data/member/snap/kontiki-db/${name}`;
    const bytes = readFileSync(join(member.directory, path));
    bytes[bytes.length >> 1]! ^= 1;
    writeFileSync(join(member.directory, path), bytes);
    expect(run('verify', 'data', '--wal-dir=log')).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/^damaged: .*\.kvs .*\n {2}\S/),
      stderr: 'Error: data is damaged\n',
    });
    const { stdout } = run('verify', 'data', '--wal-dir=log', '-w', 'json');
    expect(JSON.parse(stdout)).toMatchObject({ sound: false, findings: [{ path, severity: 'damaged' }] });
  });

  it('repair brings back the keys of that damaged database', async () => {
    expect(run('repair', '--data-dir=data')).toMatchObject({ status: 1, stderr: expect.stringContaining('--wal-dir') });
    const repair = (): SpawnSyncReturns<string> => run('repair', '--data-dir=data', '--wal-dir=log');
    expect(repair()).toMatchObject({ status: 0, stdout: expect.stringContaining('data/member/snap/before-repair') });
    // An earlier test has exported the directory, but no etcd has run on that export.
    rmSync(`${member.dataDirectory}/member/snap/exported.txt`, { force: true });
    await member.startAgain();
    expect(repair()).toMatchObject({ status: 1, stderr: expect.stringContaining('stop the server first') });
    await member.stop();
    const { stdout } = run('snapshot', 'status', 'data/member/snap/db', '-w', 'json');
    expect(JSON.parse(stdout)).toMatchObject({ totalKey: 389 });
  });
});
