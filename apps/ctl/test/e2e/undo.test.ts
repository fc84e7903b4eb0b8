import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts, ServerProcess, until } from '@kontiki-tools/harness';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { type Ran, runInProcess } from '../in-process.js';

/* Taking changes back, from the history, a snapshot and a backup. The last two tests have authentication. */

const MAX_REQUEST_BYTES = 100_000;
const folder = mkdtempSync(join(tmpdir(), 'undo-'));
let server: ServerProcess;

function ctl(line: string, stdin = ''): Promise<Ran> {
  const env = { ETCDCTL_ENDPOINTS: server.endpoint, ETCDCTL_DIAL_TIMEOUT: '30s', ETCDCTL_COMMAND_TIMEOUT: '30s' };
  return runInProcess(line.split(' '), { env, stdin, sleep: () => new Promise(() => {}) });
}

async function call(path: string, request: object) {
  const response = await fetch(`${server.clientUrl}/v3/${path}`, { method: 'POST', body: JSON.stringify(request) });
  return (await response.json()) as { header?: { revision: string }; kvs?: Record<string, string>[] };
}

const put = (key: string, value: string, lease = 0) => ({ request_put: { key: btoa(key), value: btoa(value), lease } });
const del = (key: string) => ({ request_delete_range: { key: btoa(key) } });
const write = async (...success: object[]) => Number((await call('kv/txn', { success })).header!.revision);

/** `value@lease` by the names below a folder. */
async function keysIn(prefix: string): Promise<Record<string, string>> {
  const { kvs = [] } = await call('kv/range', { key: btoa(prefix), range_end: btoa(`${prefix}\xff`) });
  return Object.fromEntries(
    kvs.map(({ key, value, lease = 0 }) => [atob(key!).slice(prefix.length), `${atob(value!)}@${lease}`]),
  );
}

beforeAll(async () => {
  server = await ServerProcess.start({
    kind: 'kontiki',
    flags: ['--bcrypt-cost=4', `--max-request-bytes=${MAX_REQUEST_BYTES}`],
  });
});

afterAll(async () => {
  await server?.dispose();
  rmSync(folder, { recursive: true });
});

const name = fc.constantFrom(...'0123');
const anyKey = fc.tuple(fc.constantFrom('a/', 'b/'), name).map((parts) => parts.join(''));
const scenario = fc.record({
  leases: fc.array(fc.constantFrom('none', 'none', 'none', 'none', 'alive', 'ends'), { minLength: 4, maxLength: 4 }),
  action: fc.constantFrom('delete', 'move', 'move', 'overwrite'),
  /** What others do after the action: before its undo, and during it. */
  before: fc.array(fc.record({ key: anyKey, isDeletedAgain: fc.boolean() }), { maxLength: 2 }),
  during: fc.array(anyKey, { maxLength: 2 }),
  deletesDuring: fc.boolean(),
});

