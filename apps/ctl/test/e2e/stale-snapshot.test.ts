import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { expect, it } from 'vitest';
import { runInProcess } from '../in-process.js';
import { RemedyRig } from '../remedy-rig.js';

it('snapshot save keeps the old file at a member without a quorum, unless its remedy is followed', async () => {
  await using rig = await RemedyRig.create();
  rig.plan('m1', 'm2');
  await rig.start(['m1', 'm2']);
  const file = `${rig.directory}/nightly.db`;
  await rig.ctl('m1', 'snapshot', 'save', file);
  const before = readFileSync(file);
  await rig.ctl('m1', 'put', 'key', 'written later');
  await rig.member('m2').kill();

  const save = ['snapshot', 'save', file];
  const { code, stderr } = await runInProcess([`--endpoints=${rig.member('m1').endpoint}`, ...save]);
  expect(code).not.toBe(0);
  expect(readFileSync(file).equals(before)).toBe(true);
  expect(readdirSync(rig.directory).filter((name) => name.startsWith('nightly'))).toEqual(['nightly.db']);

  await rig.ctl('m1', ...save, /add (--\S+) to save/.exec(stderr)![1]!);
  expect(readFileSync(file).includes('written later')).toBe(true);

  const [, variable, value] = /set (ETCDCTL_\w+)=(\w)/.exec(stderr)!;
  const withVariable = await runInProcess([`--endpoints=${rig.member('m1').endpoint}`, ...save], {
    env: { [variable!]: value },
  });
  expect(withVariable).toMatchObject({ code: 0, stderr: expect.not.stringMatching(/unrecognized|Warning/) });

  // A scheduled job must fail, and not wait for ever. It also takes etcdctl's short form of a local endpoint.
  const { port } = new URL(rig.member('m1').clientUrl);
  expect(await runInProcess([`--endpoints=:${port}`, ...save, '--consistency=s'])).toMatchObject({ code: 0 });
  await rig.member('m1').kill();
  expect(await runInProcess([`--endpoints=:${port}`, ...save])).toMatchObject({ code: 5 });
});

it('snapshot save keeps the file of a cluster that has since lost its data, also an encrypted one', async () => {
  await using full = await RemedyRig.create();
  await using empty = await RemedyRig.create();
  for (const rig of [full, empty]) rig.plan('m1');
  await Promise.all([full.start(['m1']), empty.start(['m1'])]);
  await full.ctl('m1', 'put', 'key', 'value');
  const recipient = `--recipient=${await identityToRecipient(await generateIdentity())}`;
  for (const [name, ...flags] of [['plain.db'], ['secret.db', recipient]]) {
    const file = `${full.directory}/${name}`;
    const save = (rig: RemedyRig) => rig.ctl('m1', 'snapshot', 'save', file, ...flags);
    const names = () => readdirSync(full.directory).filter((each) => each.startsWith(name!));
    // As after mktemp.
    writeFileSync(file, '');
    for (const _ of [1, 2]) await save(full);
    expect(names()).toEqual([name]);
    const before = readFileSync(file);
    for (const _ of [1, 2]) await save(empty);
    expect(names()).toEqual([name, `${name}.revision-2`]);
    await save(full);
    await save(empty);
    expect(readFileSync(`${file}.revision-2`).equals(before)).toBe(true);
    expect(names()).toHaveLength(3);
  }
});
