import { cpSync, mkdirSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Workbench } from './workbench.js';

const bench = new Workbench();
const start = process.cwd();
const ENDPOINTS = { cluster: 'https://127.0.0.4:1', drill: 'https://127.0.0.2:1' };
let issued = 0;

function variables(directory: string, endpoints: string): Record<string, string> {
  return {
    ETCDCTL_ENDPOINTS: endpoints,
    ETCDCTL_CACERT: bench.at(`${directory}/ca.crt`),
    ETCDCTL_CERT: bench.at(`${directory}/client.crt`),
    ETCDCTL_KEY: bench.at(`${directory}/client.key`),
  };
}

/** @returns the folder that has got a new certificate, or the error */
async function issue(cwd: string, flags: string, env: Record<string, string>): Promise<string> {
  process.chdir(bench.at(cwd));
  const name = `client${issued++}`;
  const { code, stderr } = await bench.ctl(`cert issue ${name} --offline${flags}`, { env });
  const changed = ['cluster', 'drill', 'copy'].filter((each) => `${name}/env` in bench.contents(each));
  expect(changed).toHaveLength(code === 0 ? 1 : 0);
  return changed[0] ?? stderr;
}

beforeAll(async () => {
  // With one CA, only the addresses tell the clusters apart.
  await bench.ctl('cluster init --dir @/cluster m1=127.0.0.4:1,balancer.test');
  await bench.ctl(
    'cluster init --dir @/drill t1=127.0.0.2:1 --ca-cert @/cluster/ca/1/ca.crt --ca-key @/cluster/ca/1/ca.key',
  );
  cpSync(bench.at('cluster'), bench.at('copy'), { recursive: true });
  mkdirSync(bench.at('elsewhere'));
  for (const name of ['cluster', 'drill'])
    cpSync(bench.at(`${name}/admin`), bench.at(`elsewhere/${name}-admin`), { recursive: true });
});

afterAll(() => {
  process.chdir(start);
  bench[Symbol.dispose]();
});

describe('the folder of a command', () => {
  const cases = ['.', 'elsewhere'].flatMap((cwd) =>
    ([undefined, 'cluster', 'drill'] as const).flatMap((dir) =>
      ([undefined, 'cluster', 'drill'] as const).flatMap((loaded) =>
        (loaded === undefined ? [false] : [false, true]).map((isCopiedOut) => ({ cwd, dir, loaded, isCopiedOut })),
      ),
    ),
  );

  it.each(cases)('is never of another cluster than the endpoints: %o', async ({ cwd, dir, loaded, isCopiedOut }) => {
    const env = loaded
      ? variables(isCopiedOut ? `elsewhere/${loaded}-admin` : `${loaded}/admin`, ENDPOINTS[loaded])
      : {};
    const named = dir ?? (cwd === '.' ? 'cluster' : undefined);
    const result = await issue(cwd, dir ? ` --dir @/${dir}` : '', env);
    if (named && loaded && named !== loaded) expect(result).toContain('name different clusters');
    else if (named === undefined && (isCopiedOut || !loaded)) expect(result).toContain('there is no cluster/');
    else expect(result).toBe(named ?? loaded);
  });

  it('is reached by each remedy of the refusal', async () => {
    const env = variables('drill/admin', ENDPOINTS.drill);
    const [, file, flag] = /run `\. (.*?)\/env`.*`(--dir .*?)`/.exec(await issue('.', '', env))!;
    expect(await issue('.', '', variables(file!, ENDPOINTS.cluster))).toBe('cluster');
    expect(await issue('.', ` ${flag}`, env)).toBe('drill');
  });

  it('is the copy whose env is loaded, unless --dir names another copy', async () => {
    const env = variables('copy/admin', ENDPOINTS.cluster);
    expect(await issue('.', '', env)).toBe('copy');
    expect(await issue('.', ' --dir cluster', env)).toBe('cluster');
  });

  it("accepts a load balancer's address, and the outdated endpoints of its own env", async () => {
    expect(await issue('.', '', variables('elsewhere/cluster-admin', 'balancer.test:1'))).toBe('cluster');
    expect(await issue('.', '', variables('cluster/admin', 'https://127.0.0.3:1'))).toBe('cluster');
  });

  it("may be the new folder of a drill while production's env is loaded", async () => {
    process.chdir(bench.path);
    const env = variables('cluster/admin', ENDPOINTS.cluster);
    expect((await bench.ctl('cluster restore --dir drill --give-up', { env })).stdout).toBe(
      'No restore is unfinished.\n',
    );
    const replacing = await bench.ctl('cluster restore --dir drill --at latest --replace-data', { env });
    expect(replacing.stderr).toContain('name different clusters');
  });
});
