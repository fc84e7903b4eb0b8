import { randomBytes } from 'node:crypto';
import { existsSync, fsync } from 'node:fs';
import { chown, mkdir, mkdtemp, open, readdir, realpath, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { type Owner, ownerFor } from './file-access.js';

/** Contents by file name. */
export type Files = Readonly<Record<string, string | Uint8Array>>;

/** Certificates are public. Folders and all other files are their owner's alone. */
function modeOf(path: string): number {
  return path.endsWith('.crt') ? 0o644 : 0o600;
}

/** Creates a folder with all its files or not at all. @throws Error if there is one with files */
export async function createFolder(path: string, files: Files, owner?: Owner): Promise<void> {
  await makeFolder(dirname(path), owner);
  const unfinished = await mkdtemp(unfinishedName(path));
  try {
    for (const [name, text] of Object.entries(files))
      await writeNew(join(unfinished, name), text, { mode: modeOf(name), ...owner });
    if (owner !== undefined) await chown(unfinished, owner.uid, owner.gid);
    await syncFolder(unfinished);
    await rename(unfinished, path);
  } catch (cause) {
    throw existsSync(path) ? new Error(`${path} exists: another command has created it meanwhile`, { cause }) : cause;
  } finally {
    await rm(unfinished, { recursive: true, force: true });
  }
  // Earlier attempts hold keys, and can no longer succeed.
  for (const name of await readdir(dirname(path))) {
    if (name.startsWith(basename(unfinishedName(path))))
      await rm(join(dirname(path), name), { recursive: true, force: true });
  }
  await syncFolder(dirname(path));
}

/** Creates an empty folder, unless there is one. */
export async function makeFolder(path: string, owner: Owner | undefined): Promise<void> {
  const created = await mkdir(path, { recursive: true, mode: 0o700 });
  if (created !== undefined && owner !== undefined) await chown(path, owner.uid, owner.gid);
}

/** Writes a file in one step, so that a member reads the old or the new one. Owner, mode and links to it are kept. */
export async function replaceFile(given: string, text: string | Uint8Array): Promise<void> {
  const path = await realpath(given).catch(() => given);
  const old = await stat(path).catch(() => undefined);
  const unfinished = unfinishedName(path) + randomBytes(4).toString('hex');
  try {
    await writeNew(unfinished, text, old ?? { mode: modeOf(path), ...(await ownerFor(dirname(path))) });
    await rename(unfinished, path);
  } finally {
    await rm(unfinished, { force: true });
  }
  await syncFolder(dirname(path));
}

export async function renameFile(from: string, to: string): Promise<void> {
  await rename(from, to);
  await syncFolder(dirname(to));
}

export async function removeFile(path: string): Promise<void> {
  await rm(path, { force: true });
  await syncFolder(dirname(path));
}

/** Whether a killed command has left this entry behind. */
export function isUnfinished(name: string): boolean {
  return /^\..*\.unfinished-\w+$/.test(name);
}

/** Removes what killed commands have left in a folder and its subfolders. No other command may be writing there. */
export async function removeUnfinished(folder: string, depth = 2): Promise<void> {
  // A member that runs here may own its data directory.
  for (const entry of await readdir(folder, { withFileTypes: true }).catch(() => [])) {
    const path = join(folder, entry.name);
    if (isUnfinished(entry.name)) await rm(path, { recursive: true, force: true });
    else if (depth > 0 && entry.isDirectory()) await removeUnfinished(path, depth - 1);
  }
}

/** The start of a name for a temporary version of `path`. */
export function unfinishedName(path: string): string {
  return join(dirname(path), `.${basename(path)}.unfinished-`);
}

async function writeNew(
  path: string,
  text: string | Uint8Array,
  { mode, uid, gid }: { readonly mode: number; readonly uid?: number; readonly gid?: number },
): Promise<void> {
  const file = await open(path, 'wx', mode & 0o777);
  try {
    if (uid !== undefined && gid !== undefined) {
      const own = await file.stat();
      if (own.uid !== uid || own.gid !== gid) await file.chown(uid, gid);
      // Whatever the umask is.
      await file.chmod(mode & 0o777);
    }
    await file.writeFile(text);
    // Not `sync` of the handle: under Yarn's Plug'n'Play, handles do not implement it.
    await promisify(fsync)(file.fd);
  } finally {
    await file.close();
  }
}

async function syncFolder(path: string): Promise<void> {
  // Windows cannot open a folder.
  if (process.platform === 'win32') return;
  const folder = await open(path, 'r');
  await promisify(fsync)(folder.fd).finally(() => folder.close());
}
