/*
 * Keeps the file that `snapshot save` would replace, if it may have a higher revision. That happens when a cluster has
 * lost its data and starts empty, and the file may then be the only copy.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { OfflineError, SnapshotReader } from '@kontiki/datadir/offline';
import type { File } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { AGE_MAGIC } from '../backup/locations/snapshot-object.js';
import { renameFile, replaceFile } from '../files/durable-files.js';

/** The start of an encrypted file is random, so it identifies the file. */
const HEAD_BYTES = 4096;

/**
 * Renames the file at `path`, unless it is known to have no higher revision than the new snapshot.
 *
 * @param revision  of the new snapshot; undefined if it is unknown
 * @returns a sentence if the file was renamed
 */
export async function keepLaterSnapshot(path: string, revision: number | undefined): Promise<string | undefined> {
  if ((await stat(path).catch(() => undefined))?.isFile() !== true) return undefined;
  const earlier = await revisionOf(path);
  if (earlier !== undefined && earlier <= (revision ?? 0)) return undefined;
  const name = `${path}.revision-${earlier ?? 'unknown'}`;
  let kept = name;
  for (let number = 2; existsSync(kept); number++) kept = `${name}.${number}`;
  await renameFile(path, kept);
  return earlier === undefined || revision === undefined
    ? `the revisions of ${path} and the new snapshot cannot be compared, so that file is kept as ${kept}`
    : `${path} had revision ${earlier}, and the member has only ${revision}, so that file is kept as ${kept}. Check whether the cluster has lost its data`;
}

/** Writes the revision of an encrypted snapshot beside it, because the next run has no key to read it. */
export async function recordRevision(path: string, revision: number): Promise<void> {
  const head = hashOf(await withFile(path, readHead));
  await replaceFile(recordPathOf(path), `${JSON.stringify({ revision, head })}\n`);
}

/** @returns 0 if the file is no database; undefined if its revision cannot be read */
function revisionOf(path: string): Promise<number | undefined> {
  return withFile(path, async (file) => {
    const head = await readHead(file);
    if (head.toString('latin1').startsWith(AGE_MAGIC)) {
      const record = JSON.parse(await readFile(recordPathOf(path), 'utf8')) as { revision: number; head: string };
      return record.head === hashOf(head) ? record.revision : undefined;
    }
    return (await isDatabase(file)) ? (await SnapshotReader.open(file)).revision : 0;
    // The caller keeps a file that is damaged or unreadable.
  }).catch(() => undefined);
}

function isDatabase(file: File): Promise<boolean> {
  return SnapshotReader.table(file, 'meta').then(
    () => true,
    (error: unknown) => {
      if (error instanceof OfflineError) return false;
      throw error;
    },
  );
}

function recordPathOf(path: string): string {
  return join(dirname(path), `.${basename(path)}.revision`);
}

async function withFile<T>(path: string, read: (file: File) => Promise<T>): Promise<T> {
  const file = await nodeFileSystem.open(path, 'read');
  return read(file).finally(() => file.close());
}

async function readHead(file: File): Promise<Buffer> {
  const head = Buffer.alloc(HEAD_BYTES);
  return head.subarray(0, await file.read(head, 0));
}

function hashOf(head: Buffer): string {
  return createHash('sha256').update(head).digest('hex');
}
