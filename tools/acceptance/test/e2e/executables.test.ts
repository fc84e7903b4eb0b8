/** The standalone executables, with everything that the npm packages load from a file or a dependency. */
import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { findBackupProgram, freePorts, S3Server, until } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it, onTestFailed, onTestFinished } from 'vitest';
import { StandaloneMachine } from '../../src/standalone-machine.js';

const [weed, keygen] = [findBackupProgram('weed'), findBackupProgram('age-keygen')];
const PATIENCE = { ETCDCTL_DIAL_TIMEOUT: '30s', ETCDCTL_COMMAND_TIMEOUT: '30s' };
/** A file for each parser. */
const IMPORTS = { yaml: 'k: v', toml: 'k = "v"', properties: 'k=v', csv: 'key,value\nk,v' };

let machine: StandaloneMachine;
const path = (name: string): string => join(machine.folder, name);
const read = (name: string): string => readFileSync(path(name), 'utf8').trim();
const admin = (command: string, env: NodeJS.ProcessEnv = {}): Promise<string> =>
  machine.run(`. cluster/admin/env; ${command}`, { ...PATIENCE, ...env });
const eventually = (command: string): Promise<string> =>
  until(() => admin(command).catch(() => undefined), command, { intervalMs: 500 });

/** Gets a file of the console with maria's browser certificate. */
async function consoleFile(port: number, name: string): Promise<string> {
  const request = get(`https://127.0.0.1:${port}/console/${name}`, {
    agent: false,
    ca: read('cluster/maria/ca.crt'),
    pfx: readFileSync(path('cluster/maria/browser.p12')),
    passphrase: read('cluster/maria/browser.passphrase'),
    headers: { 'accept-encoding': 'gzip' },
  });
  const [response] = await once(request, 'response');
  expect(response.statusCode, name).toBe(200);
  return gunzipSync(await buffer(response)).toString();
}

