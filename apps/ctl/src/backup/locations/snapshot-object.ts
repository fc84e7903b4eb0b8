/*
 * `snapshot save`, `status` and `restore` of a file that is in object storage, encrypted or compressed.
 */
import { basename, dirname } from 'node:path';
import { nodeFileSystem } from '@kontiki/std/node';
import type { Invocation } from '../../command-line/command.js';
import type { Flags } from '../../command-line/flag.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { openProgress } from '../../process/progress.js';
import { BackupError } from '../errors.js';
import { decompressIfNeeded, isCompressed } from '../storage/compression.js';
import { Scratch } from '../storage/scratch.js';
import { listAll, readUpTo, type Storage } from '../storage/storage.js';
import { besideDataDirectory, isUrl, openDecryptor, openEncryptor, openStorage, scratchOf } from './open.js';

export const AGE_MAGIC = 'age-encryption.org/';

type Chunks = AsyncIterable<Uint8Array>;

/** Where `snapshot save` writes, as far as the flags of this program say. */
export interface SnapshotTarget {
  encode(chunks: Chunks): Chunks;
  readonly isEncrypted: boolean;
  /** Undefined for a file on this machine. */
  readonly upload: ((chunks: Chunks) => Promise<void>) | undefined;
}

/** Checks keys, credentials and the name before anything is fetched. @throws Exit */
export function openSnapshotTarget(flags: Flags, path: string): Promise<SnapshotTarget> {
  return explained(ExitCode.Interrupted, async () => {
    const encryptor = await openEncryptor(flags);
    const encode = (chunks: Chunks): Chunks => encryptor?.encrypt(chunks) ?? chunks;
    const { storage, name } = await openObject(flags, path);
    const target = { encode, isEncrypted: encryptor !== undefined };
    if (!isUrl(path)) return { ...target, upload: undefined };
    if ((await sizeOf(storage, name)) !== undefined)
      throw new BackupError('EXISTS', `${path} exists: choose another name`);
    return { ...target, upload: (chunks) => explained(ExitCode.Interrupted, () => storage.create(name, chunks)) };
  });
}

/** @returns a plain copy on this machine; undefined if the file can be read as it is. @throws Exit */
export function fetchSnapshot(
  { flags, host }: Invocation,
  path: string,
  directories?: readonly string[],
): Promise<Scratch | undefined> {
  return explained(ExitCode.Error, async () => {
    const decryptor = await openDecryptor(flags);
    const { storage, name } = await openObject(flags, path);
    const totalBytes = isUrl(path) ? await sizeOf(storage, name) : await localSizeOf(path);
    if (totalBytes === undefined && isUrl(path)) throw new BackupError('MISSING', `${path} does not exist`);
    if (totalBytes === undefined) return undefined;
    const front = await readUpTo(storage.read(name), AGE_MAGIC.length);
    const isEncrypted = front.toString() === AGE_MAGIC;
    if (!isEncrypted && !isCompressed(front) && !isUrl(path)) return undefined;
    if (isEncrypted && decryptor === undefined) {
      throw new BackupError('KEY', `${path} is encrypted: name its secret key with --identity-file`);
    }
    const bar = await openProgress(host, 'read');
    const stored = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
      let doneBytes = 0;
      for await (const chunk of storage.read(name)) {
        doneBytes += chunk.length;
        bar.update(doneBytes, totalBytes);
        yield chunk;
      }
    };
    try {
      const scratch = await Scratch.create(scratchOf(flags, directories ?? besideDataDirectory(flags)));
      await scratch.append(decompressIfNeeded(path, isEncrypted ? decryptor!.decrypt(path, stored()) : stored()));
      return scratch;
    } finally {
      bar.close();
    }
  });
}

async function openObject(flags: Flags, path: string): Promise<{ readonly storage: Storage; readonly name: string }> {
  if (isUrl(path) && !/^[^/]+\/\/[^/]+\/.*[^/]$/.test(path)) throw badArguments(`${path} is not s3://bucket/name`);
  return { storage: await openStorage(flags, dirname(path)), name: basename(path) };
}

async function sizeOf(storage: Storage, name: string): Promise<number | undefined> {
  return (await listAll(storage, { prefix: name })).find((file) => file.name === name)?.bytes;
}

/** @returns undefined if it is no readable file, which the restore explains in etcdutl's words */
async function localSizeOf(path: string): Promise<number | undefined> {
  const file = await nodeFileSystem.open(path, 'read').catch(() => undefined);
  try {
    await file?.read(new Uint8Array(1), 0);
    return await file?.size();
  } catch {
    return undefined;
  } finally {
    await file?.close();
  }
}

async function explained<T>(code: number, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw error instanceof BackupError ? new Exit(code, error.message, { cause: error }) : error;
  }
}
