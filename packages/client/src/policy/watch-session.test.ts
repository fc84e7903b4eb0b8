import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { WatchHead } from '../wire/watch-response.js';
import { WatchSession } from './watch-session.js';

/** A response with the events of the revisions from `first` to `last`. */
interface Response extends WatchHead {
  readonly first: number;
  readonly last: number;
}

interface Served {
  readonly id: number;
  /** The requested start revision; 0 if there is none. */
  readonly start: number;
  next: number;
  /** The response to its creation was sent. No event precedes it. */
  isKnown: boolean;
}

const QUIET = {
  created: false,
  canceled: false,
  compactRevision: 0,
  reason: '',
  hasEvents: false,
  first: 0,
  last: 0,
} as const;

/**
 * A worst-case server within the protocol. Each revision has one event for every watch. Responses and events have
 * separate queues, so that one may overtake the other.
 */
class Server {
  revision = 1;
  /** The oldest revision there is. */
  compacted = 0;
  readonly #choosesIds: boolean;
  #watches: Served[] = [];
  #responses: Response[] = [];
  #events: Response[] = [];
  /** Canceled by a compaction. */
  readonly #ended: Set<Served> = new Set();

  constructor(choosesIds: boolean) {
    this.#choosesIds = choosesIds;
  }

  create(id: number, next: number): void {
    const watch = {
      id: this.#choosesIds ? 1000 - id : id,
      start: next,
      next: next || this.revision + 1,
      isKnown: false,
    };
    this.#watches.push(watch);
    this.#responses.push({ ...QUIET, watchId: watch.id, created: true, revision: this.revision });
  }

  cancel(id: number): void {
    this.#watches = this.#watches.filter((watch) => watch.id !== id);
    this.#responses.push({ ...QUIET, watchId: id, canceled: true, revision: this.revision });
  }

  progress(): void {
    if (this.#watches.length === 0) return;
    if (this.#watches.some(({ start, next }) => next <= this.revision || start > this.revision)) return;
    this.#events.push({ ...QUIET, watchId: -1, revision: this.revision });
  }

  /** Sends up to `count` revisions to each unsynced watch. */
  work(count: number): void {
    for (const watch of [...this.#watches]) {
      if (watch.next < this.compacted) {
        this.#watches.splice(this.#watches.indexOf(watch), 1);
        this.#ended.add(watch);
        const end = { canceled: true, revision: 0, compactRevision: this.compacted };
        this.#events.push({ ...QUIET, ...end, watchId: watch.id });
        continue;
      }
      const last = Math.min(this.revision, watch.next + count - 1);
      if (last < watch.next) continue;
      this.#events.push({
        ...QUIET,
        watchId: watch.id,
        hasEvents: true,
        revision: this.revision,
        first: watch.next,
        last,
      });
      watch.next = last + 1;
    }
  }

  /** @returns the next response, if any */
  nextResponse(responsesFirst: boolean): Response | undefined {
    const response = this.#responses[0];
    const event = this.#events.find(({ watchId }) => watchId === -1 || this.#isKnown(watchId));
    if (response !== undefined && (responsesFirst || event === undefined)) {
      this.#responses.shift();
      const watch = [...this.#watches, ...this.#ended].find(({ id }) => id === response.watchId);
      if (watch !== undefined && response.created) watch.isKnown = true;
      return response;
    }
    if (event !== undefined) this.#events.splice(this.#events.indexOf(event), 1);
    return event;
  }

  /** Closes the stream and drops everything on its way. */
  cut(): void {
    this.#watches = [];
    this.#responses = [];
    this.#events = [];
    this.#ended.clear();
  }

  #isKnown(id: number): boolean {
    return [...this.#watches, ...this.#ended].some((watch) => watch.id === id && watch.isKnown);
  }
}

/** A watch and the events it has received. */
class Reader {
  next: number;
  /** All events up to this revision were received. */
  known = 0;

  constructor(from: number) {
    this.next = from;
  }

  /** Checks that no event is missing or duplicate. */
  take(first: number, last: number): void {
    expect(first).toBe(this.next);
    this.next = last + 1;
    this.known = last;
  }
}

type Step = readonly [
  what: 'add' | 'change' | 'compact' | 'cut' | 'listen' | 'pause' | 'progress' | 'remove' | 'resume' | 'work',
  n: number,
];

const step = fc.tuple(
  fc.constantFrom<Step[0][]>(
    'add',
    'change',
    'change',
    'compact',
    'cut',
    'listen',
    'listen',
    'listen',
    'listen',
    'pause',
    'progress',
    'remove',
    'resume',
    'work',
    'work',
  ),
  fc.nat(9),
);

function play(steps: readonly Step[], choosesIds: boolean): void {
  const server = new Server(choosesIds);
  const session = new WatchSession<Reader>();
  const readers: Reader[] = [];
  const flush = (): void => {
    for (const request of session.requests()) {
      if (request.kind === 'create') {
        expect([request.watch.next, request.watch.next - 1]).toContain(request.next);
        server.create(request.id, request.next);
      } else if (request.kind === 'cancel') server.cancel(request.id);
      else server.progress();
    }
  };
  const listen = (responsesFirst: boolean): boolean => {
    const response = server.nextResponse(responsesFirst);
    if (response === undefined) return false;
    const update = session.received(response);
    if (update.kind === 'created' && update.watch.next === 0) update.watch.next = update.revision + 1;
    if (update.kind === 'events') {
      const first = Math.max(response.first, update.next);
      if (first <= response.last) update.watch.take(first, response.last);
      session.delivered(update.watch, response.last);
    }
    if (update.kind === 'progress') {
      for (const watch of update.watches) {
        // A covered watch has received all earlier events.
        expect(watch.next).toBeGreaterThan(update.revision);
        watch.known = Math.max(watch.known, update.revision);
      }
    }
    if (update.kind === 'ended') {
      expect(update.watch.next).toBeLessThan(server.compacted);
      readers.splice(readers.indexOf(update.watch), 1);
    }
    flush();
    return true;
  };
  for (const [what, n] of steps) {
    const reader = readers[n % Math.max(readers.length, 1)];
    if (what === 'add') {
      const added = new Reader(n % 2 === 0 ? 0 : Math.max(1, server.revision - n));
      readers.push(added);
      session.add(added, added.next);
    } else if (what === 'change') server.revision += 1 + (n % 3);
    else if (what === 'compact') server.compacted = server.revision - (n % 3);
    else if (what === 'listen') listen(n % 2 === 0);
    else if (what === 'work') server.work(1 + n);
    else if (what === 'progress') session.requestProgress();
    else if (what === 'cut') {
      server.cut();
      session.streamClosed();
    } else if (reader !== undefined) {
      session[what](reader);
      if (what === 'remove') readers.splice(readers.indexOf(reader), 1);
    }
    flush();
  }
  // Without further faults, progress notifications reach the latest revision.
  for (const reader of readers) session.resume(reader);
  const settle = (): void => {
    flush();
    do server.work(100);
    while (listen(true));
  };
  settle();
  for (let i = 0; i <= steps.length; i++) {
    session.requestProgress();
    settle();
  }
  for (const reader of readers) expect(reader.known).toBe(server.revision);
  server.revision++;
  settle();
  for (const reader of readers) expect(reader.next).toBe(server.revision + 1);
}

/** A watch with a past revision is created after a progress request, but its response arrives first. */
const OVERTAKEN: Step[] = [
  ['progress', 0],
  ['add', 0],
  ['listen', 0],
  ['add', 1],
];

/** A synced watch is created again one revision earlier, which is compacted. */
const COMPACTED: Step[] = [
  ['add', 0],
  ['listen', 0],
  ['cut', 0],
  ['listen', 0],
  ['progress', 0],
  ['change', 0],
  ['compact', 0],
  ['work', 9],
];

describe('watches on a stream that is closed repeatedly', () => {
  it.each([false, true])('receive each event once (the server chooses ids: %s)', async (choosesIds) => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => play(steps, choosesIds)),
      { numRuns: 500, examples: [[OVERTAKEN], [COMPACTED]] },
    );
  });
});

