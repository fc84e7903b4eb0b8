import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { type AddressInfo, createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { completionScript } from '../../src/commands/completion/scripts.js';
import { readTls } from '../../src/session/settings.js';
import { type Ran, type RunOptions, runInProcess } from '../in-process.js';

/* What kontikictl has beyond etcdctl, for people. The steps build on each other: the last ones have authentication. */

const TERMINAL = { columns: 80 };
let server: ServerProcess;

function ctl(line: string, options: RunOptions = {}): Promise<Ran> {
  // The default of two seconds is too short for a login on a busy machine.
  const env = { ETCDCTL_ENDPOINTS: server.endpoint, ETCDCTL_DIAL_TIMEOUT: '30s', ...options.env };
  return runInProcess(line.split(' '), { ...options, env });
}

async function putAll(keys: readonly string[]): Promise<void> {
  for (let at = 0; at < keys.length; at += 100) {
    const success = keys.slice(at, at + 100).map((key) => ({ request_put: { key: btoa(key) } }));
    await fetch(`${server.clientUrl}/v3/kv/txn`, { method: 'POST', body: JSON.stringify({ success }) });
  }
}

const stored = async (key: string): Promise<string> => (await ctl(`get ${key} --print-value-only`)).stdout.slice(0, -1);
const numbered = (prefix: string, count: number): Record<string, string> =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`${prefix}${1000 + i}`, 'v']));

/** An editor that changes the file like this. */
const editor = (change: (text: string) => string): RunOptions => ({
  execute: async (command) => {
    writeFileSync(command.at(-1)!, change(readFileSync(command.at(-1)!, 'latin1')), 'latin1');
    return 0;
  },
});

beforeAll(async () => {
  server = await ServerProcess.start({ kind: 'kontiki', flags: ['--bcrypt-cost=4', '--max-txn-ops=100'] });
});

afterAll(() => server?.dispose());

it.each([
  ['kontikictl', true],
  ['etcdctl', undefined],
])('a learner that is added under the name %s is meant to vote: %s', async (name, autoPromote) => {
  // As in etcd, one address gives one id within a second, and that of a removed member is refused.
  const added = await ctl(`member add standby --learner --peer-urls=http://127.0.0.1:${autoPromote ? 1 : 2}`, { name });
  const members = (await (await fetch(`${server.peerUrl}/members`)).json()) as Record<string, unknown>[];
  await ctl(`member remove ${/Member +(\w+)/.exec(added.stdout)![1]}`);
  expect(members.filter(({ isLearner }) => isLearner).map((learner) => learner['autoPromote'])).toEqual([autoPromote]);
});

