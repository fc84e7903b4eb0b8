/** Runs the commands of docs/coming-from/debian.md against the programs, unit and settings of Debian's etcd package. */
import { execFile, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it, onTestFinished } from 'vitest';

/** Names for the page's blocks, in their order. */
const BLOCKS = ['settings', 'save', 'stop-etcd', 'start', 'health', 'stop-kontiki', 'start-etcd'];
/** etcd's default ports are free in these namespaces, and all processes end with the script. */
const NAMESPACES = ['--net', '--pid', '--mount-proc', '--kill-child'];

const repositoryRoot = join(import.meta.dirname, '../../../..');
const PACKAGE = join(repositoryRoot, '.setup', 'debian-etcd');
const canRun = existsSync(PACKAGE) && spawnSync('unshare', [...NAMESPACES, 'true']).status === 0;
if (!canRun) console.warn("skipped: needs root and Debian's etcd (tools/setup/install-programs.sh brings it)");

/** Runs a script with the functions of debian-machines.sh. @returns a function that reads the files it has written */
async function run(script: string): Promise<(name: string) => string> {
  const cwd = mkdtempSync(join(tmpdir(), 'kontiki-debian-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, maxRetries: 5 }));
  chmodSync(cwd, 0o755);
  const page = readFileSync(join(repositoryRoot, 'docs', 'coming-from', 'debian.md'), 'utf8');
  const blocks = page.replace(/\/(?:etc|var)\//g, '$$ROOT$&').match(/(?<=```shell\n)[^`]+/g)!;
  expect(blocks).toHaveLength(BLOCKS.length);
  for (const [i, name] of BLOCKS.entries()) writeFileSync(join(cwd, `${name}.sh`), blocks[i]!);
  const functions = readFileSync(new URL('debian-machines.sh', import.meta.url), 'utf8');
  writeFileSync(join(cwd, 'script'), functions + script);
  const env = { PATH: process.env['PATH'], NODE: process.execPath, CHECKOUT: repositoryRoot, PACKAGE };
  const options = { cwd, env, timeout: 200_000, killSignal: 'SIGKILL', maxBuffer: 2 ** 24 } as const;
  await promisify(execFile)('unshare', [...NAMESPACES, 'bash', 'script'], options);
  return (name) => readFileSync(join(cwd, name), 'utf8');
}

describe.skipIf(!canRun)("from Debian's etcd package", { timeout: 220_000 }, () => {
  it('a member with the default settings does not start empty on a copy of them, and moves', async () => {
    const read = await run(`
      on alpha; install_packages; systemctl start --no-block etcd; await_etcd
      etcdctl put greeting hello
      cp $ROOT/etc/default/{etcd,kontikid}
      (exec_unit kontikid) 2> refusal || true
      follow settings; follow save; follow stop-etcd
      echo DAEMON_ARGS=--client-cert-auth >> $ROOT/etc/default/kontikid
      fails follow start > unconverted
      sed -i /DAEMON_ARGS/d $ROOT/etc/default/kontikid
      (exec_unit kontikid) 2> too-early && exit 1
      follow start; follow health
      etcdctl get greeting > keys
      etcdctl member list > members
    `);
    expect(read('refusal')).toMatch(/refusing to start an empty cluster .* docs\/coming-from\/debian\.md/);
    expect(read('unconverted')).toBe('DAEMON_ARGS=--client-cert-auth\n');
    expect(read('keys')).toBe('greeting\nhello\n');
    expect(read('members')).toMatch(/^\w+, started, alpha, http:\/\/localhost:2380, .*\n$/);
  });

  it('a cluster moves with its users and leases, and goes back to its old data, including v2 keys', async () => {
    const read = await run(`
      everywhere() { for i in 1 2 3; do on host$i; "$@"; done; }
      configure() {
        printf '%s\\n' >> $ROOT/etc/default/etcd "ETCD_NAME='m$i'" ETCD_DATA_DIR=$ROOT/var/lib/etcd/m$i \\
          ETCD_{LISTEN,ADVERTISE}_CLIENT_URLS=http://127.0.0.$i:2379 \\
          ETCD_{LISTEN,INITIAL_ADVERTISE}_PEER_URLS=http://127.0.0.$i:2380 \\
          ETCD_INITIAL_CLUSTER=m1=http://127.0.0.1:2380,m2=http://127.0.0.2:2380,m3=http://127.0.0.3:2380 \\
          ETCD_INITIAL_CLUSTER_STATE=new ETCD_ENABLE_V2=true ETCD_LOGGER=capnslog ETCD_BCRYPT_COST=4
      }
      everywhere install_packages; everywhere configure; everywhere systemctl start --no-block etcd; await_etcd
      etcdctl_v2 set /old v2
      lease=$(etcdctl lease grant 900 | cut -d' ' -f2)
      etcdctl put app/lock held --lease $lease
      etcdctl role add app; etcdctl role grant-permission app readwrite app/ --prefix
      etcdctl user add app:secret; etcdctl user grant-role app app
      etcdctl user add root:secret; etcdctl auth enable
      export ETCDCTL_USER=root:secret
      etcdctl get '' --prefix -w json > before

      everywhere follow settings
      follow save; everywhere follow stop-etcd; everywhere follow start; follow health
      for i in 1 2 3; do etcdctl --endpoints 127.0.0.$i:2379 get '' --prefix -w json > after$i; done
      etcdctl lease timetolive $lease --keys > lease
      ETCDCTL_USER=app:secret etcdctl put app/new value
      ETCDCTL_USER=app:secret fails etcdctl put other value 2> denied
      etcdctl --endpoints 127.0.0.3:2379 get app/new > replicated

      everywhere follow stop-kontiki; everywhere follow start-etcd; await_etcd
      etcdctl get '' --prefix -w json > back
      etcdctl_v2 get /old > v2
      ls -A $ROOT/var/lib/kontiki > leftovers
    `);
    const keysIn = (name: string): unknown => JSON.parse(read(name)).kvs;
    expect(keysIn('before')).toHaveLength(1);
    for (const name of ['after1', 'after2', 'after3', 'back']) expect(keysIn(name), name).toEqual(keysIn('before'));
    expect(read('lease')).toMatch(/granted with TTL\(900s\), remaining\(\d+s\), attached keys\(\[app\/lock\]\)/);
    expect(read('denied')).toContain('permission denied');
    expect(read('replicated')).toBe('app/new\nvalue\n');
    expect(read('v2')).toBe('v2\n');
    // A second attempt needs an empty directory.
    expect(read('leftovers')).toBe('');
  });
});
