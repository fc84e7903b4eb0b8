import dns from 'node:dns/promises';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { lookUpSrv, searchOrder } from './srv-lookup.js';

const POD = 'search ns.svc.cluster.local svc.cluster.local\nnameserver 127.0.0.1\noptions timeout:1 ndots:5\n';

it.each([
  ['_s._tcp.etcd', POD, ['_s._tcp.etcd.ns.svc.cluster.local', '_s._tcp.etcd.svc.cluster.local', '_s._tcp.etcd']],
  ['_s._tcp.etcd.', POD, ['_s._tcp.etcd']],
  ['_s._tcp.etcd', 'search a. . # b\noptions ndots:2', ['_s._tcp.etcd', '_s._tcp.etcd.a']],
  ['_s._tcp.etcd', 'search a\r\noptions ndots:3\r\n', ['_s._tcp.etcd.a', '_s._tcp.etcd']],
  ['_s._tcp.etcd', 'search a b\ndomain c\n; search d', ['_s._tcp.etcd', '_s._tcp.etcd.c']],
  ['_s._tcp.etcd', '', ['_s._tcp.etcd', '_s._tcp.etcd.site.test']],
])('%s with %j is queried as %j', (name, configuration, names) => {
  expect(searchOrder(name, configuration, 'host.site.test')).toEqual(names);
});

it('takes the records of the first domain that has any, and else fails as the name itself does', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'kontiki-resolv-'));
  const configurationPath = join(directory, 'resolv.conf');
  writeFileSync(configurationPath, POD);
  const records = [{ name: 'm1.test', port: 2380, priority: 0, weight: 0 }];
  const query = vi.spyOn(dns, 'resolveSrv').mockImplementation(async (name) => {
    if (name !== '_s._tcp.etcd.svc.cluster.local') throw new Error(`no ${name}`);
    return records;
  });
  onTestFinished(() => {
    query.mockRestore();
    rmSync(directory, { recursive: true });
  });
  expect(await lookUpSrv('_s._tcp.etcd', { configurationPath })).toEqual(records);
  expect(query).toHaveBeenCalledTimes(2);
  await expect(lookUpSrv('_s._tcp.a.b.c.d', { configurationPath })).rejects.toThrow(/^no _s\._tcp\.a\.b\.c\.d$/);
});

it.each(['', '.'])('leaves out a record with the target %j, and fails if there is no other', async (name) => {
  const [none, member] = [name, 'm1.test'].map((name) => ({ name, port: 2379, priority: 0, weight: 0 }));
  const query = vi.spyOn(dns, 'resolveSrv').mockResolvedValueOnce([none!, member!]).mockResolvedValue([none!]);
  onTestFinished(() => query.mockRestore());
  expect(await lookUpSrv('_s._tcp.etcd.')).toEqual([member]);
  await expect(lookUpSrv('_s._tcp.etcd.')).rejects.toThrow('does not offer that service');
});