it('each source takes random actions back as the model says, and keeps what others write', async () => {
  const seed = Date.now();
  const scenarios = (await fc.sample(scenario, { seed, numRuns: 40 })).map((each, i) => ({
    ...each,
    source: (['history', 'snapshot', 'backup', 'history'] as const)[i % 4]!,
    prefix: `random/${i}/`,
    ids: each.leases.map((lease) => ({ none: 0, alive: 1, ends: 100 + i })[lease]),
    ending: 100 + i,
  }));
  await call('lease/grant', { ID: 1, TTL: 9999 });
  for (const { prefix, ids, ending } of scenarios) {
    await call('lease/grant', { ID: ending, TTL: 9999 });
    await write(...ids.map((id, n) => put(`${prefix}a/${n}`, `old${n}`, id)));
  }
  for (const line of [`snapshot save ${folder}/random.db`, `backup run --once --to ${folder}/random`])
    expect((await ctl(line)).code).toBe(0);

  for (const { source, prefix, ids, ending, action, before, during, deletesDuring } of scenarios) {
    const initial = await keysIn(prefix);
    const revision = await write(
      ...ids.flatMap(
        (id, n) =>
          ({
            delete: [del(`${prefix}a/${n}`)],
            move: [del(`${prefix}a/${n}`), put(`${prefix}b/${n}`, `old${n}`, id)],
            overwrite: [put(`${prefix}a/${n}`, 'wrong', id)],
          })[action] as object[],
      ),
    );
    await call('lease/revoke', { ID: ending });
    const restore = `backup restore --from ${folder}/random --into-cluster --prefix ${prefix}`;
    const dryRun = source === 'backup' ? (await ctl(`${restore} --at latest`)).stdout : '';
    for (const { key, isDeletedAgain } of before) {
      await write(put(prefix + key, 'theirs'));
      if (isDeletedAgain) await write(del(prefix + key));
    }
    const model = await keysIn(prefix);
    const command = {
      history: `kv undo ${revision} --apply`,
      snapshot: `kv restore --prefix ${prefix} --snapshot ${folder}/random.db --skip-existing --on-conflict=skip --apply`,
      backup: `${restore} ${/--plan .*/.exec(dryRun)?.[0] ?? '--at latest'}`,
    }[source];
    // Only the history can tell the others' delete from the action's. A move keeps its value under the old name.
    const isGone = deletesDuring && source === 'history' && action !== 'move';
    const others = async (): Promise<void> => {
      for (const key of during) {
        for (let reads = (seed + revision) % 12; reads > 0; reads--) await keysIn(prefix);
        await write(put(prefix + key, 'theirs'));
        if (isGone) await write(del(prefix + key));
      }
    };
    const [{ code, stderr }] = await Promise.all([ctl(command), others()]);
    const context = JSON.stringify({ seed, source, ids, action, before, during, isGone, stderr });
    expect(code === 0 || (source === 'backup' && stderr.includes('were changed after')), context).toBe(true);

    const isTouched = (key: string): boolean => before.some((each) => each.key === key);
    // Without its own delete before, the others' first put is no creation.
    const isRecreated = (key: string): boolean =>
      before.some(
        (each, i) => each.key === key && before.slice(0, i).some((first) => first.key === key && first.isDeletedAgain),
      );
    const comesBack = (id: number, n: number): boolean => {
      const [isThere, isMoved] = [`a/${n}` in model, action === 'move' && source === 'history'];
      if (id === ending || (isMoved && isTouched(`b/${n}`))) return false;
      if (source === 'snapshot')
        return !isThere && id === 0 && !((isTouched(`a/${n}`) && action !== 'overwrite') || isRecreated(`a/${n}`));
      return !isTouched(`a/${n}`) && (id === 0 || isThere || isMoved);
    };
    const back = ids.map(comesBack);
    const found = await keysIn(prefix);
    for (const n of ids.keys()) {
      const [a, b] = [`a/${n}`, `b/${n}`];
      const deletesCreated = source === 'backup' || (source === 'history' && back[n]);
      const expected = {
        [a]: [back[n] ? initial[a] : model[a]],
        [b]: [deletesCreated && !isTouched(b) ? undefined : model[b]],
      };
      // Whether the undo has seen a concurrent write decides about the keys that depend on that one.
      if (source === 'history' && during.includes(a)) expected[b]!.push(model[b]);
      if ((ids[n] === 1 || (source === 'history' && action === 'move')) && during.includes(b))
        expected[a]!.push(model[a]);
      for (const key of [a, b])
        expect(during.includes(key) ? [isGone ? undefined : 'theirs@0'] : expected[key], `${key} ${context}`).toContain(
          found[key],
        );
    }
  }
});

it('kv undo takes back one delete that history names, and lists the keys that were touched since', async () => {
  await write(...['a', 'b', 'c', 'd'].map((key) => put(`one/${key}`, 'old')));
  await write(del('one/b'), del('one/c'), del('one/d'));
  for (const operation of [put('one/a', 'new'), put('one/b', 'new'), put('one/d', 'new')]) await write(operation);
  await write(del('one/d'));
  const lines = (await ctl('history --prefix one/ --only-deletes')).stdout.trim().split('\n');
  expect(lines.map((line) => line.split('  ').at(-1))).toEqual([
    ...['one/d', 'one/b', 'one/c', 'one/d', 'There are no earlier deletes.'],
    `Revision ${Number.parseInt(lines[1]!, 10)} has deleted the most keys: 3.`,
    expect.stringContaining('kv undo REVISION'),
  ]);
  const undo = `kv undo ${Number.parseInt(lines[1]!, 10)}`;
  expect((await ctl(undo)).stdout).toMatch(/^\+ one.c\n.*touched.*: 2\n {2}one.b\n {2}one.d\n.*--apply\n$/s);
  expect(await keysIn('one/')).toEqual({ a: 'new@0', b: 'new@0' });
  expect((await ctl(`${undo} --apply`)).code).toBe(0);
  expect(await keysIn('one/')).toEqual({ a: 'new@0', b: 'new@0', c: 'old@0' });
});

