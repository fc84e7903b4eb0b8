import type { Sha256 } from '@kontiki/datadir';
import { streamCopy } from '@kontiki/mvcc/files';
import type { Gauge, Logger } from '@kontiki/std';
import type { Trouble } from '../../observability/trouble.js';
import { corruptionIn } from '../../storage/corruption.js';
import type { Tables } from '../../storage/open-tables.js';
import type { SnapshotStream, SpareMemory } from '../../storage/snapshot-stream.js';
import { MemberSnapshots, type SnapshotCheck } from '../../storage/snapshots.js';
import { awaitCollection, hasRoomForSecondIndex } from '../context/make-room.js';
import type { StartContext } from '../context/start-context.js';
import { createV2DataPolicy } from '../context/v2-data-policy.js';
import type { MemberStorage } from '../files/open-storage.js';

/** Creates the snapshots of the database in use. */
export function createSnapshots(
  context: StartContext,
  { dataDir, backend, databasePath }: MemberStorage,
  check: SnapshotCheck,
  memory?: SpareMemory,
): MemberSnapshots {
  const { dependencies, trouble, fail } = context;
  const { fileSystem, clock } = dependencies;
  const discardV2Data = createV2DataPolicy(context, "the leader's snapshot");
  const sha256 = (): Sha256 => dependencies.sha256();
  return new MemberSnapshots({
    fileSystem,
    directory: dataDir.snap,
    backend,
    path: databasePath,
    createBackend: async (directory) => (await dependencies.findBackend(directory)).open(),
    openBackend: async (directory) => (await dependencies.findBackend(directory, fail)).open(),
    removeDatabase: (directory) => dependencies.removeDatabase(directory),
    stream: (view) => streamIfSound(trouble, () => dependencies.streamSnapshot(view, memory)),
    streamFiles: (view, parts) =>
      whileSound(trouble, streamCopy(view, { fileSystem, clock, createHash: sha256, parts })),
    discardV2Data: (path) => {
      try {
        discardV2Data(path);
      } catch (error) {
        // If the snapshot were only rejected, the leader would send it again and again.
        fail(error);
        throw error;
      }
    },
    check,
    sha256,
    clock,
    logger: dependencies.logger('storage/snapshots'),
    metrics: dependencies.metrics.snapshots,
  });
}

async function streamIfSound(trouble: Trouble, open: () => Promise<SnapshotStream>): Promise<SnapshotStream> {
  checkSound(trouble);
  const stream = await open().catch((error: unknown) => report(trouble, error));
  return { ...stream, chunks: whileSound(trouble, stream.chunks) };
}

/** Corrupt data must reach no other member and no backup. Damage that the snapshot finds becomes the member's trouble. */
async function* whileSound(trouble: Trouble, chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  try {
    for await (const chunk of chunks) {
      checkSound(trouble);
      yield chunk;
    }
  } catch (error) {
    report(trouble, error);
  }
}

function checkSound(trouble: Trouble): void {
  const reason = trouble.reasonOf('corruption');
  if (reason !== undefined) throw new Error(`the data of this member is corrupt, so it sends no snapshot: ${reason}`);
}

function report(trouble: Trouble, error: unknown): never {
  const reason = corruptionIn(error);
  if (reason !== undefined) trouble.begin('corruption', reason);
  throw error;
}

export interface SnapshotInstallerOptions {
  readonly context: Pick<StartContext, 'options' | 'dependencies'>;
  readonly snapshots: MemberSnapshots;
  readonly tables: Tables;
  readonly tokens: { clear(): void };
  /** 1 during an installation. */
  readonly installing: Gauge;
  readonly logger: Logger;
  /** Called if a replaced database cannot be closed or removed. */
  readonly onError: (error: unknown) => void;
}

/**
 * Replaces the state of the member by a snapshot of the leader that raft has accepted. Its database is durable
 * and the log has its mark by then, so a start after a kill at any step loads it.
 */
export class SnapshotInstaller {
  readonly #options: SnapshotInstallerOptions;
  readonly #stopping = new AbortController();
  /** Replaced databases that are still read, or being removed. */
  readonly #removals = new Set<Promise<void>>();
  #waitsForReads = false;
  #isInstalling = false;

  constructor(options: SnapshotInstallerOptions) {
    this.#options = options;
  }

  get isInstalling(): boolean {
    return this.#isInstalling;
  }

  /** Whether the store is paused until the reads of its old index end, because there is no memory for a second one. */
  get waitsForReads(): boolean {
    return this.#waitsForReads;
  }

  /**
   * Resolves when the new state is in use. The previous database is removed later, after its last read.
   * @param index  of the snapshot
   */
  async install(index: number): Promise<void> {
    const { snapshots, tables, tokens, installing, logger, onError } = this.#options;
    installing.set(1);
    this.#isInstalling = true;
    const { backend: next, removeBefore } = await snapshots.openReceived(index);
    const { options, dependencies } = this.#options.context;
    const { signal } = this.#stopping;
    // With enough memory, responses in progress continue from the old index.
    this.#waitsForReads = !hasRoomForSecondIndex(options, dependencies);
    const releaseFirst = {
      waitForReads: this.#waitsForReads,
      onReleased: (): Promise<void> => {
        this.#waitsForReads = false;
        return awaitCollection(options, dependencies);
      },
    };
    logger.info('loading the snapshot of the leader; requests for keys wait meanwhile', { 'snapshot-index': index });
    // Tokens are revoked by log entries, and the snapshot does not tell which of those it has skipped.
    const replacing = tables.replace(next, { signal, releaseFirst, onAuthChange: () => tokens.clear() });
    const { before, unused } = await replacing.catch(async (error: unknown) => {
      await next.close();
      throw error;
    });
    installing.set(0);
    this.#isInstalling = false;
    logger.info('applied snapshot of the leader', { 'snapshot-index': index });
    const removal = (async (): Promise<void> => {
      await unused;
      await before.close();
      await removeBefore();
    })();
    this.#removals.add(removal);
    removal.then(() => this.#removals.delete(removal), onError);
  }

  /** Cancels an installation because the member stops. It can take minutes; the next start repeats it. */
  cancel(): void {
    this.#stopping.abort(new Error('the member stops'));
  }

  /** Resolves when all replaced databases are removed. */
  async settled(): Promise<void> {
    await Promise.all(this.#removals);
  }
}
