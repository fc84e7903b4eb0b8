import { compare } from '@kontiki/std';
import { corrupt } from './errors.js';
import type { PageFile, Window } from './page-file.js';
import type { PageSet } from './page-set.js';
import type { ReadBuffers } from './read-buffers.js';
import type { TreePage } from './tree-page.js';

/** Maximum depth of a tree. A branch has at least two children, so no file is large enough for more levels. */
const MAX_DEPTH = 64;

/** A branch on the path to the current page. */
interface Frame {
  readonly children: readonly number[];
  /** keys[i] ≤ every key below children[i] < keys[i + 1]; undefined if there is no bound. */
  readonly keys: readonly (Uint8Array | undefined)[];
  /** Index of the next child. */
  next: number;
  windows: readonly Window[];
  /** The last child, if it did not fit into a window. */
  ownBytes?: Uint8Array | undefined;
  /** Pages of the last child. Its siblings mostly have as many. */
  span: number;
}

/**
 * Iterates over the leaves of a tree, in order of their keys. Keeps a branch and a window of pages in memory for each level.
 *
 * @param root  id of the root page, which need not be valid
 * @param seen  pages that were reached before. The pages of this tree are added; none may be in it
 * @param buffers  provides the memory for reads. That of a leaf is released when a later one is requested
 * @throws BboltError `BBOLT_CORRUPT`
 */
export async function* leaves(
  file: PageFile,
  root: number,
  seen: PageSet,
  buffers?: ReadBuffers,
): AsyncGenerator<TreePage, void, undefined> {
  const stack = [singleFrame(root, undefined, undefined)];
  /** For each depth, the span of the frame that has ended last. */
  const spans: number[] = [];
  for (let frame = stack.at(-1); frame !== undefined; frame = stack.at(-1)) {
    if (frame.ownBytes !== undefined) buffers?.release(frame.ownBytes);
    if (frame.next === frame.children.length) {
      for (const { bytes } of frame.windows) buffers?.release(bytes);
      stack.pop();
      spans[stack.length] = frame.span;
      continue;
    }
    const page = await visit(file, frame, seen, buffers);
    if (page.isLeaf) yield page;
    else if (stack.length === MAX_DEPTH) throw tooDeep(page);
    else stack.push(childrenOf(page, frame.keys[frame.next], spans[stack.length]));
  }
}

/**
 * Finds the only leaf that may contain `key`. Reads one page per level.
 * @throws BboltError `BBOLT_CORRUPT`
 */
export async function leafFor(file: PageFile, root: number, key: Uint8Array, seen: PageSet): Promise<TreePage> {
  let frame = singleFrame(root, undefined, undefined);
  for (let depth = 1; ; depth++) {
    const page = await visit(file, frame, seen);
    if (page.isLeaf) return page;
    if (depth === MAX_DEPTH) throw tooDeep(page);
    const { children, keys } = childrenOf(page, frame.keys[frame.next]);
    // The last child whose key is not above `key`, or the first one if all are.
    let [low, high] = [0, page.count];
    while (low + 1 < high) {
      const middle = (low + high) >>> 1;
      if (compare(keys[middle]!, key) <= 0) low = middle;
      else high = middle;
    }
    frame = singleFrame(children[low]!, keys[low], keys[low + 1]);
  }
}

function singleFrame(child: number, key: Uint8Array | undefined, bound: Uint8Array | undefined): Frame {
  return { children: [child], keys: [key, bound], next: 0, windows: [], span: 1 };
}

function childrenOf(branch: TreePage, bound: Uint8Array | undefined, span = 1): Frame {
  const indexes = Array.from({ length: branch.count }, (_, i) => i);
  const keys = [...indexes.map((i) => branch.key(i)), bound];
  return { children: indexes.map((i) => branch.child(i)), keys, next: 0, windows: [], span };
}

/** Reads the next child of the frame, and checks it, including the bounds of its keys. */
async function visit(file: PageFile, frame: Frame, seen: PageSet, buffers?: ReadBuffers): Promise<TreePage> {
  const index = frame.next++;
  const id = frame.children[index]!;
  if (!file.isPage(id)) throw corrupt(id, file.offset(id), 'a bucket or branch has a page there, where none can be');
  const contains = ({ first, end }: Window): boolean => id >= first && id < end;
  let window = frame.windows.find(contains);
  if (window === undefined) {
    for (const { bytes } of frame.windows) buffers?.release(bytes);
    frame.windows = await file.windows(frame.children, index, frame.span, buffers);
    // The first window begins with this page.
    window = frame.windows[0]!;
  }
  const { page, pages, ownBytes } = await file.treePage(id, window, buffers);
  frame.ownBytes = ownBytes;
  frame.span = pages;
  for (let i = 0; i < pages; i++) {
    if (!seen.add(id + i)) throw corrupt(id + i, file.offset(id + i), 'it is reached twice');
  }
  if (page.count === 0) return page;
  const [lowerBound, upperBound] = [frame.keys[index], frame.keys[index + 1]];
  if (lowerBound !== undefined && compare(page.key(0), lowerBound) < 0) {
    throw page.corrupt('its first key comes before the one its branch has for it');
  }
  if (upperBound !== undefined && compare(page.key(page.count - 1), upperBound) >= 0) {
    throw page.corrupt('its last key does not come before the next one in its branch');
  }
  return page;
}

function tooDeep(page: TreePage): Error {
  return page.corrupt(`its tree is more than ${MAX_DEPTH} levels deep`);
}
