import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  promises,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createSecureServer } from 'node:http2';
import { globalAgent } from 'node:https';
import { syncBuiltinESMExports } from 'node:module';
import { basename, join } from 'node:path';
import { Client, findEtcd, findEtcdctl, findKontiki, freePorts, repositoryRoot } from '@kontiki-tools/harness';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Administrator } from '../../src/administration/administrator.js';
import { probe } from '../../src/certificates/probe.js';
import type { State } from '../../src/cluster-folder/cluster-folder.js';
import type { Host } from '../../src/process/host.js';
import { CallError } from '../../src/session/call-error.js';
import { fetchMetrics } from '../../src/session/metrics.js';
import { Session } from '../../src/session/session.js';
import { CA_EXTENSIONS, hasOpenssl, Workbench } from '../certificates/workbench.js';

/** A file or folder appears by a rename. After so many of them, the command is as good as killed: it cleans up nothing. */
const life = { renames: Number.POSITIVE_INFINITY };
beforeAll(() => {
  const real = { rename: promises.rename, rm: promises.rm };
  const killed = (): Promise<never> => Promise.reject(new Error('killed'));
  promises.rename = (...args) => (life.renames-- > 0 ? real.rename(...args) : killed());
  promises.rm = (...args) => (life.renames >= 0 ? real.rm(...args) : killed());
  syncBuiltinESMExports();
  // Other test files share the modules of this worker.
  return () => {
    Object.assign(promises, real);
    syncBuiltinESMExports();
  };
});

const etcdctl = findEtcdctl(findEtcd());
const hasPython = spawnSync('python3', ['-c', 'import ssl']).status === 0;
const bench = new Workbench();
/** Idle connections are closed, as at the end of the process. */
const ctl = (line: string) => bench.ctl(`${line} --dir @/c --command-timeout 30s`).finally(() => globalAgent.destroy());
let ports: readonly number[];
let member: ChildProcess;

async function succeeds(line: string): Promise<void> {
  expect(await ctl(line)).toMatchObject({ code: 0, stderr: '' });
}

async function changesNothing(line: string, cause: string): Promise<void> {
  // What a killed command has left is removed by any other.
  const files = () => Object.entries(bench.contents('c')).filter(([name]) => !name.includes('.unfinished-'));
  const before = files();
  expect(await ctl(line)).toMatchObject({ code: 1, stderr: expect.stringContaining(cause) });
  expect(files()).toEqual(before);
}

function runAs(client: string, line: string, stdin = ''): ReturnType<Workbench['ctl']> {
  const files = `--cacert @/c/${client}/ca.crt --cert @/c/${client}/client.crt --key @/c/${client}/client.key`;
  const limits = '--dial-timeout 30s --command-timeout 30s';
  return bench.ctl(`${line} --endpoints https://127.0.0.1:${ports[0]} ${files} ${limits}`, { stdin });
}

function copy(from: string, to: string): void {
  cpSync(bench.at(from), bench.at(to), { recursive: true });
}

function clientOf(folder: string): Client {
  const [ca, cert, key] = ['ca.crt', 'client.crt', 'client.key'].map((name) => bench.read(`${folder}/${name}`));
  return new Client(`127.0.0.1:${ports[0]}`, { ca: ca!, cert: cert!, key: key! });
}

/** On a new connection. */
async function canWrite(folder: string): Promise<boolean> {
  const client = clientOf(folder);
  return (await client.kv.put({ key: Uint8Array.of(97) }).finally(() => client.close())).ok;
}

/** Kills a command before each of its renames in turn, from the same start, and repeats it. It is complete at the end. */
async function killEverywhere(line: string, between: () => Promise<void> = async () => {}): Promise<void> {
  rmSync(bench.at('saved'), { recursive: true, force: true });
  if (existsSync(bench.at('c'))) copy('c', 'saved');
  const keysOf = (files: Readonly<Record<string, string>>) =>
    Object.entries(files).filter(([name]) => name.endsWith('.key'));
  const keys = existsSync(bench.at('c')) ? Object.fromEntries(keysOf(bench.contents('c'))) : {};
  for (let renames = 0; ; renames++) {
    life.renames = renames;
    const { code, stderr } = await ctl(line);
    life.renames = Number.POSITIVE_INFINITY;
    if (code === 0) return expect(renames).toBeGreaterThan(0);
    expect(stderr).toContain('killed');
    await between();
    await succeeds(line);
    expect(bench.contents('c')).toMatchObject(keys);
    expect(Object.keys(bench.contents('c')).join()).not.toContain('.unfinished-');
    expect((await bench.ctl('cert check @/c')).stderr).toBe('');
    rmSync(bench.at('c'), { recursive: true });
    if (existsSync(bench.at('saved'))) copy('saved', 'c');
    if (existsSync(bench.at('run'))) copy('c/m1', 'run/m1');
  }
}