describe('kv', () => {
  it('imports what it has exported, byte for byte', async () => {
    await ctl('put from/C:\\x64\udcff', { stdin: 'a\r\n\udcfe' });
    await ctl('put from/text', { stdin: '\ufeff5 €\r\n' });
    const exported = await ctl('kv export from/');
    expect(exported.stderr).toBe('Exported 2 keys at revision 3\n');
    const file = join(server.directory, 'keys.json');
    writeFileSync(file, exported.stdout);
    expect(await ctl(`kv import ${file} --prefix to/`)).toMatchObject({ code: 0, stderr: '' });
    expect(await stored('to/from/C:\\x64\udcff')).toBe('a\r\n\udcfe');
    expect(await stored('to/from/text')).toBe('\ufeff5 €\r\n');
    expect(JSON.parse((await ctl('kv export from/ --rev 2')).stdout)).toMatchObject({ revision: 2, keys: [{}] });
    const stdin = (await ctl('get from/ --prefix -w json')).stdout;
    expect((await ctl('kv import - --prefix to/', { stdin })).stdout).toBe('0 new, 0 changed, 2 equal\n');
  });

  it('reads and writes other formats, and replaces a prefix', async () => {
    const file = join(server.directory, 'app.properties');
    writeFileSync(file, 'PASSWORD: abc #1\n');
    expect(await ctl(`kv import ${file} --prefix staging/`)).toMatchObject({ code: 0 });
    const stdin = (await ctl('kv export staging/ --format yaml')).stdout;
    expect(stdin).toBe('staging:\n  PASSWORD: "abc #1"\n');
    expect(await ctl('kv import - --strip-prefix staging/ --prefix prod/', { stdin })).toMatchObject({ code: 0 });
    expect((await ctl('kv export prod/ --format env --relative')).stdout).toBe("PASSWORD='abc #1'\n");
    expect(await ctl('kv export prod/ --format env')).toMatchObject({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining('with --relative'),
    });
    expect((await ctl('kv import -', { stdin: '[db]\nhost = "a"' })).stderr).toContain('toml, ini; add --format');
    const spring = { stdin: 'port: 1\n---\nspring.profiles: dev\nport: 2' };
    expect((await ctl('kv import -', spring)).stderr).toContain('add --profile');
    const leased = { stdin: '{"kontiki-export": 1, "keys": [{"key": "held", "value": "", "lease": "7"}]}' };
    expect(await ctl('kv import -', leased)).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/add --skip-leased .* --skip-leased=false/),
    });
    expect((await ctl('kv import - --skip-leased', leased)).stdout).toContain('0 new');
    expect((await ctl('kv import - --skip-leased=false --dry-run', leased)).stdout).toContain('1 new');
    const path = { stdin: '{"dir": "C:\\temp"}' };
    expect((await ctl('kv import -', path)).stderr).toMatch(/line 1: .* add --format json\n/);
    expect((await ctl('kv import - --format json --dry-run', path)).stdout).toContain('1 new');
    expect((await ctl('kv import - --profile dev --dry-run', spring)).stdout).toContain('+ port\n  + 2');
  });

  it('shows the values and writes nothing in a dry run, and keeps the lease of a changed key', async () => {
    const lease = (await ctl('lease grant 500')).stdout.split(' ')[1];
    await ctl(`put dry/a 1 --lease ${lease}`);
    await ctl('put dry/b 2');
    const stdin = 'dry: {a: one, b: 2, c: 3}';
    expect((await ctl('kv import - --dry-run', { stdin })).stdout).toBe(
      '~ dry/a\n  - 1\n  + one\n+ dry/c\n  + 3\n= dry/b\n  = 2\n1 new, 1 changed, 1 equal\nNothing was written: this is a dry run\n',
    );
    expect(await stored('dry/a')).toBe('1');
    await ctl('kv import -', { stdin });
    expect(JSON.parse((await ctl('kv export dry/a')).stdout).keys).toMatchObject([
      { value: 'one', lease: expect.stringMatching(/./) },
    ]);
  });

  it('writes none of the keys if one is too large', async () => {
    const stdin = JSON.stringify({ ...numbered('large/', 150), 'large/z': 'x'.repeat(2e6) }, null, 1);
    expect(await ctl('kv import -', { stdin })).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/line 152: writing large\/z takes .*\nNothing was written/),
    });
    expect((await ctl('get large/ --prefix')).stdout).toBe('');
  });

  it('says that an interrupted import is not complete, and continues it', async () => {
    const stdin = JSON.stringify(numbered('rest/', 250));
    const onInterrupt = (listener: () => void): (() => void) => {
      listener();
      return () => {};
    };
    expect(await ctl('kv import -', { stdin, onInterrupt })).toMatchObject({
      code: 5,
      stderr: expect.stringMatching(/interrupted\nNothing was written/),
    });
    expect(await ctl('kv import -', { stdin })).toMatchObject({
      code: 0,
      stdout: '250 new, 0 changed, 0 equal\nWrote 250 keys\n',
    });
  });
});

