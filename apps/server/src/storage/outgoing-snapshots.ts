import { encodeV2Store, MembersTable } from '@kontiki/datadir';
import type { CopiedPart, HeldReadView, ReadView } from '@kontiki/mvcc/files';
import { COPY_FORMAT, estimateCopyBytes } from '@kontiki/mvcc/internal';
import type { SnapshotMeta } from '@kontiki/raft';
import type { OutgoingFiles } from '@kontiki/rafthttp';
import type { Clock, FileSystem, Histogram, Logger } from '@kontiki/std';
import type { SnapshotStream } from './snapshot-stream.js';
import type { SwappableBackend } from './swappable-backend.js';

export interface OutgoingSnapshotsOptions {
  readonly backend: SwappableBackend;
  readonly fileSystem: Pick<FileSystem, 'availableBytes'>;
  /** A directory on the disk of the database. */
  readonly directory: string;
  /** Generates a snapshot while it is read. */
  stream(view: ReadView): Promise<SnapshotStream>;
  /** Streams the files of the database, without the parts that the receiver has. Chunks may be empty. */
  streamFiles(view: ReadView, parts: readonly CopiedPart[]): AsyncIterable<Uint8Array>;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Duration of a stream, until the receiver has read everything or disconnected. */
  readonly writeSeconds: Histogram;
}

/** A snapshot that is sent to another member. */
export interface PeerSnapshot extends SnapshotStream {
  /** The `data` of the raft message that announces it. */
  readonly messageData: Uint8Array;
}

/** Time in which raft passes a captured snapshot to the transport. */
const HANDOVER_MS = 5000;

/**
 * Snapshots for clients and other members. Each is generated from a view of the database while the receiver reads it, so none is written to the
 * disk. The only space it takes are files of the view that a compaction or defragmentation has replaced: they are removed when the view is
 * released.
 */
export class OutgoingSnapshots {
  readonly #options: OutgoingSnapshotsOptions;
  /** Captured states that are in use, by the name that raft has. */
  readonly #captured = new Map<string, CapturedState>();
  #captures = 0;
  /** Ends the time in which raft may send the latest capture. */
  #endHandover: () => void = () => {};

  constructor(options: OutgoingSnapshotsOptions) {
    this.#options = options;
  }

  /**
   * Captures the state as of this call. It can be opened for {@link HANDOVER_MS}, or until the next capture, and as long as it is being sent.
   * @returns the name to be passed to {@link open}
   */
  async capture(meta: SnapshotMeta): Promise<Uint8Array> {
    const { backend, clock, logger } = this.#options;
    this.#endHandover();
    // Both read the state synchronously, as of `meta.index`.
    const [loading, viewing] = [new MembersTable(backend).load(), backend.readView()];
    // Awaited below; a failure before that must not be reported as unhandled.
    loading.catch(() => {});
    const held = await viewing;
    const members = await loading.catch((error: unknown) => {
      held.release();
      throw error;
    });
    const name = `${meta.index}-${++this.#captures}`;
    const captured = new CapturedState(held, encodeV2Store(members), () => this.#captured.delete(name));
    this.#captured.set(name, captured);
    const release = captured.acquire();
    const timer = clock.after(HANDOVER_MS, release);
    this.#endHandover = () => {
      timer.cancel();
      release();
    };
    logger.info('captured a snapshot for a slow follower', { 'snapshot-index': meta.index });
    return new TextEncoder().encode(name);
  }

