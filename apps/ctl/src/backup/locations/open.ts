import { lchown, lstat, readFile, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { decodeSecret } from '@kontiki/daemon/flags';
import type { FileSystem, Logger } from '@kontiki/std';
import { nodeFileSystem, systemClock } from '@kontiki/std/node';
import type { Flags } from '../../command-line/flag.js';
import { badArguments } from '../../process/exit.js';
import { Log } from '../../process/log.js';
import { BackupError } from '../errors.js';
import type { ReaderOptions } from '../read/backup-reader.js';
import { type Point, parsePoint } from '../read/point.js';
import { DirectoryStorage } from '../storage/directory-storage.js';
import type { Decryptor, Encryptor } from '../storage/encryption.js';
import type { ScratchSpace } from '../storage/scratch.js';
import type { Storage } from '../storage/storage.js';
import { s3Flags } from './flags.js';

/* What the flags of backups name. The libraries for S3 and age are loaded only when they are needed. */

/** Whether a place is meant as a URL, and not as a path. */
export function isUrl(location: string): boolean {
  return /^[a-z][a-z\d+.-]+:\/\//i.test(location);
}

export async function isFile(path: string): Promise<boolean> {
  return (await stat(path).catch(() => undefined))?.isFile() === true;
}

/** Files that root adds must be readable for the service, which runs as the owner of the directory. */
function forOwnerOf(directory: string, logger: Logger): FileSystem {
  if (process.getuid?.() !== 0) return nodeFileSystem;
  const rename = async (from: string, to: string): Promise<void> => {
    const { uid, gid } = await stat(directory);
    try {
      if (uid !== 0 && (await lstat(from)).uid !== uid) await lchown(from, uid, gid);
    } catch (error) {
      // Some network file systems refuse it. The file is whole, and root can restore it.
      logger.warn(`user ${uid}, who owns the directory, may not be able to read ${to}: run backups as that user`, {
        error: String(error),
      });
    }
    await nodeFileSystem.rename(from, to);
  };
  return { ...nodeFileSystem, rename };
}

/**
 * @param logger  is told once what an object store cannot do
 * @param signal  ends the requests to an object store
 * @throws Exit, BackupError
 */
export async function openStorage(
  flags: Flags,
  location: string,
  logger: Logger = stderrLog(),
  signal?: AbortSignal,
): Promise<Storage> {
  if (location === '') throw badArguments('the place of the backup is empty: name a directory, or s3://bucket/prefix');
  const place = bucketOf(flags, location);
  if (place === undefined) {
    if (/^(s3:|~\/)/.test(location) && !(await nodeFileSystem.exists(location))) {
      throw badArguments(
        `${location} is neither s3://bucket/prefix nor a path that the shell has expanded; for a directory write ./${location}`,
      );
    }
    return new DirectoryStorage(forOwnerOf(location, logger), location);
  }
  const { bucket, prefix, endpoint } = place;
  const { createS3Client } = await import('../storage/s3-client.js');
  const { S3Storage } = await import('../storage/s3-storage.js');
  const client = await createS3Client({
    endpoint,
    addressingStyle: flags.text('s3-addressing-style'),
    usesMetadataService: flags.isOn('s3-metadata-service'),
    signal,
  });
  return new S3Storage(client, { bucket, prefix, logger });
}

/** @returns `undefined` for a path. @throws Exit */
export function bucketOf(
  flags: Flags,
  location: string,
): Readonly<Record<'bucket' | 'prefix' | 'endpoint', string>> | undefined {
  if (!isUrl(location)) {
    const unused = s3Flags.find(({ name }) => flags.isSet(name))?.name;
    if (unused !== undefined) throw badArguments(`--${unused} is for s3://bucket/prefix, and ${location} is a path`);
    return undefined;
  }
  const [, bucket, path = ''] = /^s3:\/\/([\w.-]+)(?:\/(.*))?$/.exec(location) ?? [];
  const folders = path.split('/').filter((folder) => folder !== '');
  if (bucket === undefined || folders.some((folder) => /^\.\.?$/.test(folder))) {
    throw badArguments(`${location} is neither a path nor s3://bucket/prefix; name another service with --s3-endpoint`);
  }
  const endpoint = flags.text('s3-endpoint');
  if (endpoint !== '' && !(/^https?:\/\//.test(endpoint) && URL.canParse(endpoint))) {
    throw badArguments(`--s3-endpoint must be a URL such as https://s3.example.com, not ${endpoint}`);
  }
  return { bucket, prefix: folders.map((folder) => `${folder}/`).join(''), endpoint };
}

function stderrLog(): Logger {
  return new Log({ write: (text) => void process.stderr.write(text), isTerminal: process.stderr.isTTY });
}

/** @throws BackupError `KEY` */
export async function openEncryptor(flags: Flags): Promise<Encryptor | undefined> {
  if (!flags.isSet('recipient')) return undefined;
  // An empty variable in a script must not switch encryption off.
  if (flags.list('recipient').length === 0)
    throw new BackupError('KEY', '--recipient is empty: name a public key of age');
  return (await import('../storage/age.js')).ageEncryptor(flags.list('recipient'));
}

/** @throws BackupError `KEY` */
export async function openDecryptor(flags: Flags): Promise<Decryptor | undefined> {
  if (!flags.isSet('identity-file')) return undefined;
  const path = flags.text('identity-file');
  const text = await readFile(path)
    .then(decodeSecret)
    .catch((cause: Error) => {
      const reason = /AGE-SECRET-KEY-/i.test(path) ? 'it takes the name of a file, not the key' : cause.message;
      throw new BackupError('KEY', `--identity-file cannot be read: ${reason}`);
    });
  return (await import('../storage/age.js')).ageDecryptor(path, text);
}

/** @param preferred  directories that are tried before that of the system, unless `--temp-dir` names one */
export function scratchOf(flags: Flags, preferred: readonly string[] = []): ScratchSpace {
  const directories = flags.text('temp-dir') === '' ? [...preferred, tmpdir()] : [flags.text('temp-dir')];
  return { fileSystem: nodeFileSystem, directories };
}

/** The disk of a data directory has room for a snapshot; the temporary directory of the system is often memory. */
export function besideDataDirectory(flags: Flags): readonly string[] {
  const directory = flags.text('data-dir');
  return directory === '' ? ['.'] : [directory, dirname(directory)];
}

export interface OpenedBackup extends ReaderOptions {
  /** Ages are measured from this time of day. Reading a large backup takes long, and must not make it look old. */
  readonly openedMs: number;
}

/** The backup that `--from` names. @throws Exit, BackupError */
export async function openBackup(flags: Flags, preferred?: readonly string[]): Promise<OpenedBackup> {
  const openedMs = systemClock.now();
  const decryptor = await openDecryptor(flags);
  return {
    storage: await openStorage(flags, flags.text('from')),
    scratch: scratchOf(flags, preferred),
    decryptor,
    openedMs,
  };
}

/** @throws Exit */
export function pointOf(flags: Flags, name: string): Point {
  const point = parsePoint(flags.text(name), systemClock.now());
  if (point !== undefined) return point;
  const kinds = 'a revision, one moment such as 2026-12-20T17:30:00Z, a time ago such as 10m, or latest';
  throw badArguments(`--${name} must be ${kinds}, not ${flags.text(name)}`);
}

export function chainOf(flags: Flags): number | undefined {
  return flags.isSet('chain') ? flags.number('chain') : undefined;
}