describe('completion', () => {
  beforeAll(() => putAll([...Object.keys(numbered('app/prod/', 1100)), 'app/test/a']));

  it.each<[string, Record<string, string>?]>([
    ['del app/'],
    ['edit app/'],
    ['tree app/'],
    ['kv export app/'],
    ['diff 2 --prefix app/'],
    ['get app/', { ETCDCTL_COMMAND_TIMEOUT: '30s' }],
    ['get -w yaml --debug app/'],
  ])('offers all folders, also behind a large one: %s', async (line, env = {}) => {
    const timeout = 'ETCDCTL_COMMAND_TIMEOUT' in env ? '' : '--command-timeout=30s ';
    expect((await ctl(`__complete ${timeout}${line}`, { env })).stdout).toBe('app/prod/\napp/test/\n:6\n');
  });

  it('has the keys of --rev, and asks for no password', async () => {
    expect((await ctl('__complete --command-timeout=30s get --rev 2 ')).stdout).toBe('from/\n:6\n');
    expect((await ctl('__complete get --user root app/')).stdout).not.toContain('Password');
  });

  it.runIf(process.platform === 'linux')('gets whole words from bash, which splits them at = and :', () => {
    const script = `${completionScript('bash', 'ctl')}
      ctl() { printf '%s|' "$@" >&3; printf 'user:ann b\\n:4\\n'; }; compopt() { :; }
      COMP_LINE='ctl --endpoints=host:1  get user:a' COMP_CWORD=9
      COMP_WORDS=(ctl --endpoints = host : 1 get user : a)
      _ctl ctl a 3>&1; echo "\${COMPREPLY[@]}"`;
    expect(execFileSync('bash', ['--norc', '-c', script], { encoding: 'utf8' })).toBe(
      '__complete|--endpoints=host:1|get|user:a|ann\\ b\n',
    );
  });
});

describe('edit and diff', () => {
  it('keep line ends as they are', async () => {
    await ctl('put ini', { stdin: '[main]\r\nport=80' });
    const before = JSON.parse((await ctl('get ini -w json')).stdout).header.revision;
    await ctl(
      'edit ini',
      editor((text) => `${text}80\r\n`),
    );
    expect(await stored('ini')).toBe('[main]\r\nport=8080');
    expect((await ctl(`diff ${before}`)).stdout).toBe('~ ini\n    [main]\r\n  - port=80\n  + port=8080\n');
  });

  it('says how to choose another editor if it cannot be started', async () => {
    const execute: RunOptions['execute'] = async (command) => {
      if (!command.join(' ').includes('installed-editor')) throw new Error('not found');
      return 0;
    };
    const { stderr } = await ctl('edit ini', { execute, env: { VISUAL: 'missing' } });
    const variable = /cannot start the editor \(not found\): set (\w+) /.exec(stderr)![1]!;
    const env = { VISUAL: 'missing', [variable]: 'installed-editor' };
    expect((await ctl('edit ini', { execute, env })).stdout).toBe('ini is unchanged\n');
  });

  it('says where the text is after a refusal', async () => {
    const { stderr } = await ctl(
      'edit ini',
      editor(() => 'x'.repeat(1_600_000)),
    );
    const file = /request is too large.*your text is in (.*)\n/.exec(stderr)![1]!;
    expect(readFileSync(file)).toHaveLength(1_600_000);
    rmSync(dirname(file), { recursive: true });
  });
});

it('takes a certificate in UTF-16', () => {
  const ca = join(server.directory, 'ca.pem');
  writeFileSync(ca, `\ufeff${rootCertificates[0]!.replaceAll('\n', '\r\n')}`, 'utf16le');
  expect(String(readTls({ ca, cert: '', key: '', isInsecure: true })?.().ca)).toBe(rootCertificates[0]);
});

