import { readLastRecord } from '../catalog.js';
import { BackupError, isBackupError } from '../errors.js';
import { pruneAndLog } from './auditor.js';
import { BackupRun } from './backup-run.js';
import type { BackupOptions } from './options.js';
import { ServiceRequest } from './service-request.js';

/** How long `once` waits for a service that holds the lock. Reading a large snapshot takes minutes. */
const MAX_WAIT_MS = 30 * 60_000;

/**
 * Follows a cluster: takes full snapshots, and records every change.
 * @throws BackupError; with `once` also what the source throws
 */
export async function runBackup(options: BackupOptions): Promise<void> {
  const { once, keep } = options;
  await (once ? writeOrAsk(options) : write(options));
  if (once && keep !== undefined) await pruneAndLog({ ...options, keep });
}

/** Beside a service, that one does the work. Without locks, only its silence shows that it has ended. */
async function writeOrAsk(options: BackupOptions): Promise<void> {
  const { storage, clock, onHealth } = options;
  const startedMs = clock.monotonic();
  await using request = new ServiceRequest(options);
  for (let asksFirst = storage.lock === undefined; ; asksFirst = true) {
    const found = asksFirst ? await request.wait() : undefined;
    if (found !== undefined) {
      const { end, fullTimeMs, damage } = found;
      return onHealth?.({ newest: end?.poll, breaks: end?.breaks, fullTimeMs, damagedFiles: damage.size, failures: 0 });
    }
    try {
      return await write(options);
    } catch (error) {
      const mayWait = isBackupError(error, 'IN_USE') && clock.monotonic() - startedMs < MAX_WAIT_MS;
      if (!mayWait || (await readLastRecord(storage))?.isService !== true) throw error;
    }
  }
}

async function write(options: BackupOptions): Promise<void> {
  const lock = await options.storage.lock?.();
  const lost = new AbortController();
  void lock?.lost?.then((error) => lost.abort(new BackupError('IN_USE', error.message, { cause: error })));
  try {
    await new BackupRun({ ...options, signal: AbortSignal.any([options.signal, lost.signal]) }).run();
    lost.signal.throwIfAborted();
  } finally {
    await lock?.release();
  }
}
