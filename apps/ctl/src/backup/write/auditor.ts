import { type Clock, type Logger, pause } from '@kontiki/std';
import { humanBytes } from '../../formats/human-bytes.js';
import { type Catalog, type CatalogOptions, type IndexCache, readCatalogEnd } from '../catalog.js';
import { pruneBackup } from '../prune.js';
import { BackupReader, type ReaderOptions } from '../read/backup-reader.js';
import type { Keep } from '../retention.js';
import { type ReadResults, readUnread } from '../verify.js';
import type { BackupSource } from './source.js';

const AUDIT_MS = 60_000;
const PRUNE_MS = 60 * 60_000;

export interface AuditorOptions extends CatalogOptions {
  readonly source: BackupSource;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  /** Default: nothing is pruned. */
  readonly keep?: Keep | undefined;
  /** Files of index files up to this one are not read: they are of earlier processes. */
  readonly afterSequence: number;
  /** What is known of those. */
  readonly damage: ReadonlyMap<string, string>;
  /** One audit at once, which rejects if it fails. */
  readonly once: boolean;
  /** Called before each audit. The result is called with what the audit has found. */
  onAudit(): (catalog: Catalog) => void;
  onFailure(): void;
}

/**
 * Looks after the files of a running backup: every minute it lists them and reads each new one, and it prunes every hour and after each full
 * snapshot. Resolves after the signal.
 */
export async function runAuditor(options: AuditorOptions): Promise<void> {
  const { storage, scratch, clock, logger, signal, keep, afterSequence } = options;
  const reading: ReaderOptions = { storage, scratch, onRead: () => signal.throwIfAborted() };
  const cache: IndexCache = new Map();
  const results: ReadResults = new Map(options.damage);
  const soundFulls = new Set<string>();
  let pruned: { readonly atMs: number; readonly fulls: number } | undefined;
  const audit = async (): Promise<void> => {
    const report = options.onAudit();
    const catalog = await readUnread(new BackupReader(reading), results, {
      list: () => readCatalogEnd({ ...reading, cache }),
      select: (records) => records.filter(({ sequence }) => sequence > afterSequence),
    });
    report(catalog);
    for (const { kind, file, sequence } of catalog.records) {
      if (kind === 'full' && sequence > afterSequence && !catalog.damage.has(file.name)) soundFulls.add(file.name);
    }
    const present = new Set(catalog.files.map(({ name }) => name));
    for (const names of [results, soundFulls])
      for (const name of names.keys()) if (!present.has(name)) names.delete(name);
    const isDue = pruned === undefined || clock.monotonic() - pruned.atMs >= PRUNE_MS || soundFulls.size > pruned.fulls;
    if (keep === undefined || !isDue || options.once) return;
    pruned = { atMs: clock.monotonic(), fulls: soundFulls.size };
    const removed = await pruneAndLog({ ...options, keep }, (name) => soundFulls.has(name));
    for (const name of removed) soundFulls.delete(name);
    pruned = { ...pruned, fulls: soundFulls.size };
  };
  if (options.once) return audit();
  while (!signal.aborted) {
    try {
      await pause(clock, AUDIT_MS, signal);
      await audit();
    } catch (error) {
      if (signal.aborted) return;
      options.onFailure();
      logger.warn('the backup cannot be verified or pruned now', { error: (error as Error).message });
    }
  }
}

/** @returns the names of the files that were removed. @throws as `pruneBackup`; the reason of the signal */
export async function pruneAndLog(
  {
    storage,
    scratch,
    source,
    clock,
    logger,
    signal,
    keep,
  }: Pick<AuditorOptions, keyof CatalogOptions | 'source' | 'clock' | 'logger' | 'signal'> & { readonly keep: Keep },
  isSound: (name: string) => boolean = () => false,
): Promise<readonly string[]> {
  const endIfAborted = (): void => signal.throwIfAborted();
  const events = { onRead: endIfAborted, onRemoved: endIfAborted };
  const hasConflict = source.hasIdentityConflict === undefined ? false : await source.hasIdentityConflict();
  if (hasConflict)
    logger.warn('members have different cluster identities, so earlier histories are kept: run "kontikictl doctor"');
  const { files, damage, keptChains } = await pruneBackup({
    storage,
    scratch,
    keep: { ...keep, earlierHistories: hasConflict !== false },
    nowMs: clock.now(),
    isDryRun: false,
    isSound,
    ...events,
  });
  if (hasConflict === undefined && keep.ageMs !== undefined && keptChains.length > 0) {
    const hint = 'start all members, and list only members in --endpoints';
    logger.warn('/metrics cannot be read from every endpoint, so earlier histories are kept', { hint });
  }
  for (const reason of damage) logger.warn('a file of the backup cannot be used', { reason });
  const size = humanBytes(files.reduce((sum, { bytes }) => sum + bytes, 0));
  if (files.length > 0) logger.info('pruned the backup', { files: files.length, size });
  return files.map(({ name }) => name);
}
