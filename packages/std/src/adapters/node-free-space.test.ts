import { expect, it } from 'vitest';
import { mayUseReserve, usableBytes } from './node-free-space.js';

const MIB = 2 ** 20;
const ext4 = { frsize: 4096, blocks: 2_000_000, bfree: 88_320, bavail: 0 };
const virtiofs = { bsize: MIB, frsize: 4096, blocks: 2_000_000, bfree: 2560, bavail: 2560 };

it('the reserve counts for a process that may use it, without what ext4 keeps for itself', () => {
  expect(usableBytes(ext4, true)).toBe(329 * MIB);
  expect(usableBytes(ext4, false)).toBe(0);
  expect(usableBytes({ ...ext4, bfree: 4000 }, true)).toBe(0);
  expect(usableBytes({ ...ext4, bfree: 256, bavail: 256 }, true)).toBe(MIB);
});

it('blocks have the size of a fragment; without a size, no limit is known', () => {
  expect(usableBytes(virtiofs, false)).toBe(10 * MIB);
  expect(usableBytes({ ...virtiofs, frsize: 0 }, false)).toBe(Number.POSITIVE_INFINITY);
  expect(usableBytes({ ...ext4, blocks: 0 }, false)).toBe(Number.POSITIVE_INFINITY);
});

const HOST = '         0          0 4294967295\n';
const ROOTLESS = '0 1000 1\n1 100000 65536\n';
const ALL = '000001ffffffffff';
const NONE = '0000000000000000';
/** 259:300 */
const DEVICE = 0x11032cn;

it.each([
  ['root', 0, ALL, HOST, '', true],
  ['root in a container', 0, '00000000a80425fb', HOST, '', true],
  ['root in a container, with a reserve for another user', 0, '00000000a80425fb', HOST, ',resuid=7', false],
  ['root of a user namespace', 0, ALL, ROOTLESS, '', false],
  ['root of a user namespace whose owner has the reserve', 0, ALL, ROOTLESS, ',resuid=1000', true],
  ['a user', 999, NONE, HOST, '', false],
  ['a user, on a kernel without user namespaces', 999, NONE, '', '', false],
  ['a user who has the reserve', 999, NONE, HOST, ',resuid=999', true],
  ['a user whose group has it', 999, NONE, HOST, ',resgid=44', true],
  ['a user with CAP_SYS_RESOURCE', 999, '0000000001000000', HOST, '', true],
])('the reserve and %s', (_, uid, capabilities, uidMap, options, expected) => {
  const status = `Name:\tnode\nUid:\t5\t5\t5\t${uid}\nGid:\t0\t0\t0\t0\nGroups:\t27 44 \nCapEff:\t${capabilities}\n`;
  const mountinfo = `20 1 8:1 / / rw - ext4 /dev/sda1 rw,resuid=999\n21 20 259:300 / /data rw - ext4 /dev/x rw${options}\n`;
  expect(mayUseReserve({ status, uidMap, mountinfo }, DEVICE)).toBe(expected);
});

it('without /proc the reserve counts', () => {
  expect(mayUseReserve({ status: '', uidMap: '', mountinfo: '' }, DEVICE)).toBe(true);
});
