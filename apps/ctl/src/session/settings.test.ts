import dns from 'node:dns/promises';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { inheritedFlags } from '../command-line/command.js';
import { findCommand } from '../command-line/find.js';
import { Flags } from '../command-line/flag.js';
import { commandTree } from '../commands/all-commands.js';
import { endpointsOf } from './discovery.js';
import { readTls, tlsFlagsOf } from './settings.js';

it('a discovered server needs a certificate for the domain, with --insecure-discovery=false', () => {
  const flags = new Flags(inheritedFlags(findCommand(commandTree('ctl'), ['get']).resolved));
  flags.set(flags.find('discovery-srv')!, 'cluster.test');
  flags.set(flags.find('insecure-discovery')!, 'false');
  expect(readTls(tlsFlagsOf(flags))?.()).toEqual({ servername: 'cluster.test' });
});

describe('SRV records', () => {
  const [SECURE, PLAIN] = ['https://a.cluster.test:2379', 'http://b.cluster.test:2379'];
  afterEach(() => void vi.restoreAllMocks());

  function discover(records: readonly string[], ...words: readonly string[]): Promise<readonly string[]> {
    vi.spyOn(dns, 'resolveSrv').mockImplementation(async (service) =>
      records
        .map((record) => new URL(record))
        .filter(({ protocol }) => (protocol === 'https:') === service.includes('-ssl'))
        .map(({ hostname, port }) => ({ name: hostname, port: Number(port), priority: 0, weight: 0 })),
    );
    const flags = new Flags(inheritedFlags(findCommand(commandTree('ctl'), ['get']).resolved));
    for (const [name, value] of ['discovery-srv=cluster.test', ...words].map((word) => word.split('=')))
      flags.set(flags.find(name!)!, value!);
    return endpointsOf(flags, { write: () => {} } as never);
  }

  it('lead to a plain cluster without TLS options and credentials', async () => {
    expect(await discover([PLAIN])).toEqual([PLAIN]);
  });

  it.each([
    'cacert=ca.crt',
    'cert=client.crt',
    'insecure-transport=false',
    'insecure-skip-tls-verify=true',
    'user=root:secret',
    'auth-jwt-token=secret',
  ])('do not lead to plain text with --%s, unless that is asked for', async (flag) => {
    expect(await discover([SECURE, PLAIN], flag)).toEqual([SECURE]);
    await expect(discover([PLAIN], flag)).rejects.toThrow('add --insecure-discovery');
    expect(await discover([PLAIN], flag, 'insecure-discovery=true')).toEqual([PLAIN]);
  });

  it('lead out of the domain only with a named CA, since anyone has a public certificate for some host', async () => {
    const foreign = 'https://a.othercluster.test:2379';
    expect(await discover([SECURE, foreign], 'user=root:secret')).toEqual([SECURE]);
    await expect(discover([foreign], 'user=root:secret')).rejects.toThrow('--cacert');
    for (const remedy of ['cacert=ca.crt', 'insecure-discovery=true'])
      expect(await discover([foreign], 'user=root:secret', remedy)).toEqual([foreign]);
  });
});