/** Whatever an interrupted step has written may be copied, and locks nobody out. */
async function copyAndConnect(...clients: readonly string[]): Promise<void> {
  copy('c/m1', 'run/m1');
  for (const client of ['c/admin', 'c/alice', ...clients]) expect(await canWrite(client), client).toBe(true);
}

/** After a kill that has left the files and cluster.json at odds, the check fails and names only the step to repeat. */
async function checkNames(step: string): Promise<void> {
  if (bench.read('c/cluster.json') === bench.read('saved/cluster.json')) return;
  const { code, stdout, stderr } = await ctl('cert check');
  expect([code, stderr]).toEqual([1, expect.stringContaining(`replace-ca ${step}`)]);
  for (const remedy of (stdout + stderr).match(/Remedy: .*/g)!) expect(remedy).toContain(`replace-ca ${step}`);
}

beforeAll(async () => {
  ports = await freePorts(4);
});
afterAll(async () => {
  if (member?.kill('SIGKILL')) await once(member, 'exit');
  bench[Symbol.dispose]();
});

describe('the life of a cluster, with a kill between any two writes', () => {
  it('cluster init', async () => {
    await killEverywhere(`cluster init m1=127.0.0.1:${ports[0]}:${ports[1]}`, () =>
      changesNothing('cert renew', 'cluster init'),
    );
    mkdirSync(bench.at('run'));
    copy('c/m1', 'run/m1');
    member = spawn(process.execPath, [findKontiki()!, '--config-file', 'm1/config.yml'], {
      cwd: bench.at('run'),
      stdio: 'ignore',
    });
  });

  it('no client gets a certificate, and no check passes, before authentication is enabled', async () => {
    await changesNothing('cert issue alice --role root', 'authentication is disabled');
    await changesNothing('cert check', 'authentication is disabled');
    await succeeds('cluster enable-auth');
    await succeeds('cluster enable-auth');
    await changesNothing('cert issue alice --role nobody', 'there is no role nobody');
    await killEverywhere('cert issue alice --role root');
    await succeeds('cert check');
    copy('c/alice', 'first');
  });

  it.skipIf(process.platform !== 'linux')('the commands use SSH when asked, or when the folder says so', async () => {
    // While the file `closed` exists, a tunnel leads to a port at which nothing listens.
    const program = `#!/bin/bash
      cd "$(dirname "$0")"; echo "$*" >> logins; command=\${!#}
      [ ! -e closed ] || command=\${command/ ${ports[0]} / ${ports[2]} }
      exec sh -c "$command"`;
    writeFileSync(bench.at('ssh'), program, { mode: 0o700 });
    vi.stubEnv('PATH', `${bench.path}:${process.env.PATH}`);
    const state = bench.read('c/cluster.json');
    onTestFinished(() => {
      vi.unstubAllEnvs();
      bench.write('c/cluster.json', state);
    });
    await succeeds('cluster sync');
    expect(existsSync(bench.at('logins'))).toBe(false);
    await succeeds('cluster sync --ssh');
    expect(bench.read('logins')).toContain(` 127.0.0.1 ${ports[0]} `);

    bench.write('c/cluster.json', JSON.stringify({ ...JSON.parse(state), ssh: { user: 'ann' } }));
    rmSync(bench.at('logins'));
    await succeeds('cert check --ssh=false');
    expect((await runAs('admin', 'get a')).code).toBe(0);
    expect(existsSync(bench.at('logins'))).toBe(false);
    await succeeds('cert check');
    expect((await runAs('admin', 'doctor')).stdout).toMatch(/^m1 .* leader /m);
    expect(bench.read('logins')).toMatch(new RegExp(`-l ann .* ${ports[1]} `));
    expect(bench.read('logins')).not.toContain('sudo');
    bench.write('closed', '');
    await changesNothing('cert check', 'it cannot be checked: connection refused');
  });

  it('user passwd fails for a user who cannot log in with a password', async () => {
    const passwd = (name: string) => runAs('admin', `user passwd ${name} --interactive=false`, 'secret\n');
    expect(await passwd('alice')).toMatchObject({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining('user delete'),
    });
    for (const line of ['delete alice', 'add alice:x', 'grant-role alice root']) await runAs('admin', `user ${line}`);
    expect(await passwd('alice')).toEqual({ code: 0, stdout: 'Password updated\n', stderr: '' });
  });

  it('cert issue admits a person to a prefix, also after a kill at any call or write', async () => {
    const { call } = Session.prototype;
    const spy = vi.spyOn(Session.prototype, 'call').mockImplementation(function (this: Session, ...args) {
      const isKilled = /Add|Grant/.test(args[0].name) && life.renames-- <= 0;
      return isKilled ? Promise.reject(new Error('killed')) : call.apply(this, args);
    });
    try {
      for (let steps = 0, code = 1; code !== 0; steps++) {
        const name = `person${steps}`;
        const line = `cert issue ${name} --prefix team/ --person`;
        life.renames = steps;
        ({ code } = await ctl(line));
        life.renames = Number.POSITIVE_INFINITY;
        if (code !== 0) await succeeds(line);
        const login = `--user ${name}:${bench.read(`c/${name}/password`).trim()}`;
        expect(await runAs(name, `put team/a 1 ${login}`)).toMatchObject({ code: 0 });
        expect((await runAs(name, 'put teams 1')).stderr).toContain('permission denied');
        for (const file of ['password', 'browser.p12', 'browser.passphrase'])
          expect(statSync(bench.at(`c/${name}/${file}`)).mode & 0o777).toBe(0o600);
        rmSync(bench.at(`c/${name}`), { recursive: true });
        expect(readdirSync(bench.at('c')).join()).not.toContain(name);
      }
    } finally {
      spy.mockRestore();
    }
  });

  it('cert issue widens no role, and replaces no password', async () => {
    for (const line of ['role add idle', 'user add eve:old', 'user grant-role eve idle']) await runAs('admin', line);
    await changesNothing('cert issue idle --prefix team/', 'the role idle exists');
    await changesNothing('cert issue person0 --prefix other/', 'the role person0 exists');
    await changesNothing('cert issue root --prefix team/', 'the role root exists');
    expect((await ctl('cert issue all --prefix=')).stderr).toContain('--prefix is empty');
    await changesNothing('cert issue eve --person', '@/c/.eve.password');
    bench.write('c/.eve.password', 'old\n');
    await succeeds('cert issue eve --person');
  });

  it("a client cannot pose as a member, and a member's certificate is no login", async () => {
    const [cert, key] = [bench.read('c/alice/client.crt'), bench.read('c/alice/client.key')];
    const answer = await probe(`https://127.0.0.1:${ports[1]}`, { identity: { cert, key }, timeoutMs: 30_000 });
    expect(answer.kind).toBe('rejected');
    copy('c/alice', 'member');
    for (const type of ['crt', 'key']) copy(`c/m1/member.${type}`, `member/client.${type}`);
    expect(await canWrite('member')).toBe(false);
  });

  it('cert check names what keeps a client from a running member', async () => {
    const check = async (flags: string) =>
      (await bench.ctl(`cert check --endpoints 127.0.0.1:${ports[0]} --command-timeout 30s ${flags}`)).stderr;
    const login = (folder: string): string => `--cert @/${folder}/client.crt --key @/${folder}/client.key`;
    await bench.ctl('cluster init m1=127.0.0.1 --dir @/other');
    expect(await check(`--cacert @/first/ca.crt ${login('first')}`)).toBe('');
    expect(await check('--cacert @/first/ca.crt')).toContain('it demands a certificate of the client');
    expect(await check(`--cacert @/other/admin/ca.crt ${login('first')}`)).toContain('but the CA file has');
    expect(await check(`--cacert @/first/ca.crt ${login('other/admin')}`)).toContain(
      "rejects the client's certificate, which is of the CA",
    );
  });

  it('a port for gRPC only is not taken for one that rejects the client', async () => {
    const server = createSecureServer({ cert: bench.read('c/m1/member.crt'), key: bench.read('c/m1/member.key') });
    server.on('unknownProtocol', (socket) => socket.destroy());
    await once(server.listen(ports[2], '127.0.0.1'), 'listening');
    const answer = await probe(`https://127.0.0.1:${ports[2]}`, { identity: undefined, timeoutMs: 30_000 });
    server.close();
    expect(answer).toMatchObject({ kind: 'accepted', hasHttp: false });
  });

  it('cert renew', async () => {
    await killEverywhere('cert renew ca --valid-for 4000d', () => copyAndConnect('first'));
    await changesNothing('cert check', 'm1 has another CA file');
    await killEverywhere('cert renew', () => copyAndConnect('first'));
    await changesNothing('cert check', 'm1 presents another certificate');
    await copyAndConnect();
    await succeeds('cert check');
  });

  it('the metrics have the dates of the renewed files, and no names of users', async () => {
    const [ca, cert, key] = ['ca.crt', 'client.crt', 'client.key'].map((name) => bench.read(`c/admin/${name}`));
    const metrics = [...(await fetchMetrics(`https://127.0.0.1:${ports[0]}`, () => ({ ca, cert, key })))];
    const valuesOf = (pattern: string) =>
      metrics.filter(([series]) => new RegExp(pattern).test(series)).map(([, value]) => value * 1000);
    for (const [kind, file] of Object.entries({ certificate: 'member.crt', ca: 'ca.crt' })) {
      const { validFrom, validTo } = new X509Certificate(bench.read(`c/m1/${file}`));
      // For clients and for peers.
      expect(valuesOf(`certificate_start_.*kind="${kind}"`)).toEqual(Array(2).fill(Date.parse(validFrom)));
      expect(valuesOf(`certificate_expiry_.*kind="${kind}"`)).toEqual(Array(2).fill(Date.parse(validTo)));
    }
    expect(valuesOf('connections_by_ca')).toEqual([]);
  });

  it('a member tells that it could not start with its files', async () => {
    copy('other/m1/member.crt', 'run/m1/member.crt');
    await changesNothing('cert check', 'its certificate files on disk are invalid');
    const status = await bench.ctl(
      `endpoint status --endpoints 127.0.0.1:${ports[0]} --cacert @/c/admin/ca.crt --cert @/c/admin/client.crt --key @/c/admin/client.key`,
    );
    expect(status.stdout).toContain('invalid_certificate_files');
    await copyAndConnect();
    await succeeds('cert check');
    copy('c', 'backup');
  });

  describe('cert auto-renew', () => {
    const MINUTE_MS = 60_000;
    const copied: string[] = [];
    const copyFiles: Host['execute'] = async ([, ...files], { CERT_NAME: name }) => {
      copied.push(name!);
      for (const file of files) cpSync(file, bench.at(`run/${name}/${basename(file)}`));
      return 0;
    };
    const autoRenew = (flags = '', execute = copyFiles) => {
      copied.length = 0;
      const line = `cert auto-renew --copy program --dir @/c --command-timeout 30s ${flags}`;
      return bench.ctl(line.trim(), { execute }).finally(() => globalAgent.destroy());
    };
    const problem = (text: string) => ({ code: 1, stderr: expect.stringContaining(text) });
    const minutesLeft = (file: string): number =>
      (Date.parse(new X509Certificate(bench.read(file)).validTo) - Date.now()) / MINUTE_MS;
    const reset = (from: string): void => {
      rmSync(bench.at('c'), { recursive: true });
      copy(from, 'c');
      for (const name of ['m1', 'alice']) copy(`c/${name}`, `run/${name}`);
    };
    /** Hands out certificates for an hour, which were issued so many minutes ago. */
    const age = async (names: string, minutes = 45): Promise<void> => {
      const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() - minutes * MINUTE_MS);
      await succeeds(`cert renew ${names} --valid-for 1h`).finally(() => now.mockRestore());
      for (const name of ['m1', 'alice']) copy(`c/${name}`, `run/${name}`);
    };

    beforeAll(async () => {
      for (const name of new Set(bench.read('c/cluster.json').match(/person\d+/g)))
        await runAs('admin', `user delete ${name}`);
      await succeeds('cert issue idle --no-login');
      await autoRenew();
      copy('c', 'delivered');
      return () => reset('backup');
    });
    beforeEach(() => reset('delivered'));

    it('renews only what is due, for the same lifetime, also after a kill at any write', async () => {
      await age('m1 alice admin');
      copy('c', 'due');
      for (let renames = 0, code = 1; code !== 0; renames++) {
        reset('due');
        life.renames = renames;
        ({ code } = await autoRenew());
        life.renames = Number.POSITIVE_INFINITY;
        expect(await autoRenew()).toMatchObject({ code: 0, stderr: '' });
        for (const file of ['run/m1/member.crt', 'run/alice/client.crt', 'c/admin/client.crt'])
          expect(minutesLeft(file)).toBeCloseTo(60, -1);
      }
      expect(copied).toEqual([]);
      expect(bench.contents('c/idle')).toEqual(bench.contents('due/idle'));
      expect(await canWrite('run/alice')).toBe(true);
    });

    it('repeats a copy that has failed or had no effect', async () => {
      await age('m1 alice');
      const { stderr } = await autoRenew('', async (_, { CERT_KIND: kind }) => (kind === 'member' ? 0 : 3));
      expect(stderr).toMatch(/m1: after the copy, it presents another .*\n.*alice: .* exited with 3/);
      expect([(await autoRenew()).code, copied]).toEqual([0, ['m1', 'alice']]);
    });

    it('copies again with another or a corrected program, including a new key', async () => {
      await succeeds('cert renew alice --new-key');
      bench.write('script', 'wrong');
      await autoRenew('--copy @/script', async () => 0);
      bench.write('script', 'right\r\n');
      const missing = () => Promise.reject(new Error('spawn script ENOENT'));
      expect.soft(await autoRenew('--copy @/script', missing)).toMatchObject(problem('CRLF'));
      bench.write('script', 'right\n');
      expect([(await autoRenew('--copy @/script')).code, copied]).toEqual([0, expect.arrayContaining(['alice'])]);
      expect(await canWrite('run/alice')).toBe(true);
      expect([(await autoRenew('--copy @/script')).code, copied]).toEqual([0, []]);
      expect([(await autoRenew()).code, copied]).toEqual([0, expect.arrayContaining(['alice'])]);
    });

    it('cert check names a client whose files were not copied, until they are', async () => {
      const fail = async (): Promise<string> => {
        await age('alice');
        await autoRenew('', async () => 1);
        expect(await bench.ctl('cert check @/c')).toMatchObject(problem('alice'));
        const { code, stderr } = await ctl('cert check');
        expect([code, stderr]).toEqual([1, expect.stringMatching(/alice.*the last copy .* failed/)]);
        return stderr;
      };
      const check = async (): Promise<string> => {
        const { stdout, stderr } = await ctl('cert check --within 1m');
        return stdout + stderr;
      };
      const [, remedy] = /`kontikictl (cert auto-renew .*?)`/.exec(await fail())!;
      await bench.ctl(`${remedy!.replace('PROGRAM', 'program')} --command-timeout 30s`, { execute: copyFiles });
      expect(await check()).not.toMatch(/Problem|Warning/);
      await succeeds('cert renew alice');
      expect(await check()).toMatch(/Warning: .*alice.*changed since/);
      rmSync(bench.at(/delete @\/(\S+)/.exec(await fail())![1]!));
      expect(await check()).not.toMatch(/Problem|Warning/);
    });

    it.each([
      ['a line', 'client/shop) cp "$@" shop ;;'],
      ['several lines', '# The shop.\n"shop")\n  cp "$@" shop\n  ;;\n'],
    ])('copies nothing to the others if the program gets %s for a new client', async (_, branch) => {
      const write = (...branches: readonly string[]): void =>
        bench.write('script', `#!/bin/sh\ncase $CERT_KIND/$CERT_NAME in\n${branches.join('\n')}\nesac\n`);
      write('client/alice) wrong ;;', '*) cp "$@" run ;;');
      await autoRenew('--copy @/script');
      // As 0.4.0 has written it.
      const { key, sha256, program } = JSON.parse(bench.read('c/alice/.copied.json'));
      bench.write('c/alice/.copied.json', JSON.stringify({ key, sha256, program }));
      expect([(await autoRenew('--copy @/script')).code, copied]).toEqual([0, []]);
      const issued = await ctl('cert issue shop --no-login');
      write(branch, 'client/alice) wrong ;;', '*) cp "$@" run ;;');
      expect([(await autoRenew('--copy @/script')).code, copied]).toEqual([0, ['shop']]);
      write(branch, 'client/alice) right ;;', '*) cp "$@" run ;;');
      expect([(await autoRenew('--copy @/script')).code, copied]).toEqual([0, ['alice']]);
      expect(issued.stdout).toContain('--copy');
    });

    it.each([
      ['--valid-for 90d', 90],
      ['', 3650],
    ])('gives back the lifetime of cert renew %s that the end of the CA has shortened', async (flags, days) => {
      await age('ca', 0);
      const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() - 600 * MINUTE_MS);
      await ctl(`cert renew alice ${flags}`.trim()).finally(() => now.mockRestore());
      await succeeds('cert renew ca');
      expect(await autoRenew()).toMatchObject({ code: 0 });
      expect(minutesLeft('run/alice/client.crt') / 1440).toBeCloseTo(days, 0);
    });

    it('leaves long-lived certificates alone in the last third of the CA', async () => {
      const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() - 3000 * 1440 * MINUTE_MS);
      for (const name of ['ca', 'alice']) await ctl(`cert renew ${name}`);
      now.mockRestore();
      copy('c/m1', 'run/m1');
      const before = bench.read('c/alice/client.crt');
      expect(minutesLeft('c/alice/client.crt') / 1440).toBeCloseTo(650, 0);
      expect(await autoRenew()).toMatchObject({ code: 0, stdout: expect.not.stringMatching(/Warning|renewed/) });
      expect(bench.read('c/alice/client.crt')).toBe(before);
    });

    it.each(['m1 admin', 'm1 --add-host 192.0.2.1', 'ca'])(
      'a saved folder works after the remedies that it prints, if the lost one ran cert renew %s',
      async (renewal) => {
        await age('m1 admin', 90);
        await age('ca', 1);
        rmSync(bench.at('earlier'), { recursive: true, force: true });
        copy('c', 'earlier');
        await ctl(`cert renew ${renewal}`);
        await autoRenew('--valid-for 30m');
        const { subjectAltName } = new X509Certificate(bench.read('run/m1/member.crt'));
        rmSync(bench.at('c'), { recursive: true });
        copy('earlier', 'c');
        const { stderr } = await autoRenew();
        const remedies = [...stderr.matchAll(/`kontikictl (cert renew.*?)`/g)].map(([, words]) => words!);
        expect(remedies, stderr).not.toEqual([]);
        for (const words of remedies) expect(await bench.ctl(words)).toMatchObject({ code: 0 });
        expect(await autoRenew()).toMatchObject({ code: 0, stderr: '' });
        expect(new X509Certificate(bench.read('run/m1/member.crt')).subjectAltName).toBe(subjectAltName);
        expect(await canWrite('run/alice')).toBe(true);
      },
    );

    it('an expired admin works again after the command that the error names', async () => {
      await age('admin', 90);
      const { stderr } = await runAs('admin', 'get a');
      await bench.ctl(/`kontikictl (.*)`/.exec(stderr)?.[1] ?? expect.unreachable(stderr));
      expect(await runAs('admin', 'get a')).toMatchObject({ code: 0 });
    });

    it("agrees with cert check about a deleted user's expired certificate", async () => {
      await succeeds('cert issue left');
      await runAs('admin', 'user delete left');
      await age('left', 90);
      expect((await ctl('cert check')).stderr).toMatch(/Remedy: if its user was deleted.* move @\/c\/left away/);
      rmSync(bench.at('c/left'), { recursive: true });
      expect((await ctl('cert check')).stderr).not.toContain('@/c/left');
    });

    it('copies to no further member while the program damages one', async () => {
      const { members } = JSON.parse(bench.read('c/cluster.json')) as State;
      const twins = vi
        .spyOn(Administrator.prototype, 'memberUrls')
        .mockResolvedValue([...members, { ...members[0]!, name: 'm2' }]);
      onTestFinished(() => twins.mockRestore());
      await age('m1');
      copy('c/m1', 'c/m2');
      const damage = vi.fn(async () => {
        copy('other/m1/member.crt', 'run/m1/member.crt');
        return 1;
      });
      expect(await autoRenew('', damage)).toMatchObject(
        problem('m2: its files were not copied, to protect the quorum'),
      );
      expect(damage).toHaveBeenCalledOnce();
      expect(await autoRenew('--skip m2')).toMatchObject({ code: 0 });
    });

    it("recovers when the member's certificate and its own have expired", async () => {
      await age('m1 alice admin', 90);
      expect(await autoRenew()).toMatchObject({ code: 0, stderr: '' });
      expect(await canWrite('run/alice')).toBe(true);
    });

    it('skips deleted users and removed members', async () => {
      await succeeds('cert issue gone');
      await runAs('admin', 'user delete gone');
      copy('c/m1', 'c/removed');
      await age('gone removed');
      const before = bench.contents('c');
      expect(await autoRenew()).toMatchObject({
        code: 0,
        stdout: expect.stringMatching(/removed: skipped.*\ngone: skipped/),
      });
      expect(bench.contents('c')).toEqual(before);
    });

    it('names clients whose folders have moved, and needs only their certificates back', async () => {
      await succeeds('cert issue scraper --no-login');
      await age('alice');
      for (const name of ['alice', 'scraper']) rmSync(bench.at(`c/${name}`), { recursive: true });
      expect((await autoRenew()).stderr).toMatch(/alice: .* to @\/c\/alice\/client.crt.*\n.*--skip scraper/);
      copy('run/alice/client.crt', 'c/alice/client.crt');
      expect([(await autoRenew('--skip scraper')).code, copied]).toEqual([0, ['alice']]);
      expect(await canWrite('run/alice')).toBe(true);
      expect((await ctl('cert renew')).stdout).toContain('scraper is not in the folder');
    });

    it.each(['renew m1', 'renew m1 alice --new-key', 'replace-ca start'])(
      'copies the files of cert %s, and refuses the earlier folder',
      async (line) => {
        await age('m1');
        rmSync(bench.at('earlier'), { recursive: true, force: true });
        copy('c', 'earlier');
        await succeeds(`cert ${line}`);
        expect(await autoRenew(line.includes('start') ? '--valid-for 1m' : '')).toMatchObject({ code: 0 });
        expect(await canWrite('run/alice')).toBe(true);
        const before = bench.contents('earlier');
        expect(await autoRenew('--dir @/earlier')).toMatchObject(problem('seems outdated'));
        expect([bench.contents('earlier'), copied]).toEqual([before, []]);
      },
    );

    it('fails in time for a CA that expires, and copies the renewed one', async () => {
      await age('ca');
      const { stderr } = await autoRenew();
      const [, remedy] = /the CA .* expires at .*`kontikictl (.*)`/.exec(stderr) ?? expect.unreachable(stderr);
      await bench.ctl(remedy!);
      expect(await autoRenew()).toMatchObject({ code: 0, stderr: '' });
      expect(bench.read('run/alice/ca.crt')).toBe(bench.read('c/ca/1/ca.crt'));
    });
  });

  it.skipIf(!hasOpenssl)('a switch to an intermediate CA waits for the clients, and can be given up', async () => {
    bench.make('root', CA_EXTENSIONS);
    bench.make('middle', CA_EXTENSIONS, { by: 'root' });
    bench.write('chain.crt', bench.read('middle.crt', 'root.crt'));
    await succeeds('cert replace-ca start --ca-cert @/chain.crt --ca-key @/middle.key');
    await copyAndConnect('first');
    await changesNothing('cert replace-ca switch', 'add --clients-updated');
    await killEverywhere('cert replace-ca abort', () => copyAndConnect('first'));
    await changesNothing('cert check', 'm1 still trusts a CA that was given up');
    await copyAndConnect('first');
  });

  it('cert replace-ca start', async () => {
    await changesNothing('cert replace-ca switch', 'no replacement is under way');
    await changesNothing('cert replace-ca finish --clients-updated', 'no replacement is under way');
    await killEverywhere('cert replace-ca start', async () => {
      await copyAndConnect('first');
      await checkNames('start');
      await changesNothing('cert replace-ca switch', 'cert replace-ca start');
    });
    await changesNothing('cert replace-ca switch', 'm1 rejects the new CA');
    await changesNothing('cert replace-ca finish --clients-updated', 'the step before is not complete');
    await copyAndConnect('first');
  });

  it('cert replace-ca switch', async () => {
    await killEverywhere('cert replace-ca switch', async () => {
      await copyAndConnect('first');
      await checkNames('switch');
      await changesNothing('cert replace-ca finish --clients-updated', 'the step before is not complete');
    });
    await changesNothing('cert replace-ca finish --clients-updated', 'm1 still presents its old certificate');
    await changesNothing('cert replace-ca start', 'at its last step');
    await changesNothing('cert replace-ca abort', 'replace-ca finish');
    await copyAndConnect('first');
  });

  it.runIf(hasOpenssl)('the switch has replaced the browser certificate', () => {
    const text = bench.openssl('pkcs12 -in c/eve/browser.p12 -passin file:c/eve/browser.passphrase -nokeys');
    expect(new X509Certificate(text).issuer).toBe(new X509Certificate(bench.read('c/eve/client.crt')).issuer);
  });

  it('cert replace-ca finish', async () => {
    const connected = clientOf('first');
    await connected.kv.put({ key: Uint8Array.of(97) });
    await changesNothing('cert replace-ca finish --clients-updated', '"alice" is connected to m1');
    await changesNothing('cert replace-ca finish --lock-out alice', 'add --clients-updated');
    connected.close();
    // As an API server, which reads its certificate for each connection and its CA file only once.
    copy('first', 'not-restarted');
    copy('c/alice/client.crt', 'not-restarted/client.crt');
    await killEverywhere('cert replace-ca finish --clients-updated', async () => {
      await copyAndConnect('not-restarted');
      await checkNames('finish');
    });
    await changesNothing('cert check', 'm1 still trusts the CA that was replaced');
    await copyAndConnect('not-restarted');
    await succeeds('cert check');
    expect(await canWrite('first')).toBe(false);
  });

  it.each(['cert check', 'cert replace-ca start'])('%s advises no copy from an outdated folder', async (line) => {
    const { code, stdout, stderr } = await bench.ctl(`${line} --dir @/backup --dial-timeout 30s`);
    expect([code, stderr]).toEqual([1, expect.stringContaining('seems outdated')]);
    expect(stdout + stderr).not.toMatch(/to the member|to every member/);
  });

  it.skipIf(etcdctl === undefined || !hasPython).each(['c/alice', 'not-restarted'])(
    "Go's and Python's clients accept the files of %s",
    (folder) => {
      const run = (program: string, ...args: readonly string[]): string =>
        execFileSync(program, args, { cwd: bench.at(folder), encoding: 'utf8' });
      const url = `https://127.0.0.1:${ports[0]}`;
      const flags = [
        `--endpoints=${url}`,
        '--cacert=ca.crt',
        '--cert=client.crt',
        '--key=client.key',
        '--command-timeout=30s',
      ];
      expect(run(etcdctl!, ...flags, 'put', 'a', 'b')).toBe('OK\n');
      const script = `import ssl, urllib.request as web
context = ssl.create_default_context(cafile="ca.crt")
context.verify_flags |= ssl.VERIFY_X509_STRICT
context.load_cert_chain("client.crt", "client.key")
print(web.build_opener(web.ProxyHandler({}), web.HTTPSHandler(context=context)).open("${url}/version").status)`;
      expect(run('python3', '-c', script)).toBe('200\n');
    },
  );

  it('cert issue does not revive the certificate of a deleted user, unless the user is created first', async () => {
    const asRoot = `--endpoints 127.0.0.1:${ports[0]} --cacert @/c/admin/ca.crt --cert @/c/admin/client.crt --key @/c/admin/client.key`;
    await bench.ctl(`user delete alice ${asRoot}`);
    copy('c/alice', 'revoked');
    rmSync(bench.at('c/alice'), { recursive: true });
    await changesNothing('cert issue alice --role root', 'user add alice --no-password');
    expect(await canWrite('revoked')).toBe(false);
    await bench.ctl(`user add alice --no-password ${asRoot}`);
    expect((await ctl('cert issue alice --role root')).stdout).toContain('Warning: an earlier certificate');
    expect(await canWrite('c/alice')).toBe(true);
  });

  it('a CA whose key is lost is replaced once the clients have the new one', async () => {
    for (const number of readdirSync(bench.at('c/ca'))) rmSync(bench.at(`c/ca/${number}/ca.key`));
    await succeeds('cert replace-ca start');
    await copyAndConnect();
    await changesNothing('cert replace-ca switch', 'clients with the old CA file would reject the members');
    // The new key is lost too, after a kill that has left one certificate of each CA.
    life.renames = 4;
    expect((await ctl('cert replace-ca switch --clients-updated')).stderr).toContain('killed');
    life.renames = Number.POSITIVE_INFINITY;
    const keyFile = `c/ca/${JSON.parse(bench.read('c/cluster.json')).signer}/ca.key`;
    const key = bench.read(keyFile);
    rmSync(bench.at(keyFile));
    await succeeds('cert replace-ca switch');
    await copyAndConnect();
    await succeeds('cert check');
    bench.write(keyFile, key);
  });

  it('cluster add', async () => {
    await killEverywhere(`cluster add m2=127.0.0.1:${ports[2]}:${ports[3]}`);
    expect(bench.read('c/alice/env')).toContain(`:${ports[2]}`);
    expect(bench.read('c/m2/ca.crt')).toBe(bench.read('c/m1/ca.crt'));
    const { signer } = JSON.parse(bench.read('c/cluster.json')) as State;
    const files = ['c/m2/member.crt', `c/ca/${signer}/ca.crt`];
    const [leaf, ca] = files.map((file) => new X509Certificate(bench.read(file)).validTo);
    expect(leaf).toBe(ca);
    await changesNothing('cert replace-ca finish --clients-updated', 'start it, or remove it');
  });

  it('cluster sync forgets a removed member, and cert check fails after auth disable', async () => {
    const asRoot = (line: string) =>
      bench.ctl(
        `${line} --endpoints 127.0.0.1:${ports[0]} --cacert @/c/admin/ca.crt --cert @/c/admin/client.crt --key @/c/admin/client.key`,
      );
    const [, id] = /^(\w+), unstarted/m.exec((await asRoot('member list')).stdout)!;
    await asRoot(`member remove ${id}`);
    expect((await ctl('cert check')).stdout).toContain('cluster sync');
    await succeeds('cluster sync');
    expect(bench.read('c/admin/env')).not.toContain(`:${ports[2]}`);
    await asRoot('auth disable');
    await changesNothing('cert check', 'authentication is disabled');
  });

  it('enable-auth repeats a call that a lagging member has refused', async () => {
    const call = vi.spyOn(Session.prototype, 'call');
    call.mockRejectedValueOnce(new CallError('etcdserver: user name is empty'));
    await succeeds('cluster enable-auth').finally(() => call.mockRestore());
  });

  it('cert check names the source address if members run and the cluster does not answer', async () => {
    const call = vi.spyOn(Session.prototype, 'call');
    call.mockRejectedValue(new CallError('context deadline exceeded', 'no answer in time'));
    const { stderr } = await ctl('cert check').finally(() => call.mockRestore());
    expect(stderr).toMatch(/no majority.*\n {2}Remedy: .*--add-host/);
    expect(stderr).not.toContain('\\x0a');
  });
});

