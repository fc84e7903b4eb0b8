import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Client, ok, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { runInProcess } from '../in-process.js';

it('snapshot restore uses no revision twice, and its hint keeps a second restore from doing so', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki' });
  onTestFinished(() => server.dispose());
  const file = `${server.directory}/snapshot.db`;
  const key = Buffer.from('key');
  const withClient = async <T>(use: (client: Client) => Promise<T>): Promise<T> => {
    const client = new Client(server.endpoint);
    return use(client).finally(() => client.close());
  };
  const put = () => withClient(async (client) => (await ok(client.kv.put({ key }))).header!.revision);
  const saved = await put();
  expect(await runInProcess([`--endpoints=${server.endpoint}`, 'snapshot', 'save', file])).toMatchObject({ code: 0 });
  /** @returns the hint */
  const restore = async (flags: readonly string[]): Promise<string | undefined> => {
    await server.stop();
    rmSync(server.dataDirectory, { recursive: true });
    const words = ['snapshot', 'restore', file, `--data-dir=${server.dataDirectory}`, ...flags];
    const { code, stderr } = await runInProcess(words, { columns: 120 });
    expect(code).toBe(0);
    await server.startAgain();
    return /^Hint: (.*)$/m.exec(stderr)?.[1];
  };

  const flagsForSeveral = async (): Promise<string[]> => {
    const members = '--initial-cluster=default=http://localhost:2380,b=http://localhost:2381';
    const words = ['snapshot', 'restore', file, `--data-dir=${server.directory}/other`, members];
    return /--bump-revision \d+/.exec((await runInProcess(words, { columns: 120 })).stderr)![0].split(' ');
  };

  for (const hasHint of [true, false]) {
    const seen = await put();
    const hint = await restore(hasHint ? [] : await flagsForSeveral());
    expect(hint !== undefined).toBe(hasHint);
    await withClient(async (client) => {
      let compactRevision = 0;
      client
        .watch((response) => (compactRevision = response.compactRevision))
        .send({ requestUnion: { $case: 'createRequest', value: { key, startRevision: seen + 1 } } });
      await expect.poll(() => compactRevision).toBeGreaterThan(seen);
    });
  }
  await restore(['--bump-revision=0']);
  expect(await put()).toBe(saved + 1);
});

it("a full database recovers by itself after a restore, which has done the compaction of etcd's runbook", async () => {
  const server = await ServerProcess.start({ kind: 'kontiki', flags: ['--quota-backend-bytes=4000000'] });
  onTestFinished(() => server.dispose());
  const file = `${server.directory}/snapshot.db`;
  const ctl = (...words: string[]) => runInProcess([`--endpoints=${server.endpoint}`, ...words], { columns: 120 });
  while ((await ctl('put', 'key', 'x'.repeat(500_000))).code === 0);
  await expect.poll(async () => (await ctl('alarm', 'list')).stdout).toContain('NOSPACE');
  await ctl('snapshot', 'save', file);
  await server.stop();
  rmSync(server.dataDirectory, { recursive: true });
  await ctl('snapshot', 'restore', file, `--data-dir=${server.dataDirectory}`);
  await server.startAgain();
  const [, revision] = /"revision":(\d+)/.exec((await ctl('endpoint', 'status', '--write-out=json')).stdout)!;
  expect((await ctl('compact', revision!)).stderr).toMatch(/^Hint: .*compacted already/m);
  await expect.poll(async () => (await ctl('put', 'key', 'value')).code).toBe(0);
});

it('a snapshot that was cut short or changed gets a hint, and a new copy is restored into the same directory', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki' });
  onTestFinished(() => server.dispose());
  const file = `${server.directory}/snapshot.db`;
  const save = () => runInProcess([`--endpoints=${server.endpoint}`, 'snapshot', 'save', file]);
  const restore = ['snapshot', 'restore', file, `--data-dir=${server.directory}/restored`];
  await save();
  const whole = readFileSync(file);
  for (const damaged of [whole.subarray(0, -5000), whole.map((byte, i) => (i === whole.length - 1 ? ~byte : byte))]) {
    writeFileSync(file, damaged);
    for (const words of [['snapshot', 'status', file], restore]) {
      const { code, stderr } = await runInProcess(words, { columns: 120 });
      expect([code, stderr]).toEqual([1, expect.stringMatching(/^Hint: .*save it again/m)]);
    }
  }
  await save();
  expect(await runInProcess(restore)).toMatchObject({ code: 0 });
});
