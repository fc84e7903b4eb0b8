/*
 * The end of a backup, as the archive that continues the history of its cluster backwards.
 */
import { SnapshotReader } from '@kontiki/datadir/offline';
import { kv } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import type { Archive, Key, RevisionSpan, Version, Watched, WrittenTime } from '@kontiki/transfer';
import { leaseHexOf } from '../../formats/lease-hex.js';
import { changeOf } from '../../session/replay.js';
import { type Catalog, readCatalog } from '../catalog.js';
import { BackupError, isDamage } from '../errors.js';
import { readSegment } from '../format/changes-file.js';
import type { FullSnapshot, Segment } from '../format/index-record.js';
import { describeBreak, findBreaks } from '../histories.js';
import { findRecoveryWindows, keysSinceOf, type RecoveryWindow } from '../restorable.js';
import { type Extent, Scratch } from '../storage/scratch.js';
import { type BackupReader, withDamage } from './backup-reader.js';
import { timesOf } from './change-log.js';

type Filter = (key: Key) => boolean;

/** The events of whole revisions. */
interface Events {
  readonly events: readonly kv.Event[];
  readonly time?: WrittenTime;
}

/** Each file is fetched once. Methods throw BackupError and OfflineError. */
export class BackupArchive implements Archive, AsyncDisposable {
  readonly span: RevisionSpan;
  /** Why it reaches no further back, if the backup has earlier files. */
  readonly obstacles: readonly string[];
  /** Whether the backup also has revisions that do not lead to these. */
  readonly hasEarlier: boolean;
  readonly #reader: BackupReader;
  readonly #scratch: Scratch;
  readonly #segments: Map<string, Extent> = new Map();
  readonly #snapshots: Map<string, { readonly reader: SnapshotReader; readonly opened: AsyncDisposable }> = new Map();
  readonly #damage: Map<string, string> = new Map();
  #window: RecoveryWindow;

  private constructor(reader: BackupReader, catalog: Catalog, window: RecoveryWindow, scratch: Scratch) {
    this.#reader = reader;
    this.#window = window;
    this.#scratch = scratch;
    this.span = { first: keysSinceOf(window).revision, last: window.last.revision };
    this.hasEarlier = findRecoveryWindows(catalog).length > 1;
    this.obstacles = [...findBreaks(catalog).slice(-1).map(describeBreak), ...catalog.damage.values()];
  }

  /** @throws BackupError */
  static async open(reader: BackupReader): Promise<BackupArchive> {
    const catalog = await readCatalog(reader.options);
    const window = findRecoveryWindows(catalog).at(-1);
    if (window === undefined) {
      const reasons = [`${reader.options.storage.location} has no sound full snapshot`, ...catalog.damage.values()];
      throw new BackupError('UNKNOWN_POINT', reasons.slice(0, 4).join('. '));
    }
    return new BackupArchive(reader, catalog, window, await Scratch.create(reader.options.scratch));
  }