it('the progress of a member that lags behind does not make a watch repeat events', () => {
  const session = new WatchSession<string>();
  session.add('watch', 10);
  session.requests();
  session.received({ ...QUIET, created: true, watchId: 1, revision: 5 });
  session.received({ ...QUIET, watchId: 1, revision: 6 });
  session.streamClosed();
  expect(session.requests()).toMatchObject([{ kind: 'create', next: 10 }]);
});

describe('behind a proxy that chooses the ids', () => {
  const COMPACTION = { ...QUIET, canceled: true, compactRevision: 8, watchId: 0, revision: 0 };

  function withActiveWatch(): WatchSession<string> {
    const session = new WatchSession<string>();
    session.add('old', 2);
    session.requests();
    session.received({ ...QUIET, created: true, watchId: 0, revision: 9 });
    return session;
  }

  it('a compacted watch is canceled before the next one is created', () => {
    const session = withActiveWatch();
    expect(session.received(COMPACTION)).toMatchObject({ kind: 'ended' });
    session.add('new', 10);
    expect(session.requests()).toMatchObject([{ kind: 'cancel', id: 0 }, { kind: 'create' }]);
  });

  it('a watch whose request has crossed the report of a compaction is created again', () => {
    const session = withActiveWatch();
    session.add('new', 10);
    session.requests();
    session.received(COMPACTION);
    session.requests();
    expect(session.received({ ...QUIET, created: true, watchId: 1, revision: 10 })).toEqual({ kind: 'none' });
    expect(session.requests()).toMatchObject([
      { kind: 'cancel', id: 1 },
      { kind: 'create', watch: 'new', next: 10 },
    ]);
  });
});

it('thousands of watches are created a part at a time, so that other streams do not wait behind them', () => {
  const session = new WatchSession<number>();
  for (let watch = 0; watch < 5_000; watch++) session.add(watch, 0);
  const created: unknown[] = [];
  for (let requests = session.requests(); requests.length > 0; requests = session.requests()) {
    expect(requests.length).toBeLessThan(session.size / 4);
    for (const request of requests) {
      if (request.kind !== 'create') continue;
      created.push(request.watch);
      session.received({ ...QUIET, created: true, watchId: request.id, revision: 1 });
    }
  }
  expect(created).toEqual(session.watches);
});
