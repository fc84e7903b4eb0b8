import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Client, ok, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { runInProcess } from '../in-process.js';

it('snapshot restore mentions --bump-revision on a terminal, and with it an old watcher is told to read again', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki' });
  onTestFinished(() => server.dispose());
  const file = `${server.directory}/snapshot.db`;
  expect(await runInProcess([`--endpoints=${server.endpoint}`, 'snapshot', 'save', file])).toMatchObject({ code: 0 });
  await server.stop();
  const hintOf = async (flags: readonly string[], columns?: number): Promise<string | undefined> => {
    rmSync(server.dataDirectory, { recursive: true });
    const words = ['snapshot', 'restore', file, `--data-dir=${server.dataDirectory}`, ...flags];
    const { code, stderr } = await runInProcess(words, columns === undefined ? {} : { columns });
    expect(code).toBe(0);
    return /^Hint: (.*)$/m.exec(stderr)?.[1];
  };
  expect(await hintOf([])).toBeUndefined();
  const flags = /--bump-revision .*(?=\.$)/.exec((await hintOf([], 120))!)![0].split(' ');
  expect(await hintOf(flags, 120)).toBeUndefined();

  await server.startAgain();
  const client = new Client(server.endpoint);
  onTestFinished(() => client.close());
  const { header } = await ok(client.kv.range({ key: Buffer.from('key') }));
  let compactRevision = 0;
  client
    .watch((response) => (compactRevision = response.compactRevision))
    .send({ requestUnion: { $case: 'createRequest', value: { key: Buffer.from('key'), startRevision: 50_000 } } });
  await expect.poll(() => compactRevision).toBe(header!.revision);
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