  async *versionsUpTo(revision: number, isWanted: Filter): AsyncGenerator<readonly Version[], void, undefined> {
    const [full, snapshot] = await this.#fetch(revision, async ({ fulls }) => {
      const full = fulls.findLast(({ at }) => at.revision <= revision) ?? fulls[0]!;
      return [full, await this.#snapshotOf(full)] as const;
    });
    for await (const events of snapshot.changesAfter(0)) {
      yield versionsOf(within(events, { first: 0, last: revision }), isWanted);
      if (revisionOf(events.at(-1)!) >= revision) break;
    }
    yield* this.versionsIn({ first: full.at.revision + 1, last: revision }, isWanted);
  }

  async *versionsIn(span: RevisionSpan, isWanted: Filter): AsyncGenerator<readonly Version[], void, undefined> {
    for await (const { events } of this.#eventsIn(span)) yield versionsOf(events, isWanted);
  }

  async *changesIn(span: RevisionSpan, isWanted: Filter): AsyncGenerator<Watched, void, undefined> {
    for await (const { events, time } of this.#eventsIn(span)) {
      const wanted = events.filter((event) => isWanted(toLatin1(event.kv!.key)));
      const changes = wanted.map((event) => ({ ...changeOf(event.kv!, isDelete(event)), ...(time && { time }) }));
      yield { changes, progress: revisionOf(events.at(-1)!) };
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { opened } of this.#snapshots.values()) await opened[Symbol.asyncDispose]();
    await this.#scratch[Symbol.asyncDispose]();
  }

  /** Yields no empty list. */
  async *#eventsIn({ first, last }: RevisionSpan): AsyncGenerator<Events, void, undefined> {
    for (let done = first - 1; done < last;) {
      const before = done;
      for await (const { events: all, time } of await this.#fetch(done, (window) => this.#fileAfter(window, before))) {
        const events = within(all, { first: before + 1, last });
        if (events.length === 0) continue;
        yield { events, ...(time && { time }) };
        done = revisionOf(events.at(-1)!);
        if (done >= last) return;
      }
      if (done === before) throw new BackupError('UNKNOWN_POINT', `the backup lacks revision ${done + 1}`);
    }
  }

  /** The contents of the file that has the next revision. */
  async #fileAfter({ first, fulls, segments }: RecoveryWindow, revision: number): Promise<AsyncIterable<Events>> {
    // After a gap, the first changes are those in the history of the snapshot.
    if (revision < first.revision) return snapshotEvents(await this.#snapshotOf(fulls[0]!), revision);
    const segment = segments.find(({ to }) => to.revision > revision);
    if (segment === undefined) throw new BackupError('UNKNOWN_POINT', `the backup lacks revision ${revision + 1}`);
    const { name } = segment.file;
    if (!this.#segments.has(name)) this.#segments.set(name, await this.#reader.copy(segment, this.#scratch));
    return segmentEvents(segment, this.#segments.get(name)!);
  }

  async #snapshotOf(full: FullSnapshot): Promise<SnapshotReader> {
    const { name } = full.file;
    if (!this.#snapshots.has(name)) {
      const opened = await this.#reader.openSnapshot(full);
      const reader = await SnapshotReader.open(opened.file).catch(async (error: unknown) => {
        await opened[Symbol.asyncDispose]();
        throw error;
      });
      this.#snapshots.set(name, { reader, opened });
    }
    return this.#snapshots.get(name)!.reader;
  }

  /**
   * The service merges and prunes files meanwhile. So if one cannot be read, the backup is listed again.
   * @param revision  from which on the files are needed
   */
  async #fetch<T>(revision: number, fetch: (window: RecoveryWindow) => Promise<T>): Promise<T> {
    for (;;) {
      try {
        return await fetch(this.#window);
      } catch (error) {
        if (!isDamage(error) || this.#damage.has(error.file)) throw error;
        this.#damage.set(error.file, error.message);
        const window = findRecoveryWindows(withDamage(await readCatalog(this.#reader.options), this.#damage)).find(
          (each) =>
            each.chain === this.#window.chain &&
            keysSinceOf(each).revision <= revision &&
            each.last.revision >= this.span.last,
        );
        if (window === undefined) throw error;
        this.#window = window;
      }
    }
  }
}

async function* snapshotEvents(snapshot: SnapshotReader, after: number): AsyncGenerator<Events, void, undefined> {
  for await (const events of snapshot.changesAfter(after)) yield { events };
}

async function* segmentEvents(segment: Segment, extent: Extent): AsyncGenerator<Events, void, undefined> {
  for await (const entry of readSegment(segment, extent)) {
    if (entry.kind !== 'changes') continue;
    const { earliestMs, latestMs } = timesOf(entry, segment.from, segment.to);
    const period = earliestMs < latestMs && { earliest: new Date(earliestMs) };
    yield { events: entry.events, time: { date: new Date(latestMs), isUpperBound: false, ...period } };
  }
}

function within(events: readonly kv.Event[], { first, last }: RevisionSpan): readonly kv.Event[] {
  return events.filter((event) => revisionOf(event) >= first && revisionOf(event) <= last);
}

function versionsOf(events: readonly kv.Event[], isWanted: Filter): readonly Version[] {
  return events.flatMap((event) => {
    const { key: bytes, value, createRevision, modRevision, lease } = event.kv!;
    const key = toLatin1(bytes);
    // The row that raises the revision of a restored store has no key.
    if (key === '' || !isWanted(key)) return [];
    const isDeleted = isDelete(event);
    return { key, value: toLatin1(value), createRevision, modRevision, lease: leaseHexOf(lease), isDeleted };
  });
}

function revisionOf(event: kv.Event): number {
  return event.kv!.modRevision;
}

function isDelete({ type }: kv.Event): boolean {
  return type === kv.Event_EventType.DELETE;
}
