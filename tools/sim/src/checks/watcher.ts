import { checkWatch, type WatchCommit, type WatchEvent } from '@kontiki/sim';
import type { World } from '../world/world.js';
import { type Change, type KeyModel, print, type Span, type Version } from './key-model.js';

export interface WatcherOptions {
  readonly name: string;
  readonly span: Span;
  /** The first revision that it must get. */
  readonly from: number;
  readonly hasPuts?: boolean;
  readonly hasDeletes?: boolean;
  readonly hasPrevious?: boolean;
}

/** Checks what one watcher receives, as it arrives: every event in order and once, and only true progress. */
export class Watcher {
  readonly #world: Pick<World, 'fail'>;
  readonly #keys: KeyModel;
  readonly #options: WatcherOptions;
  /** All events before this revision were received. */
  #next: number;
  #lastEventRevision = 0;

  constructor(world: Pick<World, 'fail'>, keys: KeyModel, options: WatcherOptions) {
    this.#world = world;
    this.#keys = keys;
    this.#options = options;
    this.#next = options.from;
  }

  /** @param changes  none for a progress notification */
  received(headerRevision: number, changes: readonly Change[]): void {
    if (headerRevision > this.#keys.revision) return this.#fail(`revision ${headerRevision} does not exist`);
    if (changes.length === 0 && headerRevision < this.#lastEventRevision) {
      return this.#fail(`progress at ${headerRevision} comes after an event of ${this.#lastEventRevision}`);
    }
    const lastRevision = changes.at(-1)?.now.modRevision ?? headerRevision;
    const [problem] = this.#violations(lastRevision, [
      { headerRevision, events: changes.map(({ now }) => eventOf(now)) },
    ]);
    if (problem !== undefined) return this.#world.fail('watches', problem);
    for (const change of changes) this.#checkPrevious(change);
    if (changes.length > 0) this.#lastEventRevision = lastRevision;
    this.#next = Math.max(this.#next, lastRevision + 1);
  }

  /** It was cancelled because the revisions before this one are compacted. */
  compacted(revision: number): void {
    if (revision > this.#next && revision <= this.#keys.compactedRevision) return;
    this.#fail(`it needs revision ${this.#next}, and is cancelled for a compaction at ${revision}`);
  }

  /** The first event that it has not received, if there is one. */
  get missing(): string | undefined {
    return this.#violations(this.#keys.revision, [])[0];
  }

  #violations(to: number, answers: readonly { headerRevision: number; events: WatchEvent[] }[]): readonly string[] {
    const { name, span, hasPuts = true, hasDeletes = true } = this.#options;
    const from = this.#next;
    const log: WatchCommit[] = [];
    for (let revision = from; revision <= to; revision++) {
      const changes = (this.#keys.changes[revision] ?? []).filter(({ now }) =>
        now.version > 0 ? hasPuts : hasDeletes,
      );
      log.push({ revision, events: changes.map(({ now }) => eventOf(now)) });
    }
    return checkWatch(log, { name, ...span, sessions: [{ from, answers }], completeTo: to }).map(({ text }) => text);
  }

  #checkPrevious({ now, before }: Change): void {
    const { changes, compactedRevision } = this.#keys;
    const known = changes[now.modRevision]!.find((each) => each.now.key === now.key)!.before;
    const expected = this.#options.hasPrevious === true ? known : undefined;
    // A compaction at the revision of an event takes the version before it.
    if (before === undefined && compactedRevision >= now.modRevision) return;
    if ((before && print(before)) === (expected && print(expected))) return;
    this.#fail(`${print(now)} comes after ${before && print(before)}, not after ${expected && print(expected)}`);
  }

  #fail(text: string): void {
    this.#world.fail('watches', `watcher ${this.#options.name}: ${text}`);
  }
}

const events = new WeakMap<Version, WatchEvent>();

function eventOf(version: Version): WatchEvent {
  let event = events.get(version);
  if (event === undefined) {
    event = { revision: version.modRevision, key: version.key, text: version.version > 0 ? print(version) : 'deleted' };
    events.set(version, event);
  }
  return event;
}