describe('on a terminal', () => {
  it('says in a plain line that no server answers', async () => {
    const env = { ETCDCTL_ENDPOINTS: `unix://${join(server.directory, 'none.sock')}` };
    const { stderr } = await ctl('get a --command-timeout=300ms', { ...TERMINAL, env });
    expect(stderr).toMatch(
      /^No server has answered at .*none.sock.*\nError: context deadline exceeded\nHint: .*--endpoints/,
    );
    expect((await ctl('get a --command-timeout=300ms', { env })).stderr).toMatch(/^\{"level".*\nError: [^\n]*\n$/);
  });

  it.each([
    ['diff abc', /^Error: "abc" is not a revision/],
    ['compaction 1x', /^Error: "1x" is not a whole number\n$/],
    [
      'get a --limit many',
      /^Error: invalid argument "many" for "--limit" flag: "many" is not a whole number\nRun .*\n$/,
    ],
    ['lease revoke xyz', /"xyz" is not a whole number.*\nHint: .*hexadecimal/],
    ['export app/', /\nHint: .*kv export/],
  ])('explains %s', async (line, message) => {
    expect((await ctl(line, TERMINAL)).stderr).toMatch(message);
  });

  it.each([100, 80, 50])('fits top into %i columns', async (columns) => {
    const { stdout } = await ctl('top --count 1', { columns });
    expect(stdout).toContain('leader');
    const lines = stdout.slice(stdout.indexOf('J') + 1).split('\n');
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(columns);
  });
});

describe('du', () => {
  it('prints the largest folders first, with their history', async () => {
    for (const value of ['a', 'b', 'c']) await ctl(`put du/log/x ${value.repeat(3000)}`);
    await ctl(`put du/big/x ${'v'.repeat(5000)}`);
    await ctl('put du/a\x1b v');
    const rows = async (line: string, options?: RunOptions): Promise<readonly string[]> =>
      // Without the rates, which depend on the time.
      (await ctl(line, options)).stdout
        .trimEnd()
        .split('\n')
        .map((row) => row.trim().split(/ {2,}/).toSpliced(3, 2).join('|'));
    expect(await rows('du du/')).toEqual([
      'SIZE|HISTORY|KEYS|NAME',
      '3.0 kB|6.0 kB|1|du/log/',
      '5.0 kB|0 B|1|du/big/',
      '16 B|0 B|1|du/a\\x1b',
      '8.1 kB|6.0 kB|3|(total)',
    ]);
    expect((await rows('du du/ --sort=name'))[1]).toContain('du/a');
    const { entries } = JSON.parse((await ctl('du du/ -w json')).stdout);
    expect(entries[0]).toMatchObject({ kind: 'FOLDER', key: btoa('du/log/'), history: { count: 2, estimated: false } });
  });

  it('marks estimates, and says how to go on behind the last entry', async () => {
    await putAll(Object.keys(numbered('du/many/', 3000)));
    const { stdout, stderr } = await ctl('du du/many/');
    expect(stdout).toMatch(/^ *~\d+ kB +0 B +2500 .* \(rest\)$/m);
    expect(stderr).toBe('The rest is listed by --from "du/many/1500"\n');
    expect((await ctl('du du/many/ --from du/many/3999')).stdout).toMatch(/ 1 .* \(total\)/);
  });

  it('has the rate of writes', async () => {
    const rate = (): Promise<string> => ctl('put du/hot v').then(async () => (await ctl('du du/hot')).stdout);
    await expect.poll(rate, { timeout: 30_000, interval: 500 }).toMatch(/ 1 +[\d.]*[1-9][\d.]* +\d+ B +du\/hot/);
  });
});

describe('history and kv restore', () => {
  /** The lines of a history, without revision and time. */
  const changesOf = ({ stdout }: Ran): string[] =>
    stdout
      .trim()
      .split('\n')
      .map((line) => line.replace(/^\d+ {2}.*? {2}/, ''));
  const revisionOf = async (line: string): Promise<number> => Number.parseInt((await ctl(line)).stdout, 10);

  it('bring back a deleted folder after many other writes', async () => {
    await ctl('put shop/colour', { stdin: 'blue\n\x1b[2J' });
    await ctl('del --prefix shop/');
    const other = { method: 'POST', body: JSON.stringify({ key: btoa('other') }) };
    for (let i = 0; i < 15; i++)
      await Promise.all(
        Array.from({ length: 100 }, () =>
          fetch(`${server.clientUrl}/v3/kv/put`, other).then((response) => response.text()),
        ),
      );
    const listed = await ctl('history --prefix shop/', TERMINAL);
    expect(changesOf(listed)).toEqual([
      'DELETE  shop/colour',
      'PUT     shop/colour  "blue\\x0a\\x1b[2J"',
      'There are no earlier changes.',
    ]);
    expect([listed.stdout, listed.stderr]).toEqual([
      expect.stringMatching(/^\d+ {2}~\d{4}-/),
      expect.stringContaining('--audit-log'),
    ]);
    const deleted = Number.parseInt(listed.stdout, 10);
    expect((await ctl(`kv restore --prefix shop/ --rev ${deleted}`, TERMINAL)).stderr).toContain('kv undo');
    const restore = `kv restore --prefix shop/ --rev ${deleted - 1}`;
    expect([(await ctl(restore)).stdout, await stored('shop/colour')]).toEqual([
      expect.stringMatching(/^\+ shop.colour\n.*--apply\n$/s),
      '',
    ]);
    expect([(await ctl(`${restore} --apply`)).code, await stored('shop/colour')]).toEqual([0, 'blue\n\x1b[2J']);
    expect(changesOf(await ctl('history other')).slice(49)).toEqual([
      'PUT     other  ""',
      expect.stringContaining('--limit 0'),
    ]);
    expect(
      (await ctl('history other --limit 0 -w json')).stdout
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
    ).toHaveLength(1500);
  });

  it('say what to do if there is nothing to restore', async () => {
    for (const line of ['put tint/a blue', 'put tint/a green']) await ctl(line);
    const green = await revisionOf('history tint/a');
    const hint = async (args: string): Promise<string> => {
      const { code, stdout, stderr } = await ctl(`kv restore ${args}`, TERMINAL);
      expect([code, stdout]).toEqual([0, expect.stringContaining('nothing to write')]);
      return stderr;
    };
    expect(await hint(`tint/a --rev ${green}`)).toContain('kv undo');
    await ctl('del tint/a');
    expect(await hint(`tint/ --rev ${green}`)).toMatch(/^(?!.*--rev).*add --prefix/s);
  });

  it('list every key of a large revision', async () => {
    await putAll(Object.keys(numbered('wide/', 1200)));
    await ctl('del --prefix wide/');
    expect(new Set(changesOf(await ctl('history --prefix wide/ --limit 0'))).size).toBe(2401);
  });

  it('need a flag to delete newer keys, and to create leased ones', async () => {
    const grant = async (): Promise<string> => (await ctl('lease grant 500')).stdout.split(' ')[1]!;
    const [alive, ended] = [await grant(), await grant()];
    for (const line of [`put job/lock a --lease ${alive}`, `put job/session b --lease ${ended}`]) await ctl(line);
    const restore = `kv restore --prefix job/ --apply --rev ${await revisionOf('history job/session')}`;
    for (const line of ['del job/lock', `lease revoke ${ended}`, 'put job/newer c']) await ctl(line);
    const values = (): Promise<string[]> =>
      Promise.all(['lock', 'session', 'newer'].map((name) => stored(`job/${name}`)));
    const flags = (await ctl(restore)).stdout.match(/--[a-z-]+/g)!;
    expect([flags.length, await values()]).toEqual([3, ['', '', 'c']]);
    await ctl(`${restore} ${flags.join(' ')}`);
    expect(await values()).toEqual(['a', 'b', '']);
    expect((await ctl(`lease timetolive ${alive} --keys`)).stdout).toContain('[job/lock]');
  });

  it('show the lease that a key loses, and let the key outlive it', async () => {
    await fetch(`${server.clientUrl}/v3/lease/grant`, { method: 'POST', body: '{"ID":"171","TTL":"500"}' });
    const lease = '00000000000000ab';
    expect((await ctl('lease list')).stdout).toContain(`\n${lease}\n`);
    await ctl('put cfg/db precious');
    const restore = `kv restore cfg/db --apply --rev ${await revisionOf('history cfg/db')}`;
    await ctl(`put cfg/db precious --lease ${lease}`);
    expect((await ctl(restore)).stdout).toContain(`  lease: ${lease} -> none\n`);
    await ctl(`lease revoke ${lease}`);
    expect(await stored('cfg/db')).toBe('precious');
  });

  it('escape keys and values in a plan, as an import does', async () => {
    const [key, value] = ['odd/a\n-\x1b[2J', 'v\r\x1b[2J'];
    await ctl(`put ${key}`, { stdin: value });
    const restore = `kv restore --prefix odd/ --rev ${await revisionOf('history --prefix odd/')}`;
    await ctl('del --prefix odd/');
    const imported = await ctl('kv import - --dry-run --format json', { stdin: JSON.stringify({ [key]: value }) });
    for (const { stdout } of [await ctl(restore), imported])
      expect(stdout).toContain('+ odd/a\\x0a-\\x1b[2J\n  + v\\x0d\\x1b[2J\n');
  });

  it('say where the history ends, and restore the value that a compaction has kept', async () => {
    for (const line of ['put kept old', 'put other v']) await ctl(line);
    const compacted = await revisionOf('history other');
    for (const line of [`compaction ${compacted}`, 'put kept new']) await ctl(line);
    const [, old, end, remedy] = changesOf(await ctl('history kept'));
    expect([old, end]).toEqual(['PUT     kept  "old"', expect.stringContaining(`begins at revision ${compacted}`)]);
    expect(await ctl(`kv restore kept --rev ${compacted - 1}`)).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(`compacted.*begins at revision ${compacted}\n.*--from.*--snapshot`),
    });
    await ctl(`kv restore kept --apply ${/--rev \d+/.exec(remedy!)![0]}`);
    expect(await stored('kept')).toBe('old');
    expect(await ctl(`kv restore other --rev ${compacted}`, TERMINAL)).toMatchObject({
      code: 0,
      stderr: expect.not.stringContaining('--rev'),
    });
  });

  it.each(['history', 'history a b', 'history a --limit=-1', 'kv restore a', 'kv restore --rev 2'])(
    'refuse "%s"',
    async (line) => {
      expect((await ctl(line)).code).toBe(128);
    },
  );
});

