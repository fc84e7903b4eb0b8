import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { hashKv, snapshotStatus } from './index.js';
import { makeRandomStore, steps, writeSnapshot } from './testing/random-store.js';

const folder = mkdtempSync(join(tmpdir(), 'kontiki-offline-'));
afterAll(() => rmSync(folder, { recursive: true }));
const file = join(folder, 'snapshot.db');

describe('a snapshot file', () => {
  it('has the revision, the number of keys and the hashes of its store', async () => {
    await fc.assert(
      fc.property(steps, fc.nat(), async (history, back) => {
        const { backend, model } = await makeRandomStore(history);
        await writeSnapshot(file, backend);
        await backend.close();
        const { revision, compactedRevision } = model;
        const status = await snapshotStatus(file);
        // What is compacted and deleted leaves nothing that says so.
        if (compactedRevision < revision && revision > 1) expect(status.revision).toBe(revision);
        expect(status.totalKeys).toBe(model.state(revision).size);
        expect(await hashKv({ path: file })).toEqual(model.hash());
        const older = revision - (back % (revision - Math.max(0, compactedRevision - 1) || 1));
        expect(await hashKv({ path: file, revision: older })).toEqual(model.hash(older));
      }),
      { numRuns: 25 },
    );
  });

  it('is refused with the reason if it is corrupt', async () => {
    const { backend } = await makeRandomStore([{ kind: 'put', key: 'a', bytes: 20_000 }]);
    await writeSnapshot(file, backend);
    const whole = readFileSync(file);
    const damaged = async (change: (bytes: Buffer) => Buffer): Promise<unknown> => {
      writeFileSync(file, change(Buffer.from(whole)));
      return snapshotStatus(file);
    };
    const flip = (at: number) => (bytes: Buffer) => {
      bytes[at]! ^= 1;
      return bytes;
    };
    const corrupt = (message: string): object =>
      expect.objectContaining({ code: 'OFFLINE_CORRUPT', message: expect.stringContaining(message) });
    await expect(damaged(flip(whole.length - 1))).rejects.toEqual(corrupt('expected sha256 ['));
    const inValue = whole.indexOf(Buffer.alloc(100, 20_000 & 0xff)) + 50;
    await expect(damaged(flip(inValue))).rejects.toEqual(corrupt('expected sha256 ['));
    await expect(damaged((bytes) => bytes.subarray(0, 4 * 4096))).rejects.toEqual(corrupt('the file has 16384 bytes'));
    await expect(damaged(() => Buffer.alloc(9000, 1))).rejects.toEqual(corrupt('not a bbolt database'));
    for (const lost of [1, 31])
      await expect(damaged((bytes) => bytes.subarray(0, -lost))).rejects.toEqual(corrupt('the snapshot is incomplete'));
    await expect(damaged((bytes) => Buffer.concat([bytes, Buffer.from('\n')]))).rejects.toEqual(corrupt('incomplete'));
    await expect(damaged((bytes) => bytes.subarray(0, -32))).resolves.toMatchObject({ totalKeys: 1 });
    await expect(damaged((bytes) => gzipSync(bytes))).rejects.toEqual(corrupt('a gzip file, not a snapshot: unpack'));
    const zip = (bytes: Buffer) => Buffer.concat([Buffer.from('PK\x03\x04'), bytes]);
    await expect(damaged(zip)).rejects.toEqual(corrupt('a zip archive, not a snapshot: unpack'));
    const tar = (bytes: Buffer) =>
      Buffer.concat([Buffer.from(`${'s.db'.padEnd(257, '\0')}ustar`.padEnd(512, '\0')), bytes]);
    await expect(damaged(tar)).rejects.toEqual(corrupt('a tar archive, not a snapshot: unpack'));
    const missing = join(folder, 'missing');
    const message = `stat ${missing}: no such file or directory`;
    await expect(snapshotStatus(missing)).rejects.toMatchObject({ code: 'OFFLINE_NOT_FOUND', message });
    await expect(hashKv({ path: missing })).rejects.toMatchObject({ code: 'OFFLINE_NOT_FOUND', message });
  });

  it('is hashed only if its checksum is right or absent', async () => {
    const { backend, model } = await makeRandomStore([{ kind: 'put', key: 'a', bytes: 20_000 }]);
    await writeSnapshot(file, backend);
    const bytes = readFileSync(file);
    writeFileSync(file, bytes.subarray(0, -32));
    expect(await hashKv({ path: file })).toEqual(model.hash());
    bytes[bytes.indexOf(Buffer.alloc(100, 20_000 & 0xff)) + 50]! ^= 1;
    writeFileSync(file, bytes);
    await expect(hashKv({ path: file })).rejects.toThrow('expected sha256');
  });
});
