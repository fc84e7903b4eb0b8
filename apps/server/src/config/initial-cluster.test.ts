import { checkBootstrap, parseInitialCluster } from '@kontiki/cluster';
import { describe, expect, it } from 'vitest';
import { parseCommandLine } from './parse.js';

const HOSTS: Readonly<Record<string, string>> = {
  localhost: '127.0.0.1',
  'k.example': '10.0.0.1',
  'six.example': '::1',
};

async function check(...argv: readonly string[]): Promise<string | undefined> {
  const outcome = parseCommandLine(argv, {}, () => '');
  if (outcome.kind !== 'run') throw new Error(JSON.stringify(outcome));
  return checkBootstrap(outcome.options, async (host) => {
    const address = HOSTS[host];
    if (address === undefined) throw new Error(`ENOTFOUND ${host}`);
    return { address };
  });
}

const ADVERTISE = '--initial-advertise-peer-urls=http://127.0.0.1:1';

describe('a member without data', () => {
  it('can bootstrap alone, with any name', async () => {
    expect(await check()).toBeUndefined();
    expect(await check('--name=a', ADVERTISE)).toBeUndefined();
    expect(await check('--name=a', ADVERTISE, '--initial-cluster=a=http://127.0.0.1:1')).toBeUndefined();
  });

  it('can have a host name in one option and its address in the other', async () => {
    expect(await check(ADVERTISE, '--initial-cluster=default=http://localhost:1')).toBeUndefined();
    expect(
      await check('--initial-advertise-peer-urls=http://[::1]:1', '--initial-cluster=default=http://six.example:1'),
    ).toBeUndefined();
    expect(await check(ADVERTISE, '--initial-cluster=default=http://nowhere:1')).toContain(
      'has default=http://nowhere:1',
    );
  });

  it.each([
    ['http://[::1]:1', 'http://[0:0:0:0:0:0:0:1]:1'],
    ['http://127.0.0.1:1', 'http://[::ffff:127.0.0.1]:1'],
    ['http://127.0.0.1:1', 'HTTP://127.0.0.1:01'],
    ['http://[2001:db8::1]:1', 'http://[2001:DB8:0::01]:1'],
    ['http://unknown.example:1', 'http://Unknown.Example.:1'],
    ['http://k.example:1', 'http://K.EXAMPLE:1'],
  ])('may have its address written in two ways: %s, %s', async (advertised, listed) => {
    const urls = [advertised, listed];
    for (const [a, b] of [urls, urls.toReversed()]) {
      expect(await check(`--initial-advertise-peer-urls=${a}`, `--initial-cluster=default=${b}`)).toBeUndefined();
    }
  });

  it('must not have an address with leading zeros, which the system parses as octal', async () => {
    expect(
      await check('--initial-advertise-peer-urls=http://10.0.0.1:1', '--initial-cluster=default=http://012.0.0.1:1'),
    ).toContain('has default=http://012.0.0.1:1 but missing from');
  });

  it('can list the initial members on separate lines with spaces', async () => {
    const lines = '\n default = http://127.0.0.1:1 \r\n b=http://b:1,\n c=http://c:1\n';
    expect(await check(ADVERTISE, `--initial-cluster=${lines}`)).toBeUndefined();
  });

  it('can be one of several members with different addresses', async () => {
    const three = '--initial-cluster=default=http://127.0.0.1:1,b=http://b:1,c=http://c:1,b=http://b:2';
    expect(await check(ADVERTISE, three)).toBeUndefined();
    expect(await check(ADVERTISE, three, '--initial-cluster-state=existing')).toBeUndefined();
  });

  it('joins with the URLs of the initial cluster, regardless of the advertised ones', async () => {
    const two = '--initial-cluster=default=http://k.example:7,b=http://b:1';
    expect(await check(ADVERTISE, two)).toContain('has default=http://k.example:7 but missing from');
    expect(await check(ADVERTISE, two, '--initial-cluster-state=existing')).toBeUndefined();
  });

  it.each([
    [
      ['--initial-cluster=b=http://localhost:1'],
      'couldn\'t find local name "default" in the initial cluster configuration: it has "b". --name must be one of these',
    ],
    [
      [ADVERTISE, '--initial-cluster=default=http://127.0.0.1:1,default=http://127.0.0.1:2'],
      '--initial-cluster has default=http://127.0.0.1:2 but missing from --initial-advertise-peer-urls=http://127.0.0.1:1 (resolved urls: "http://127.0.0.1:1" != "http://127.0.0.1:1,http://127.0.0.1:2")',
    ],
    [
      [`${ADVERTISE},http://127.0.0.1:2`, '--initial-cluster=default=http://127.0.0.1:1'],
      '--initial-advertise-peer-urls has http://127.0.0.1:2 but missing from --initial-cluster=default=http://127.0.0.1:1',
    ],
    [['--initial-cluster=default'], 'error setting up initial cluster: expected name=url instead of default'],
    [
      ['--initial-cluster=default=ftp://a:1'],
      'error setting up initial cluster: URL scheme must be http, https, unix, or unixs: ftp://a:1',
    ],
    [
      [ADVERTISE, '--initial-cluster=default=http://127.0.0.1:1,b=http://127.0.0.1:1'],
      'initial cluster b=http://127.0.0.1:1,default=http://127.0.0.1:1 has duplicate url',
    ],
    [
      [ADVERTISE, '--initial-cluster=default=http://127.0.0.1:1,default=http://127.0.0.1:1'],
      'initial cluster default=http://127.0.0.1:1,default=http://127.0.0.1:1 has duplicate url',
    ],
    [
      [ADVERTISE, '--initial-cluster=default=http://127.0.0.1:1,b=http://a'],
      'error setting up initial cluster: URL address does not have the form "host:port": http://a',
    ],
    [
      [ADVERTISE, '--initial-cluster=default=http://127.0.0.1:1&b=http://a:1'],
      'error setting up initial cluster: URL address does not have the form "host:port": http://127.0.0.1:1&b=http://a:1',
    ],
    [
      [ADVERTISE, '--initial-cluster=default=http://127.0.0.1:1,b=http://a:1/x'],
      'error setting up initial cluster: URL must not contain a path: http://a:1/x',
    ],
    [
      [ADVERTISE, '--initial-cluster=default=http://127.0.0.1:1,b=http://:1'],
      'error setting up initial cluster: unexpected empty host (http://:1)',
    ],
    [
      ['--initial-cluster-state=existing', '--initial-cluster=b=http://a:1,c=http://c:1'],
      'couldn\'t find local name "default" in the initial cluster configuration: it has "b", "c". --name must be one of these',
    ],
    [
      ['--initial-cluster-state=existing'],
      'cannot fetch cluster info from peer urls: --initial-cluster names no member to join besides this one',
    ],
    [
      ['--initial-cluster-state=existing', '--initial-cluster=default=http://localhost:2380,b=http://localhost:2380'],
      'initial cluster b=http://localhost:2380,default=http://localhost:2380 has duplicate url',
    ],
  ])('is refused with one line: %j', async (argv, expected) => {
    expect(await check(...argv)).toBe(expected);
  });
});

it('keeps several URLs under one name', () => {
  const cluster = parseInitialCluster('a=http://a:2,b=http://b:1,a=http://a:1,');
  expect('value' in cluster && [...cluster.value].map(([name, urls]) => [name, urls.map((url) => url.text)])).toEqual([
    ['a', ['http://a:1', 'http://a:2']],
    ['b', ['http://b:1']],
  ]);
});
