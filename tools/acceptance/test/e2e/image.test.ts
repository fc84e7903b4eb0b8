/** The container image, from the commands of the Dockerfile. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, repositoryRoot } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { UnpackedImage } from '../../src/unpacked-image.js';

const isSupported = UnpackedImage.isSupported();
if (!isSupported) console.warn('skipped: running the image without a container engine needs Linux and root');

describe.skipIf(!isSupported)('the image', () => {
  let image: UnpackedImage;
  let env: Readonly<Record<string, string>>;

  beforeAll(async () => {
    // The image's user must be able to read its files, whatever the umask of the checkout and the build was.
    const umask = process.umask(0o077);
    try {
      image = new UnpackedImage();
    } finally {
      process.umask(umask);
    }
    const [client, peer, metrics] = await freePorts(3);
    env = {
      ETCD_LISTEN_CLIENT_URLS: `http://127.0.0.1:${client}`,
      ETCD_ADVERTISE_CLIENT_URLS: `http://127.0.0.1:${client}`,
      ETCD_LISTEN_METRICS_URLS: `http://127.0.0.1:${metrics}`,
      ETCD_LISTEN_PEER_URLS: `http://127.0.0.1:${peer}`,
      ETCD_INITIAL_ADVERTISE_PEER_URLS: `http://127.0.0.1:${peer}`,
      ETCD_INITIAL_CLUSTER: `default=http://127.0.0.1:${peer}`,
      ETCDCTL_ENDPOINTS: `127.0.0.1:${client}`,
    };
  });
  afterAll(() => image?.dispose());

  it('runs a member that is healthy, keeps its data, and stops on SIGTERM', async () => {
    const isHealthy = (): boolean => image.run(image.healthCheck, env).status === 0;
    for (const command of [
      ['etcdctl', 'put', 'greeting', 'hello'],
      ['etcdctl', 'get', 'greeting'],
    ]) {
      expect(isHealthy()).toBe(false);
      const container = image.start(image.command, env);
      const exited = new Promise((resolve) => container.once('exit', resolve));
      await expect.poll(isHealthy, { timeout: 30_000 }).toBe(true);
      expect(image.run(command, env)).toEqual({
        status: 0,
        output: command[1] === 'put' ? 'OK\n' : 'greeting\nhello\n',
      });
      UnpackedImage.signal(container, 'SIGTERM');
      expect(await exited).toBe(0);
    }
  });

  it.skipIf(!existsSync('/etc/debian_version'))('has the licences of its programs and libraries', () => {
    const files = ['nodejs', 'libatomic1', 'libc6', 'libstdc++6', 'util-linux'].map((name) => `doc/${name}/copyright`);
    const script = [...files, 'common-licenses/GPL'].map((file) => `fs.readFileSync('/usr/share/${file}');`).join('');
    expect(image.run(['node', '--eval', script])).toEqual({ status: 0, output: '' });
  });

  it('has all that the packages import which the programs load only for some commands', () => {
    for (const program of ['server', 'ctl']) {
      const { dependencies } = JSON.parse(readFileSync(join(repositoryRoot, 'apps', program, 'package.json'), 'utf8'));
      const names = Object.keys(dependencies).filter((name) => !name.startsWith('@kontiki/'));
      // The library for certificates needs this one first.
      const imports = ['reflect-metadata', ...names].map((name) => `await import('${name}');`).join('');
      const node = ['node', '--input-type=module', '--eval', imports];
      expect(image.run(['env', '-C', `/usr/local/lib/kontiki/${program}`, ...node])).toEqual({ status: 0, output: '' });
    }
    expect(image.run(['kontikictl', 'cluster', 'init', 'm1=localhost'])).toMatchObject({ status: 0 });
  });

  it.each(['etcd', 'etcdutl', 'kontikictl'])('has the command %s', (name) => {
    expect(image.run([name, name === 'etcd' ? '--version' : 'version'])).toMatchObject({
      status: 0,
      output: expect.stringMatching(/version: 3\.7/i),
    });
  });
});