describe.skipIf(process.platform !== 'linux')('without Node on PATH', () => {
  beforeAll(() => {
    machine = new StandaloneMachine();
    return machine.install();
  });
  afterAll(() => machine.dispose());

  it("the programs get their name and Node's flags, and print no warning", async () => {
    expect(await machine.run('etcd --version')).toMatch(/^etcd Version: .*Kontiki Build: [0-9a-f]+\n$/s);
    expect(await machine.run('etcdctl --help')).toMatch(/Usage:\s+etcdctl /);
    expect(await machine.run('etcdutl version')).toMatch(/^etcdutl version: /);
    expect(await machine.run('etcdutl completion bash')).toMatch(/complete .* etcdutl/);
    expect(await machine.run('kontikictl --version', { NODE_OPTIONS: '--max-old-space-size=200' })).toMatch(
      /^etcdctl version: .*Kontiki Build: [0-9a-f]+\n$/s,
    );
    await expect(machine.run('kontikictl --eval=1')).rejects.toThrow('unknown flag: --eval');
  });

  it('the licences cover Node, bundled packages, embedded files and the console', () => {
    const works = read('bin/THIRD-PARTY-LICENSES.txt').match(/^\S+(?= v?\d+\.\d+\.\d+)/gm);
    expect(works).toEqual(expect.arrayContaining(['Node.js', '@aws-sdk/client-s3', 'ws', 'bcryptjs', 'preact']));
  });

  it.skipIf(!weed || !keygen)('a secure cluster is created, backed up, repaired and restored', async () => {
    onTestFailed(() => console.error(machine.log.slice(-8_000)));
    const s3 = await S3Server.start(weed!);
    onTestFinished(() => s3.dispose());
    const ports = await freePorts(8);
    const [m1, m2, m3, m4] = [0, 1, 2, 3].map((i) => `m${i + 1}=127.0.0.1:${ports[i]}:${ports[i + 4]}`);
    const onlyAt = (i: number): string => `ETCDCTL_ENDPOINTS=https://127.0.0.1:${ports[i]}`;

    await machine.run(`kontikictl cluster init ${m1} ${m2} ${m3}`);
    for (const member of ['m1', 'm2', 'm3']) machine.start(member);
    await eventually('kontikictl endpoint health');
    await admin('kontikictl cluster enable-auth; kontikictl cert issue maria --role root --person');
    const login = `--user 'maria:${read('cluster/maria/password')}'`;
    // Long enough for the checksum in WebAssembly.
    const value = 'é'.repeat(2_000);
    expect(await admin(`etcdctl ${login} put long ${value}`)).toBe('OK\n');
    await expect(admin('etcdctl --user maria:wrong get long')).rejects.toThrow('authentication failed');
    expect(await admin('kontikictl lock mutex kontikictl put locked yes')).toBe('OK\n');
    expect(await admin(`etcdctl lock mutex -- /bin/sh -c '/bin/cat /proc/$PPID/comm'`)).toBe('etcdctl\n');

    const assets = (await consoleFile(ports[0]!, '')).match(/assets\/[^"]+/g)!;
    for (const name of assets) expect(await consoleFile(ports[0]!, name)).not.toBe('');
    for (const [format, text] of Object.entries(IMPORTS)) {
      writeFileSync(path(`keys.${format}`), `${text}\n`);
      await admin(`kontikictl kv import keys.${format} --prefix imported/${format}/`);
    }

    execFileSync(keygen!, ['-o', path('age.key')], { stdio: 'ignore' });
    const [recipient] = /age1\w+/.exec(read('age.key'))!;
    await admin(`kontikictl backup run --once --to s3://backups/main --recipient ${recipient} --temp-dir .`, s3.env);
    await admin('kontikictl snapshot save saved.db');
    const status = await machine.run('etcdutl snapshot status saved.db -w table', { ETCDCTL_WRITE_OUT: 'json' });
    expect(status).toContain('TOTAL KEYS');
    await admin(`kontikictl snapshot save sealed.db --recipient ${recipient}`);
    await expect(machine.run('kontikictl snapshot status sealed.db')).rejects.toThrow(/encrypted.*--identity-file/);
    const sealed = await machine.run('kontikictl snapshot status sealed.db --identity-file age.key -w json');
    expect(JSON.parse(sealed).totalKey).toBe(6);

    const idOf = async (member: string): Promise<string> =>
      new RegExp(`(\\w+), started, ${member}`).exec(await admin('kontikictl member list'))![1]!;
    await eventually(`kontikictl member remove ${await idOf('m3')}`);
    await machine.stop('m3');
    await eventually(`kontikictl cluster add ${m4}`);
    machine.start('m4', 'etcd');
    await eventually(`${onlyAt(3)} kontikictl get long --consistency s`);
    await eventually(`kontikictl member promote ${await idOf('m4')}`);
    expect(await admin(`kontikictl del long; ${onlyAt(3)} kontikictl get locked`)).toBe('1\nlocked\nyes\n');

    for (const member of ['m1', 'm2', 'm4']) await machine.stop(member, 'SIGKILL');
    rmSync(path('cluster/m1.data'), { recursive: true });
    const peer = `https://127.0.0.1:${ports[4]}`;
    await machine.run(
      'kontikictl backup restore --from s3://backups/main --at latest --identity-file age.key --temp-dir . ' +
        `--name m1 --data-dir cluster/m1.data --initial-cluster m1=${peer} --initial-advertise-peer-urls ${peer}`,
      s3.env,
    );
    // These two settings load the server's remaining dependencies.
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    writeFileSync(path('cluster/jwt.key'), privateKey.export({ type: 'sec1', format: 'pem' }), { mode: 0o600 });
    const settings = 'grpc-engine: grpc-js\nauth-token: jwt,priv-key=jwt.key,sign-method=ES256\n';
    appendFileSync(path('cluster/m1/config.yml'), settings);
    machine.start('m1');
    expect(await eventually(`${onlyAt(0)} kontikictl ${login} get long`)).toBe(`long\n${value}\n`);
    expect(await admin(`${onlyAt(0)} kontikictl get --prefix imported/ --print-value-only`)).toBe('v\n'.repeat(4));
    expect(machine.log).toContain('serving gRPC with grpc-js');
    await machine.stop('m1');
  });
});
