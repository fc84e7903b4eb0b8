import { findEtcd, findEtcdctl, repositoryRoot, type ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkBundles, MEMBER_SAMPLE } from '../../src/bundle.js';
import { Installation } from '../../src/installation.js';
import { startCluster, startInstalled } from '../../src/installed-server.js';
import { findProgram, findPython } from '../../src/programs.js';
import { etcdTools } from './etcd-tools.js';
import { monitoring } from './monitoring.js';
import { configurationFiles, serviceManager } from './operation.js';
import { ports } from './ports.js';
import { proxy } from './proxy.js';
import { pythonClients } from './python-clients.js';

/**
 * The server as users install and run it: from its packages, in an empty folder, started from its command line, and
 * used by external programs. Tests whose programs are not installed are skipped with a message.
 */
const curl = findProgram('curl', 'install it');
const nginx = findProgram('nginx');
const prometheus = findProgram('prometheus');
const python = findPython();
const etcdctl = findEtcdctl(findEtcd());
const etcdutl = findProgram('etcdutl', 'tools/setup/install-etcd.sh brings it');

let installed: Installation;
const kontikid = (): string => installed.kontikid;
beforeAll(() => {
  installed = Installation.make('kontiki');
}, 600_000);
afterAll(() => installed?.dispose());

describe('the installed server', () => {
  let server: ServerProcess;
  beforeAll(async () => {
    server = await startInstalled({ kontikid: kontikid() });
  }, 300_000);
  afterAll(() => server?.dispose());

  it.each(['health', 'readyz', 'livez', 'version', 'metrics'])('/%s answers', async (path) => {
    expect((await fetch(`${server.clientUrl}/${path}`)).status).toBe(200);
  });
  it('stops on SIGTERM', async () => {
    // Like etcd, it ends with the signal itself after a clean shutdown.
    expect(await server.stop()).toEqual({ code: null, signal: 'SIGTERM' });
  });
});

describe('in use', () => {
  let server: ServerProcess;
  beforeAll(async () => {
    server = await startInstalled({ kontikid: kontikid() });
  });
  afterAll(() => server?.dispose());

  describe.skipIf(prometheus === undefined)("by etcd's alert rules and dashboard", () =>
    monitoring(prometheus!, () => [server]),
  );
  describe.skipIf(etcdctl === undefined)("by etcd's tools", () => etcdTools(etcdctl!, etcdutl, () => server));
  describe.skipIf(python === undefined)('by Python', () => pythonClients(python!, () => server));
  describe.skipIf(nginx === undefined || etcdctl === undefined)('behind nginx', () =>
    proxy(nginx!, etcdctl!, () => server),
  );
});

describe.skipIf(prometheus === undefined)('three members', () => {
  let servers: readonly ServerProcess[] = [];
  beforeAll(async () => {
    servers = await startCluster(kontikid());
  });
  afterAll(() => Promise.all(servers.map((server) => server.dispose())));
  monitoring(prometheus!, () => servers, true);
});

describe.skipIf(curl === undefined)('each port answers curl', () => ports(curl!, kontikid));
describe.skipIf(python === undefined)('as a service', () => serviceManager(python!, kontikid));
describe('it starts from a configuration file', () => configurationFiles(kontikid));

it('it starts from a checkout without a package manager', async () => {
  const server = await startInstalled({ kontikid: `${repositoryRoot}bin/kontikid` });
  expect((await fetch(`${server.clientUrl}/metrics`)).status).toBe(200);
  await server.dispose();
});

it('a program with a member runs when esbuild has bundled it', async () => {
  expect(await checkBundles(installed.folder, MEMBER_SAMPLE, process.execPath)).toBe('');
});
