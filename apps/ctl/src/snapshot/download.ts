/*
 * Receives a member's snapshot, verifies its checksum, and writes it to a file.
 */
import { rename, rm, writeFile as writeWholeFile } from 'node:fs/promises';
import { rpc } from '@kontiki/proto';
import { formatDuration } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';
import { Checksum } from '../backup/hashes.js';
import type { Encryptor } from '../backup/storage/encryption.js';
import { writeChunks } from '../files/write-chunks.js';
import { humanBytes } from '../formats/human-bytes.js';
import { releaseBuffers } from '../process/buffer-collector.js';
import { Exit, ExitCode } from '../process/exit.js';
import type { Host } from '../process/host.js';
import { Log } from '../process/log.js';
import { openProgress } from '../process/progress.js';
import { toCallError } from '../session/call-error.js';
import { Session } from '../session/session.js';
import { type Settings, systemMessage } from '../session/settings.js';
import { catchUp } from './snapshot-source.js';

const { path: SNAPSHOT, requestType, responseType } = rpc.MaintenanceDefinition.methods.snapshot;
/** A database is whole pages; behind it comes its SHA-256. */
const PAGE_BYTES = 512;
const CHECKSUM_BYTES = 32;
const CATCH_UP_MS = 30_000;

/** Saves a current snapshot of the only endpoint, and logs nothing. @throws Exit, CallError */
export async function saveSnapshotFile(
  settings: Settings,
  host: Host,
  path: string,
  encryptor?: Encryptor,
): Promise<void> {
  const log = new Log({ write: () => {} });
  await using session = await Session.open(settings, log);
  await catchUp(session, { timeoutMs: CATCH_UP_MS });
  const chunks = receive({ session, host, log, limit: {}, version: '' });
  await writeFile(path, encryptor?.encrypt(chunks) ?? chunks, log);
}

interface Source {
  readonly session: Session;
  readonly host: Host;
  readonly log: Log;
  readonly limit: { readonly timeoutMs?: number };
  /** The server's version, once it has sent one. */
  version: string;
}

export async function* receive(source: Source): AsyncGenerator<Uint8Array, void, undefined> {
  const { session, host, log, limit } = source;
  const [endpoint] = session.settings.endpoints;
  const startedMs = host.now();
  const bar = await openProgress(host, 'snapshot');
  log.write('info', 'fetching snapshot', { endpoint });
  const database = new Checksum();
  let tail = Buffer.alloc(0);
  try {
    const stream = await session.stream(SNAPSHOT, limit);
    stream.send(requestType.encode(requestType.create()).finish());
    stream.end();
    for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
      for (const { blob, remainingBytes, version: named } of messages.map((each) => responseType.decode(each))) {
        source.version ||= named;
        // The last bytes may be the checksum. Only they are copied.
        const isLong = blob.length >= CHECKSUM_BYTES;
        if (isLong) database.add(tail);
        const joined = isLong ? blob : Buffer.concat([tail, blob]);
        tail = Buffer.from(joined.subarray(-CHECKSUM_BYTES));
        database.add(joined.subarray(0, joined.length - tail.length));
        yield blob;
        releaseBuffers(blob.length);
        bar.update(database.bytes, database.bytes + remainingBytes);
      }
    }
  } catch (error) {
    const cause = toCallError(error);
    throw interrupted(cause.message, cause);
  } finally {
    bar.close();
  }
  const bytes = database.bytes + tail.length;
  if (bytes % PAGE_BYTES !== CHECKSUM_BYTES) throw interrupted(`sha256 checksum not found [bytes: ${bytes}]`);
  if (database.hex() !== tail.toString('hex'))
    throw interrupted('the snapshot does not have the sha256 that the member has sent');
  const took = formatDuration(host.now() - startedMs);
  log.write('info', 'fetched snapshot', {
    endpoint,
    size: humanBytes(bytes),
    took,
    'etcd-version': source.version,
  });
}

/** @param beforeRename  is called when the new file is complete, and an earlier one is still at `path` */
export async function writeFile(
  path: string,
  chunks: AsyncIterable<Uint8Array>,
  log: Log,
  beforeRename?: () => Promise<void>,
): Promise<void> {
  const partPath = `${path}.part`;
  const opening = writeWholeFile(partPath, '', { mode: 0o600 }).then(() => nodeFileSystem.open(partPath, 'write'));
  const file = await opening.catch((error: unknown) => {
    throw interrupted(`could not open ${partPath} (${systemMessage('open', partPath, error)})`);
  });
  try {
    log.write('info', 'created temporary db file', { path: partPath });
    await writeChunks(file, chunks, (error) => {
      throw interrupted((error as Error).message, error);
    });
    await file.close();
    await beforeRename?.();
    await rename(partPath, path).catch((error: unknown) => {
      throw interrupted(`could not rename ${partPath} to ${path} (${systemMessage('rename', path, error)})`);
    });
  } finally {
    await file.close().catch(() => undefined);
    await rm(partPath, { force: true });
  }
}

export function interrupted(message: string, cause?: unknown): Exit {
  return new Exit(ExitCode.Interrupted, message, { cause });
}
