import { corrupt } from './errors.js';
import type { PageFile } from './page-file.js';
import { PageSet } from './page-set.js';
import { ReadBuffers } from './read-buffers.js';
import { leaves } from './tree.js';

/** The tree of a bucket without nested buckets, all pages of which were read and found valid. */
export interface CheckedTree {
  readonly root: number;
  readonly pages: PageSet;
  readonly leafCount: number;
}

/**
 * Reads all buckets and the freelist, and checks that every page belongs to exactly one tree, or to the freelist, or is free. Needs a few
 * bits of memory per page, and one number for each bucket that is not read yet.
 *
 * @param checked  is not read again, unless it shares a page with something else
 * @throws BboltError `BBOLT_CORRUPT`
 */
export async function checkFile(file: PageFile, checked?: CheckedTree): Promise<void> {
  const { root, freelist, pageCount } = file.meta;
  const used = new PageSet(pageCount);
  used.add(0);
  used.add(1);
  const free = freelist === undefined ? undefined : await readFreelist(file, freelist, used);
  const buffers = new ReadBuffers();
  const roots = [root];
  for (let next = roots.pop(); next !== undefined; next = roots.pop()) {
    if (next !== root && next === checked?.root && used.addAll(checked.pages)) continue;
    for await (const leaf of leaves(file, next, used, buffers)) {
      buffers.recycle();
      if (next !== root && !leaf.hasBuckets) continue;
      for (let i = 0; i < leaf.count; i++) {
        if (leaf.isBucket(i)) {
          const bucket = leaf.bucket(i);
          if (typeof bucket !== 'number') continue;
          if (!file.isPage(bucket)) throw leaf.corrupt(`the root page of bucket ${i} is ${bucket}, which is invalid`);
          roots.push(bucket);
        } else if (next === root) throw leaf.corrupt(`element ${i} is a record outside of every bucket`);
      }
    }
  }
  for (let id = 2; id < pageCount; id++) {
    if (free?.has(id) === true && used.has(id)) throw corrupt(id, file.offset(id), 'it is in use and free');
    if (free?.has(id) === false && !used.has(id)) throw corrupt(id, file.offset(id), 'it is neither in use nor free');
  }
}

async function readFreelist(file: PageFile, id: number, used: PageSet): Promise<PageSet> {
  const { pages, ids } = await file.freelist(id);
  for (let i = 0; i < pages; i++) used.add(id + i);
  const free = new PageSet(file.meta.pageCount);
  for await (const chunk of ids) {
    for (const each of chunk) {
      if (!file.isPage(each)) throw corrupt(id, file.offset(id), `it lists ${each}, which is no page`);
      if (!free.add(each)) throw corrupt(id, file.offset(id), `it lists page ${each} twice`);
    }
  }
  return free;
}
