/** Doctor's remedies for a member that has newer data than the working cluster. */
import { cpSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { freePorts, Links, PeerProxy } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { RemedyRig } from '../remedy-rig.js';

const MAJORITY = ['m1', 'm2'];
const ALL = [...MAJORITY, 'm3'];

/** Starts all members behind proxies. */
async function startWithLinks(rig: RemedyRig): Promise<Links> {
  const [links, names] = [new Links(), new Map<string, string>()];
  for (const name of ALL) {
    const [port, targetPort] = [rig.member(name).peerPort, (await freePorts(1))[0]!];
    const proxy = await PeerProxy.listen({ port, targetPort, name, links, nameOf: (id) => names.get(id) });
    onTestFinished(() => proxy.close());
    rig.configure(name, { kind: 'kontiki', flags: [`--listen-peer-urls=http://127.0.0.1:${targetPort}`] });
  }
  rig.plan(...ALL);
  await rig.start(ALL);
  for (const [, id, name] of (await rig.ctl('m1', 'member', 'list')).matchAll(/^(\w+), \w+, (\w+)/gm))
    names.set(id!, name!);
  return links;
}

async function expectKeys(rig: RemedyRig, names: readonly string[], keys: Record<string, string>): Promise<void> {
  for (const name of names) {
    await rig.member(name).ready();
    expect((await rig.ctl(name, 'get', '', '--prefix')).trim().split('\n')).toEqual(Object.entries(keys).flat());
    expect((await rig.ctl(name, 'member', 'list')).match(/\w+$/gm)).toEqual(names.map(() => 'false'));
  }
}

it.for([
  { kept: 'm3', config: 'new50' },
  { kept: 'm1', config: 'old' },
])(
  'the remedy keeps the keys of both sides if a majority runs on old copies, and $kept is chosen',
  async ({ kept, config }) => {
    await using rig = await RemedyRig.create();
    const links = await startWithLinks(rig);
    const directories = MAJORITY.map((name) => rig.member(name).dataDirectory);
    const killMajority = (): Promise<unknown> => Promise.all(MAJORITY.map((name) => rig.member(name).kill()));
    await rig.ctl('m1', 'put', 'config', 'old');
    await killMajority();
    for (const directory of directories) cpSync(directory, `${directory}.copy`, { recursive: true });
    await rig.start(MAJORITY);
    await rig.member('m3').ready();
    for (let i = 1; i <= 50; i++) await rig.ctl('m3', 'put', 'config', `new${i}`);
    await rig.ctl('m3', 'put', 'missed', '1');
    await killMajority();
    for (const directory of directories) {
      rmSync(directory, { recursive: true });
      renameSync(`${directory}.copy`, directory);
    }
    // If it were connected, m3 would notice the difference, and stop.
    for (const name of MAJORITY) links.setBoth(name, 'm3', { refuse: true });
    await rig.start(MAJORITY);
    await rig.ctl('m1', 'put', 'later', '1');

    const finding = await rig.finding('ahead-of-leader');
    let [mustRepair, copy] = [false, ''];
    // Without a leader m3 cannot export its keys, so the remedy leaves them in a copy.
    const keepCopy = (): void => {
      copy = readdirSync(rig.directory).find((name) => name.endsWith('.copy'))!;
    };
    await rig.follow(finding, {
      conditions: [kept === 'm1' ? 'keep-majority' : 'keep-other'],
      actions: { 'repair-links-later': () => (mustRepair = true), ...(kept === 'm1' && { 'keep-copy': keepCopy }) },
      beforeStep({ action }) {
        if (mustRepair && (action?.kind === 'start-all' || action?.kind === 'add')) links.heal();
      },
    });
    if (kept === 'm1') {
      await exportByGuide(rig, finding.guide!, copy);
      await rig.shell('kontikictl kv import rescued.json --skip-existing --skip-leased');
    }
    await expectKeys(rig, ALL, { config, later: '1', missed: '1' });
  },
);

/** Runs the commands that the guide links to. They require that the cluster is stopped or out of reach. */
async function exportByGuide(rig: RemedyRig, guide: string, directory: string, ...flags: string[]): Promise<void> {
  const url = new URL(`../../../../${guide}`, import.meta.url);
  const [, link] = /\[(?:temporary member|export the keys).*?\]\((.*?)\)/.exec(readFileSync(url, 'utf8'))!;
  const page = readFileSync(new URL(link!, url), 'utf8');
  const blocks = [...page.matchAll(/```sh\n(.*?)```/gs)].map(([, block]) => block!);
  const [client, peer] = await freePorts(2);
  const script = blocks
    .filter((block) => block.includes('rescued.data'))
    .join('')
    .replace(/61379|61380/g, (port) => String(port === '61379' ? client : peer))
    .replaceAll('DATA_DIR', directory);
  const { running } = rig;
  await Promise.all(running.map((name) => rig.member(name).kill()));
  await rig.shell(script);
  await rig.start(running, ...flags);
}

it('the remedy recovers the missing keys, and overwrites none, if the wrong member was forced', async () => {
  await using rig = await RemedyRig.create();
  rig.plan(...ALL);
  await rig.start(ALL);
  await rig.ctl('m1', 'put', 'config', 'old');
  await rig.ctl('m1', 'put', 'owner', 'old');
  await rig.member('m1').stop();
  await rig.member('m2').ready();
  await rig.ctl('m2', 'put', 'owner', 'right');
  await rig.ctl('m2', 'put', 'missed', '1');
  // The write is in its WAL, and not yet in its database.
  await rig.member('m2').kill();
  await rig.start(['m1'], '--force-new-cluster');
  await rig.ctl('m1', 'put', 'config', 'forced');
  await expect.poll(() => rig.running).toEqual(['m1']);

  const finding = await rig.finding('members-dropped', `--endpoints=${rig.member('m2').clientUrl}`);
  const previews: unknown[] = [];
  await rig.follow(finding, {
    conditions: ['data-exists'],
    subject: 'm2',
    review: (preview) => previews.push(preview.match(/^[+!~] .*/gm)),
    actions: {
      'export-stopped': () => exportByGuide(rig, finding.guide!, rig.member('m2').dataDirectory, '--force-new-cluster'),
      async 'put-skipped'() {
        const [, value] = /"owner".*?"value": ?"(\w+)"/.exec(readFileSync(`${rig.directory}/rescued.json`, 'utf8'))!;
        expect(await rig.ctl('m1', 'put', 'owner', value!, '--prev-kv')).toBe('OK\nowner\nold\n');
      },
    },
  });
  expect(previews).toEqual([['! config', '! owner', '+ missed']]);
  await expectKeys(rig, MAJORITY, { config: 'forced', missed: '1', owner: 'right' });

  // The endpoint of m3 fails in the same way, but no member is forced any more.
  const findings = await rig.findings(['endpoint-stale'], `--endpoints=${rig.member('m3').clientUrl}`);
  expect([...findings.keys()].join()).not.toMatch(/members-dropped|force-new-cluster/);
});