  /** Opens a captured snapshot, any number of times at once. @throws Error if it was released */
  async open(data: Uint8Array): Promise<PeerSnapshot> {
    const captured = this.#find(data);
    const stream = await this.#stream(captured.held.view, captured.acquire());
    return { ...stream, messageData: captured.messageData, chunks: this.#chunks(stream, captured) };
  }

  /** Like {@link open}, for a receiver that may take the files of the database. */
  openFiles(data: Uint8Array): OutgoingFiles {
    const captured = this.#find(data);
    const { view } = captured.held;
    const releaseView = captured.acquire();
    const release = async (): Promise<void> => releaseView();
    return {
      offer: { format: COPY_FORMAT, sizeBytes: estimateCopyBytes(view) },
      messageData: captured.messageData,
      chunks: (parts) => this.#chunks({ chunks: this.#fileChunks(captured, parts), release }, captured),
      release,
    };
  }

  /** Streams the state as of this call. */
  async export(): Promise<SnapshotStream> {
    const { view, release } = await this.#options.backend.readView();
    return this.#stream(view, release);
  }

  /** Ends all transfers to other members at their next chunk. */
  abort(reason: string): void {
    this.#endHandover();
    for (const captured of this.#captured.values()) captured.aborted ??= new Error(reason);
  }

  #find(data: Uint8Array): CapturedState {
    const captured = this.#captured.get(new TextDecoder().decode(data));
    if (captured === undefined) throw new Error('the snapshot was released: a newer one is needed');
    return captured;
  }

  async *#fileChunks(captured: CapturedState, parts: readonly CopiedPart[]): AsyncGenerator<Uint8Array> {
    const { clock, streamFiles, writeSeconds } = this.#options;
    const { view } = captured.held;
    // The transport does not wait for a read when it gives up. A file that is removed under that read would look damaged.
    const releaseView = captured.acquire();
    const startedMs = clock.monotonic();
    try {
      yield* streamFiles(view, parts);
    } finally {
      releaseView();
      writeSeconds.observe((clock.monotonic() - startedMs) / 1000);
    }
  }

  /** @param releaseView  called once, also after a failure */
  async #stream(view: ReadView, releaseView: () => void): Promise<SnapshotStream> {
    const { clock, stream, writeSeconds } = this.#options;
    const startedMs = clock.monotonic();
    try {
      const opened = await stream(view);
      const release = async (): Promise<void> => {
        await opened.release().finally(releaseView);
        writeSeconds.observe((clock.monotonic() - startedMs) / 1000);
      };
      let releasing: Promise<void> | undefined;
      return { ...opened, release: () => (releasing ??= release()) };
    } catch (error) {
      releaseView();
      throw error;
    }
  }

  /** Releases the snapshot after the last chunk, because the receiver may take minutes to check it and to respond. */
  async *#chunks(
    { chunks, release }: Pick<SnapshotStream, 'chunks' | 'release'>,
    captured: CapturedState,
  ): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      if (captured.aborted !== undefined) throw captured.aborted;
      await this.#checkSpace(captured.held);
      if (chunk.length > 0) yield chunk;
    }
    await release();
  }

  /**
   * Replaced files may take as much space as is still free. Beyond that the transfer ends, and raft captures a newer state, which has none.
   * @throws Error if they take more
   */
  async #checkSpace(held: HeldReadView): Promise<void> {
    const replacedBytes = held.replacedBytes();
    if (replacedBytes === 0) return;
    const { fileSystem, directory } = this.#options;
    const availableBytes = await fileSystem.availableBytes?.(directory);
    if (availableBytes === undefined || replacedBytes <= availableBytes) return;
    throw new Error(
      `the snapshot keeps ${replacedBytes} bytes of replaced files, and the disk has only ${availableBytes} bytes left`,
    );
  }
}

/** A view of the database that is released with its last user. */
class CapturedState {
  /** Why no more of it may be sent. */
  aborted: Error | undefined;
  readonly #onReleased: () => void;
  #users = 0;

  constructor(
    readonly held: HeldReadView,
    readonly messageData: Uint8Array,
    onReleased: () => void,
  ) {
    this.#onReleased = onReleased;
  }

  /** @returns ends this use; idempotent */
  acquire(): () => void {
    this.#users++;
    let isUsed = true;
    return () => {
      if (!isUsed) return;
      isUsed = false;
      this.#users--;
      if (this.#users > 0) return;
      this.held.release();
      this.#onReleased();
    };
  }
}