describe('clients', () => {
  it('prints the watchers of a key, and what they call themselves as text', async () => {
    const headers = { 'user-agent': Buffer.from('app\u009b2J\u202e').toString('latin1') };
    const body = JSON.stringify({ create_request: { key: btoa('seen/'), range_end: btoa('seen0') } }).repeat(2);
    // The first request of a connection names the client, so it needs its own.
    const watch = request(`${server.clientUrl}/v3/watch`, { method: 'POST', headers, agent: false }).end(
      Buffer.from(body),
    );
    await once(watch, 'response');
    await ctl('put seen/a 1');
    const { code, stdout } = await ctl('clients seen/a --limit 1');
    expect(code).toBe(0);
    expect(stdout).toContain('"app\\u009b2J\\u202e", connected');
    expect(stdout).toContain('watches prefix "seen/": last change sent\n    2 watches in all (--limit 0');
    const [{ clients }] = JSON.parse((await ctl('clients seen/a --limit 0 -w json')).stdout).members;
    expect(clients).toMatchObject([{ watches: [{ key: btoa('seen/') }, { delivery: 'SENT' }] }]);
    watch.destroy();
  });

  it('puts the busiest client first', async () => {
    const watches = [];
    for (const [name, length] of [
      ['quiet', 1],
      ['busy', 300_000],
    ] as const) {
      const options = { method: 'POST', headers: { 'user-agent': name }, agent: false };
      const body = JSON.stringify({ create_request: { key: btoa('k'.repeat(length)) } });
      watches.push(request(`${server.clientUrl}/v3/watch`, options).end(body));
      await once(watches.at(-1)!, 'response');
    }
    const { stdout } = await ctl('clients --sort-by bytes');
    for (const watch of watches) watch.destroy();
    expect(stdout.slice(0, 200)).toMatch(/^Member .*\n.*"busy".*\n {4}last \d+ s: 1 request, 400 kB in, \d+ B out\n/);
    expect((await ctl('clients --sort-by size')).stderr).toContain('connected, requests, bytes');
  });

  it('says how to find a key that does not exist', async () => {
    await ctl('put /locks/pylock holder');
    const [, search] = /"kontikictl (.*)"/.exec((await ctl('clients pylock', TERMINAL)).stderr) ?? [];
    expect((await ctl(search!)).stdout).toContain('pylock');
    expect((await ctl('clients /locks/pylock', TERMINAL)).stderr).toBe('');
  });

  it('says that a frozen member has timed out', async () => {
    const frozen = createServer().listen(0, '127.0.0.1');
    await once(frozen, 'listening');
    const env = { ETCDCTL_ENDPOINTS: `127.0.0.1:${(frozen.address() as AddressInfo).port}` };
    const { stderr } = await ctl('clients --command-timeout=300ms', { env });
    frozen.close();
    expect(stderr).toContain('timed out');
  });

  it('fails if it lacks the clients of a member', async () => {
    const [, id] = /Member +(\w+)/.exec((await ctl('member add new --learner --peer-urls=http://127.0.0.1:3')).stdout)!;
    const { code, stdout } = await ctl('clients');
    await ctl(`member remove ${id}`);
    expect([code, stdout]).toEqual([1, expect.stringContaining(`Member ${id} did not answer: it has not started`)]);
  });
});