it('a snapshot brings back no key that others have deleted since the compaction', async () => {
  await write(put('late/a', 'old'), put('late/b', 'old'));
  await ctl(`snapshot save ${folder}/late.db`);
  await ctl(`compaction ${await write(del('late/a'), del('late/b'))}`);
  for (const operation of [put('late/b', 'theirs'), del('late/b')]) await write(operation);
  const { stdout } = await ctl(`kv restore --prefix late/ --snapshot ${folder}/late.db --skip-existing --apply`);
  expect(stdout).toMatch(/since the compaction.*: 1\n {2}late.b/);
  expect(stdout).toMatch(/between the revisions \d+ and \d+ are compacted/);
  expect(await keysIn('late/')).toEqual({ a: 'old@0' });
});

it('a repeated restore from a snapshot keeps the deletes of others, and lists a key that came back after one', async () => {
  const keys = ['again/a', 'again/b', 'again/c'];
  await write(...keys.map((key) => put(key, 'old')));
  await ctl(`snapshot save ${folder}/again.db`);
  await write(...keys.map(del));
  // The first run has written b before the others deleted it, and c just after they had made and deleted it.
  for (const key of ['again/b', 'again/c']) for (const operation of [put(key, 'old'), del(key)]) await write(operation);
  await write(put('again/c', 'old'));
  const { stdout } = await ctl(`kv restore --prefix again/ --snapshot ${folder}/again.db --skip-existing --apply`);
  expect(stdout).toMatch(/deleted again after the snapshot: 2\n {2}again.b\n {2}again.c\n/);
  expect(stdout).toMatch(/interrupted run.*: 1\n {2}again.c\n/);
  expect(await keysIn('again/')).toEqual({ a: 'old@0', c: 'old@0' });
});

it('diff and plans show the changed line, put losses first, and mark what they cut', async () => {
  const text = (line: string) => `${'same\n'.repeat(1000)}${line}\n${'same\n'.repeat(20)}`;
  const many = Array.from({ length: 60 }, (_, i) => `plan/a${i}`);
  const revision = await write(put('plan/z', text('old')), ...many.map((key) => put(key, 'v\n'.repeat(20))));
  await write(put('plan/z', text('new')));
  const difference = (from: string, to: string) =>
    `~ plan/z\n  ... 997 equal lines\n${'    same\n'.repeat(3)}  - ${from}\n  + ${to}\n${'    same\n'.repeat(3)}  ... 18 equal lines\n`;
  expect((await ctl(`diff ${revision}`)).stdout).toBe(difference('old', 'new'));
  await write(...many.map(del));
  const { stdout } = await ctl(`kv restore --prefix plan/ --rev ${revision}`);
  expect(stdout.startsWith(difference('new', 'old'))).toBe(true);
  expect(stdout).toContain('  … 11 more lines\n… and 10 more new keys\n60 to create, 1 to change');
});

it('restores a value near the request limit, and names one that leaves no room for a condition', async () => {
  await ctl('put large/near', 'x'.repeat(MAX_REQUEST_BYTES - 120));
  for (let size = MAX_REQUEST_BYTES - 10; (await ctl('put large/full', 'x'.repeat(size))).code !== 0;) size -= 5;
  await write(put('large/small', 'v'));
  const revision = await write(del('large/near'), del('large/full'), del('large/small'));
  expect(await ctl(`kv undo ${revision} --apply`)).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/large\/full.*--max-request-bytes/),
  });
  expect(Object.keys(await keysIn('large/'))).toEqual(['near', 'small']);
});

