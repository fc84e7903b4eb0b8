import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runInProcess } from '../in-process.js';
import { RemedyRig } from '../remedy-rig.js';

const DAY_MS = 86_400_000;

it('backup verify says how old the newest point is, and warns until a stopped backup has run again', async () => {
  await using rig = await RemedyRig.create();
  rig.plan('m1');
  await rig.start(['m1']);
  const place = join(rig.directory, 'backup');
  // The command sleeps in a loop to keep its process alive, so this sleep must not end at once.
  const sleep = () => new Promise<void>(() => {});
  const backUp = async (): Promise<void> => {
    const words = ['backup', 'run', '--once', `--to=${place}`, `--endpoints=${rig.member('m1').endpoint}`];
    expect(await runInProcess(words, { sleep })).toMatchObject({ code: 0 });
  };
  const verify = () => runInProcess(['backup', 'verify', `--from=${place}`]);
  await rig.ctl('m1', 'put', 'key', 'value');
  await backUp();
  const sound = (age: string) =>
    expect.stringMatching(`is sound: can restore revisions 2 to 2 .*; the newest point is ${age} old\n$`);
  const current = { code: 0, stdout: sound('\\d+ (s|min)'), stderr: '' };
  expect(await verify()).toMatchObject(current);

  const { now } = Date;
  const later = vi.spyOn(Date, 'now').mockImplementation(() => now() + 30 * DAY_MS);
  onTestFinished(() => later.mockRestore());
  expect(await verify()).toMatchObject({
    code: 0,
    stdout: sound('30 days'),
    stderr: expect.stringMatching(/^Warning: nothing has been backed up for 30 days/),
  });
  await backUp();
  expect(await verify()).toMatchObject(current);
});
