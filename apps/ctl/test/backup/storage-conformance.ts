import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { listAll, readUpTo, type Storage } from '../../src/backup/storage/storage.js';

/** More than one page of a listing, and more than two parts of an upload. */
export interface Sizes {
  readonly manyFiles: number;
  readonly largeBytes: number;
}

/** The obligations of the port, as tests. @param create  returns an empty storage */
export function itIsAStorage(create: () => Promise<Storage>, { manyFiles, largeBytes }: Sizes): void {
  const read = (storage: Storage, name: string, start?: number): Promise<Buffer> =>
    readUpTo(storage.read(name, start), Number.POSITIVE_INFINITY);
  const large = randomBytes(largeBytes);
  const inPieces = (): readonly Uint8Array[] =>
    Array.from({ length: 7 }, (_, i) =>
      large.subarray(Math.floor((i * largeBytes) / 7), Math.floor(((i + 1) * largeBytes) / 7)),
    );

  it('gives back what was stored, from any offset', async () => {
    const storage = await create();
    await storage.create('empty', []);
    await storage.create('large', inPieces());
    expect(await read(storage, 'empty')).toHaveLength(0);
    expect((await read(storage, 'large')).equals(large)).toBe(true);
    expect(await read(storage, 'large', largeBytes - 5)).toEqual(large.subarray(-5));
    expect(await listAll(storage)).toEqual([
      { name: 'empty', bytes: 0 },
      { name: 'large', bytes: largeBytes },
    ]);
  });

  it('never replaces a file, and of two at once one wins', async () => {
    const storage = await create();
    const results = await Promise.allSettled(['a', 'b'].map((text) => storage.create('name', [Buffer.from(text)])));
    expect(results.filter(({ status }) => status === 'rejected')).toMatchObject([{ reason: { code: 'EXISTS' } }]);
    await expect(storage.create('name', inPieces())).rejects.toMatchObject({ code: 'EXISTS' });
    expect(String(await read(storage, 'name'))).toBe(results[0]!.status === 'fulfilled' ? 'a' : 'b');
  });

  it('has no file until it is whole, and none if its source fails', async () => {
    const storage = await create();
    const failure = new Error('the source fails');
    async function* failing(): AsyncGenerator<Uint8Array> {
      yield* inPieces();
      expect(await listAll(storage)).toEqual([]);
      throw failure;
    }
    await expect(storage.create('name', failing())).rejects.toBe(failure);
    expect(await listAll(storage)).toEqual([]);
  });

  it('removes a file, also twice, and says that it is missing', async () => {
    const storage = await create();
    await storage.create('name', [Buffer.from('a')]);
    await storage.remove('name');
    await storage.remove('name');
    await expect(read(storage, 'name')).rejects.toMatchObject({ code: 'MISSING', file: 'name' });
  });

  it('lists in pages and in order, by prefix and after a name', async () => {
    const storage = await create();
    const names = Array.from({ length: manyFiles }, (_, i) => `index-${String(i).padStart(5, '0')}`);
    const all = ['other', ...names, 'first'];
    for (let at = 0; at < all.length; at += 20)
      await Promise.all(all.slice(at, at + 20).map((name) => storage.create(name, [])));
    const pages: string[][] = [];
    for await (const page of storage.list({ prefix: 'index-' })) pages.push(page.map(({ name }) => name));
    expect(pages.length).toBeGreaterThan(1);
    expect(pages.flat()).toEqual(names);
    const last = await listAll(storage, { prefix: 'index-', after: names.at(-3)! });
    expect(last.map(({ name }) => name)).toEqual(names.slice(-2));
  });
}
