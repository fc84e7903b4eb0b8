import { gzipSync } from 'node:zlib';
import { nodeOfflineHost, restoreSnapshotOn } from '@kontiki/datadir/offline';
import { Deferred, noopLogger } from '@kontiki/std';
import { ManualClock, MemoryFileSystem } from '@kontiki/std/testing';
import { type Pruned, pruneBackup } from '../../../src/backup/prune.js';
import { BackupReader, type ReaderOptions } from '../../../src/backup/read/backup-reader.js';
import { openPoint, type PointOptions, type RestorePoint } from '../../../src/backup/read/restore-point.js';
import { defaultBump } from '../../../src/backup/read/revision-bump.js';
import type { Keep } from '../../../src/backup/retention.js';
import type { Decryptor, Encryptor } from '../../../src/backup/storage/encryption.js';
import type { ScratchSpace } from '../../../src/backup/storage/scratch.js';
import { type Verification, verifyBackup } from '../../../src/backup/verify.js';
import type { BackupHealth, BackupOptions } from '../../../src/backup/write/options.js';
import { runBackup } from '../../../src/backup/write/run.js';
import { type Contents, readContents } from './cluster-state.js';
import { ModelCluster } from './model-cluster.js';
import type { Place } from './places.js';

export const DAY_MS: number = 24 * 60 * 60_000;

async function* inverted(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const chunk of chunks) {
    const bytes = new Uint8Array(chunk);
    for (let i = 0; i < bytes.length; i++) bytes[i]! ^= 0xff;
    yield bytes;
  }
}

/** Stands in for age, which would take most of the time. */
export const CIPHER: Encryptor & Decryptor = {
  recipients: ['public key'],
  encrypt: inverted,
  decrypt: (_, chunks) => inverted(chunks),
};

/** A `backup run`. */
export interface Writer {
  /** Resolves with its error, or undefined. */
  readonly ended: Promise<unknown>;
  readonly isRunning: boolean;
  stop(): Promise<unknown>;
  /** @param operations  of its storage that still succeed. Default: at once */
  kill(operations?: number): void;
}

export interface Restored
  extends Contents,
    Pick<RestorePoint, 'chain' | 'poll' | 'notes' | 'uncertainLeases' | 'bumpRevision'> {}

/** A cluster, its backup, and the commands of an operator, all in memory. */
export class World {
  readonly clock = new ManualClock(Date.UTC(2026, 11, 20));
  readonly cluster: ModelCluster = new ModelCluster(this.clock);
  readonly place: Place;
  readonly #cipher: typeof CIPHER | undefined;
  readonly #scratch: ScratchSpace = { fileSystem: new MemoryFileSystem(), directories: ['/'] };
  /** Whether the next writer compresses. */
  compresses = false;
  /** What writers have reported last. */
  health: BackupHealth = { newest: undefined, fullTimeMs: undefined, failures: 0 };

  constructor(place: Place, isEncrypted = false) {
    this.place = place;
    this.#cipher = isEncrypted ? CIPHER : undefined;
  }

  /** With the secret key. */
  get reading(): ReaderOptions {
    return { storage: this.place.storage(), scratch: this.#scratch, decryptor: this.#cipher };
  }

  start(options: Partial<BackupOptions> = {}): Writer {
    const stopping = new AbortController();
    let operationsLeft = Number.POSITIVE_INFINITY;
    let isRunning = true;
    let hasReported = false;
    const killed = new Deferred<undefined>();
    const { storage, kill: cutOff } = this.place.storageOfWriter(() => {
      if (operationsLeft-- <= 0) kill();
    });
    const kill = (): void => {
      if (!isRunning) return;
      isRunning = false;
      cutOff();
      stopping.abort();
      killed.resolve(undefined);
    };
    const ended = runBackup({
      storage,
      scratch: this.#scratch,
      source: this.cluster,
      encryptor: this.#cipher,
      compress: this.compresses ? async (chunk) => gzipSync(chunk, { level: 1 }) : undefined,
      clock: this.clock,
      logger: noopLogger,
      signal: stopping.signal,
      fullEveryMs: DAY_MS,
      intervalMs: 1_000,
      once: false,
      onHealth: (health) => {
        hasReported ||= health.newest !== undefined;
        this.health = { ...health, newest: hasReported ? health.newest : this.health.newest };
      },
      ...options,
    })
      .catch((error: unknown) => error)
      .finally(() => {
        isRunning = false;
      });
    return {
      ended,
      get isRunning() {
        return isRunning;
      },
      stop: async () => {
        stopping.abort();
        while (isRunning) await this.clock.advance(1_000);
        // One that was killed meanwhile may wait for the clock.
        return Promise.race([ended, killed.promise]);
      },
      kill: (operations) => {
        if (operations === undefined) kill();
        else operationsLeft = operations;
      },
    };
  }

  /** A run by cron, a millisecond after what was before. @throws its error */
  async once(options: Partial<BackupOptions> = {}): Promise<void> {
    await this.clock.advance(1);
    const error = await this.finish(this.start({ ...options, once: true }));
    await this.clock.advance(1);
    if (error !== undefined) throw error;
  }

  /** Lets the time pass that a run by cron waits for a service. @returns its error, or undefined */
  async finish(writer: Writer): Promise<unknown> {
    for (await this.clock.advance(0); writer.isRunning;) await this.clock.advance(1_000);
    return writer.ended;
  }

  /** Without the secret key. */
  verify(): Promise<Verification> {
    return verifyBackup({ ...this.reading, decryptor: undefined });
  }

  /** Without the secret key. @param removals  after which it is killed */
  prune(keep: Keep, removals: number = Number.POSITIVE_INFINITY): Promise<Pruned> {
    const onRemoved = (done: number): void => {
      if (done >= removals) throw new Error('killed');
    };
    return pruneBackup({
      ...this.reading,
      decryptor: undefined,
      keep,
      nowMs: this.clock.now(),
      isDryRun: false,
      onRemoved,
    });
  }

  /** Writes a data directory, and reads its database. @param bump  the flag, or for whom the default is taken */
  async restore(options: PointOptions, bump: number | 'single' | 'one of several' = 0): Promise<Restored> {
    await using point = await openPoint(new BackupReader(this.reading), options);
    const fileSystem = new MemoryFileSystem();
    const host = {
      ...nodeOfflineHost,
      fileSystem,
      removeAll: async () => undefined,
      resolvePath: (path: string) => path,
      realPath: async (path: string) => path,
      leadsElsewhere: async () => false,
      adoptOwner: async () => undefined,
    };
    const { snapshot: opened, changes, chain, poll, notes, uncertainLeases } = point;
    const bumpRevision = typeof bump === 'number' ? bump : defaultBump(point, bump === 'one of several', 0);
    const member = { dataDirectory: '/restored', bumpRevision, markCompacted: bumpRevision > 0 };
    await restoreSnapshotOn(host, { file: point.full.file.name, opened, changes, ...member });
    const contents = await readContents(await fileSystem.open('/restored/member/snap/db', 'read'), bumpRevision);
    return { ...contents, chain, poll, notes, uncertainLeases, bumpRevision };
  }

  flip(name: string, share = 0.5, bit = 0): void {
    this.place.alter(name, (bytes) => {
      const flipped = new Uint8Array(bytes);
      flipped[Math.floor(share * bytes.length)]! ^= 1 << bit;
      return flipped;
    });
  }
}