describe('with authentication', () => {
  beforeAll(async () => {
    const users = ['user add root:a', 'user grant-role root root', 'user add ann:b', 'role add app'];
    const rights = ['role grant-permission app readwrite a/ --prefix', 'role grant-permission app read b/ --prefix'];
    for (const line of [...users, ...rights, 'user grant-role ann app', 'auth enable']) await ctl(line);
  });

  it('names --user on a terminal only', async () => {
    expect((await ctl('get a', TERMINAL)).stderr).toMatch(/user name is empty\nHint: .*--user/);
    expect((await ctl('get a')).stderr).toBe('Error: etcdserver: user name is empty\n');
  });

  it('lists the history of the keys that the user may read, and no others', async () => {
    for (const line of ['put a/own v', 'del a/own']) await ctl(`--user ann:b ${line}`);
    expect(await ctl('--user ann:b history a/own', TERMINAL)).toMatchObject({
      stdout: expect.stringMatching(/~.*DELETE/),
      stderr: expect.stringMatching(/role root/),
    });
    expect((await ctl('--user root:a history a/own', TERMINAL)).stderr).toContain('--audit-log');
    expect(await ctl('--user ann:b history --prefix shop/')).toMatchObject({ code: 1, stdout: '' });
  });

  it('lists clients only for root', async () => {
    expect(await ctl('--user ann:b clients')).toMatchObject({ code: 1, stdout: '' });
    expect(await ctl('--user root:a clients')).toMatchObject({ code: 0, stdout: expect.stringContaining('as "root"') });
  });

  it('keeps the prompt for a password out of an export', async () => {
    expect(JSON.parse((await ctl('--user ann kv export a/', { stdin: 'b' })).stdout).keys).toEqual([]);
  });

  it('imports none of the keys if the user may not write the last one', async () => {
    const stdin = JSON.stringify({ ...numbered('a/', 350), 'b/a': 'v' });
    expect(await ctl('--user ann:b kv import -', { stdin })).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/permission denied/),
    });
    expect(await ctl('--user ann:b get a/ --prefix')).toMatchObject({ code: 0, stdout: '' });
  });
});