it('after a compaction, the advice brings deleted keys back from a snapshot', async () => {
  const file = `${folder}/daily.db`;
  await write(put('lost/a', 'old'), put('lost/b', 'old'));
  await ctl(`snapshot save ${file}`);
  const revision = await write(del('lost/a'));
  await ctl(`compaction ${await write(put('lost/b', 'new'))}`);
  const [, advice] = /"kontikictl (kv restore .*?)"/.exec((await ctl(`kv undo ${revision}`)).stderr)!;
  await ctl(`${advice!.replace('PREFIX', 'lost/').replace('FILE', file)} --apply`);
  expect(await keysIn('lost/')).toEqual({ a: 'old@0', b: 'new@0' });
  for (const [line, message] of [
    [`backup restore --from ${file} --at latest --into-cluster --prefix lost/`, `--snapshot ${file}`],
    [`kv restore lost/a --snapshot ${file} --rev ${revision}`, `to ${revision - 1}`],
    [`kv restore lost/a --snapshot ${folder}/none`, 'snapshot save'],
    [`kv restore lost/a --snapshot ${folder}`, 'snapshot save'],
    ['kv undo 99999', 'does not exist yet'],
    ['kv undo lost/a', 'revision of one change'],
  ] as const)
    expect((await ctl(line)).stderr).toContain(message);
});

it('history advises no revision if a compaction overtakes its list', async () => {
  let last = 0;
  for (let i = 0; i < 700; i += 50)
    last = Math.max(...(await Promise.all(Array.from({ length: 50 }, () => write(put('busy', 'v'))))));
  const compact = `fetch('${server.clientUrl}/v3/kv/compaction', { method: 'POST', body: '{"revision":${last}}' })`;
  let pages = 0;
  const { stdout } = await runInProcess(['--endpoints', server.endpoint, 'history', 'busy', '--limit=0'], {
    onStdout: () => pages++ === 0 && execFileSync(process.execPath, ['-e', compact]),
  });
  expect(stdout.trim().split('\n').at(-1)).toContain(`begins at revision ${last}`);
});

it('a limited user moves keys back between her folders, and is told where copies remain', async () => {
  await write(put('other/moved', 'v'), put('own/deleted', 'w'), put('own/x', 'x'), put('own/y', 'y'));
  const revision = await write(del('other/moved'), put('own/moved', 'v'), del('own/deleted'));
  const [inside, outwards] = [
    await write(del('own/x'), put('ours/x', 'x')),
    await write(del('own/y'), put('other/y', 'y')),
  ];
  for (const line of [
    ...['role add a', 'role grant-permission a --prefix readwrite own/', 'user add a:pw', 'user grant-role a a'],
    ...['role grant-permission a --prefix readwrite ours/', 'user add root:pw', 'auth enable'],
  ])
    await ctl(line);
  const undo = async (words: string | number) => {
    const { code, stdout, stderr } = await ctl(`--user a:pw kv undo ${words} --apply`);
    expect([code, stderr]).toEqual([0, '']);
    return stdout;
  };
  expect(await undo(`${revision} --prefix own/`)).toContain('Not deleted');
  expect(await undo(revision)).toMatch(/covers only the keys that your user.*Kept.*\n {2}own\/moved/s);
  expect(await undo(inside)).not.toContain('copies remain');
  expect(await undo(outwards)).toMatch(/copies remain.*\n {2}own\/y/);
  const { stdout } = await ctl('--user root:pw get o --prefix --keys-only');
  expect(stdout.split('\n').filter((key) => /^(own|ours|other)\//.test(key))).toEqual([
    'other/y',
    'own/deleted',
    'own/moved',
    'own/x',
    'own/y',
  ]);
});

it('a limited user undoes through a proxy with a namespace, where her roles name other keys', async () => {
  const [port] = await freePorts(1);
  const flags = [`--endpoints=${server.endpoint}`, `--listen-addr=127.0.0.1:${port}`, '--namespace=own/'];
  const program = join(import.meta.dirname, '../../../../bin/kontikid');
  const proxy = spawn(program, ['grpc-proxy', 'start', ...flags], { cwd: folder, stdio: 'ignore' });
  onTestFinished(() => void proxy.kill());
  const env = { ETCDCTL_ENDPOINTS: `127.0.0.1:${port}`, ETCDCTL_USER: 'a:pw', ETCDCTL_COMMAND_TIMEOUT: '30s' };
  const proxied = (line: string) => runInProcess(line.split(' '), { env });
  await until(async () => (await proxied('put app/colour blue')).code === 0);
  const { revision } = JSON.parse((await proxied('del app/colour -w json')).stdout).header;
  expect(await proxied(`kv undo ${revision} --prefix app/ --apply`)).toMatchObject({ code: 0, stderr: '' });
  expect((await proxied('get app/colour')).stdout).toBe('app/colour\nblue\n');
});
