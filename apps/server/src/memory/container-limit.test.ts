import { expect, it } from 'vitest';
import { containerLimitBytes, kernelMemoryMeter } from './container-limit.js';

const V2 = '30 25 0:26 / /sys/fs/cgroup rw shared:4 - cgroup2 cgroup2 rw,nsdelegate';
const v1 = (root: string): string =>
  `35 26 0:30 ${root} /sys/fs/cgroup/cpu rw - cgroup cgroup rw,cpu\n` +
  `36 26 0:31 ${root} /sys/fs/cgroup/memory rw - cgroup cgroup rw,memory`;
const UNLIMITED_V1 = '9223372036854771712\n';

function limitOf(mountinfo: string, cgroup: string, files: Record<string, string>): number {
  const proc: Record<string, string> = { '/proc/self/mountinfo': `${mountinfo}\n`, '/proc/self/cgroup': `${cgroup}\n` };
  return containerLimitBytes((path) => proc[path] ?? files[path.replace('/sys/fs/cgroup/', '')]);
}

it('cgroup v2: the lowest memory.max of the group and those above it, and not memory.high', () => {
  const files = { 'pods/a/app/memory.max': 'max\n', 'pods/a/app/memory.high': '100\n', 'pods/b/memory.max': '200\n' };
  expect(limitOf(V2, '0::/pods/a/app', files)).toBe(Number.POSITIVE_INFINITY);
  expect(limitOf(V2, '0::/pods/a/app', { ...files, 'pods/a/memory.max': '700\n', 'pods/memory.max': '900\n' })).toBe(
    700,
  );
  expect(limitOf(V2, '0::/', { 'memory.max': '500\n' })).toBe(500);
});

it('cgroup v1: the hard limit, and not a reservation', () => {
  const files = { 'memory/a/memory.limit_in_bytes': '800\n', 'memory/a/memory.soft_limit_in_bytes': '100\n' };
  expect(limitOf(v1('/'), '5:cpu:/other\n4:memory:/a\n0::/', files)).toBe(800);
  expect(limitOf(v1('/'), '4:memory:/a/b', { ...files, 'memory/a/b/memory.limit_in_bytes': UNLIMITED_V1 })).toBe(800);
});

it('cgroup v1 in a container that sees only its own group: also the limit of the pod', () => {
  const files = {
    'memory/memory.limit_in_bytes': UNLIMITED_V1,
    'memory/memory.stat': 'cache 5\nhierarchical_memory_limit 600\nhierarchical_memsw_limit 300\n',
  };
  expect(limitOf(v1('/pods/a\\134x2db'), '4:memory:/pods/a\\x2db', files)).toBe(600);
  expect(limitOf(v1('/pods/other'), '4:memory:/pods/a', files)).toBe(Number.POSITIVE_INFINITY);
});

it('there is no limit on a system without these files', () => {
  expect(containerLimitBytes(() => undefined)).toBe(Number.POSITIVE_INFINITY);
});

it('counts the socket buffers and unreclaimable kernel memory of the limited group, but no page cache', () => {
  const files: Record<string, string> = {
    '/proc/self/mountinfo': V2,
    '/proc/self/cgroup': '0::/pod/app\n',
    '/sys/fs/cgroup/pod/memory.stat':
      'anon 9000\nfile 9000\nsock 300\npagetables 20\nslab_unreclaimable 1\nslab 9000\n',
  };
  expect(kernelMemoryMeter((path) => files[path])()).toBe(0);
  files['/sys/fs/cgroup/pod/memory.max'] = '100000\n';
  expect(kernelMemoryMeter((path) => files[path])()).toBe(321);
});
