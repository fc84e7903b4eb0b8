import { expect, it } from 'vitest';
import { type FileEvidence, lossOf } from './file-loss.js';

const open = { device: 1n, inode: 7n, links: 1 };
const unlinked = { ...open, links: 0 };
const same = { ...open, hasStableInodes: true };
const other = { ...same, inode: 8n };

it.each<[string, Partial<FileEvidence>, string | undefined]>([
  ['in its place', {}, undefined],
  ['deleted', { open: unlinked, named: 'missing' }, 'deleted'],
  ['deleted and created again', { open: unlinked, named: other, isWritable: false }, 'replaced'],
  ['renamed, with a copy in its place', { named: other }, 'replaced'],
  ['renamed', { named: 'missing' }, undefined],
  ['renamed on a disk that counts no links', { hadLinks: false, open: unlinked, named: 'missing' }, undefined],
  ['reported without links by mistake', { open: unlinked }, undefined],
  ['renumbered by a network file system', { named: { ...other, hasStableInodes: false } }, undefined],
  ['copied up by an overlay', { named: other, isWritable: false }, undefined],
  ['seen through another device', { named: { ...other, device: 2n } }, undefined],
])('a file that is %s', (_, evidence, loss) => {
  expect(lossOf({ hadLinks: true, isWritable: true, open, named: same, ...evidence })).toBe(loss);
});