describe('the certificate library', () => {
  const LIBRARY = /@peculiar|reflect-metadata|X509CertificateGenerator/;

  it('is in no file of the server', () => {
    const folder = join(repositoryRoot, 'apps', 'server');
    const built = readdirSync(join(folder, 'dist'), { recursive: true, encoding: 'utf8' }).filter((name) =>
      /\.c?js$/.test(name),
    );
    expect(built).not.toEqual([]);
    const files = ['package.json', ...built.map((name) => join('dist', name))];
    expect(files.filter((name) => LIBRARY.test(readFileSync(join(folder, name), 'utf8')))).toEqual([]);
  });

  it.each([
    ['version', false],
    [
      'get a --endpoints=127.0.0.1:PORT --cacert=c/admin/ca.crt --cert=c/admin/client.crt --key=c/admin/client.key',
      false,
    ],
    ['cert check c/m1', false],
    ['cert issue bob --dir c', true],
  ])('is loaded by `%s`: %s', (line, isLoaded) => {
    // The polyfill is loaded with the library, and before it.
    const tell = 'data:text/javascript,process.on("exit",()=>console.log("getMetadata" in Reflect))';
    const program = join(repositoryRoot, 'apps', 'ctl', 'bin', 'kontikictl.js');
    const args = ['--import', tell, program, ...line.replace('PORT', String(ports[0])).split(' ')];
    expect(execFileSync(process.execPath, args, { cwd: bench.path, encoding: 'utf8' })).toMatch(
      new RegExp(`${isLoaded}\\n$`),
    );
  });
});
