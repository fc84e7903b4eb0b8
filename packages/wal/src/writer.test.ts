import { Deferred, type File, noopLogger, SeededRandom } from '@kontiki/std';
import { failNth } from '@kontiki/std/internal';
import { MemoryFileSystem, type Operation } from '@kontiki/std/testing';
import { beforeEach, describe, expect, it } from 'vitest';
import { decodeSegment } from '../test/naive-decoder.js';
import { DIRECTORY, options, readAll, record, withDurableWrites } from '../test/support.js';
import type { OpenOptions } from './options.js';
import { Wal } from './wal.js';

const FIRST = `${DIRECTORY}/0000000000000000-0000000000000000.wal`;
const sync = { sync: true, nextPosition: 0 };
const noSync = { sync: false, nextPosition: 0 };

let disk: MemoryFileSystem;
let log: string[];

beforeEach(() => {
  disk = new MemoryFileSystem();
  log = [];
});

const isData = ({ kind }: Operation): boolean => kind === 'write' || kind === 'datasync';

/** Small segments, so that the preallocation is written early and does not affect the tests. */
async function create(more: Partial<OpenOptions> = {}): Promise<Wal> {
  const wal = await Wal.create(options(disk, { segmentBytes: 4096, ...more }));
  await wal.append([record(1, 'first')], sync);
  disk.before = (operation) => void (isData(operation) && log.push(operation.kind));
  return wal;
}

/** Records when an append settles. */
function note(name: string, append: Promise<void>): Promise<void> {
  return append.then(
    () => void log.push(name),
    (error) => void log.push(`${name}: ${error.code}`),
  );
}

describe('group commit', () => {
  it('writes and syncs once for all appends of one iteration', async () => {
    const wal = await create();
    await Promise.all(['a', 'b', 'c'].map((name) => note(name, wal.append([record(2, name)], sync))));
    expect(log).toEqual(['write', 'datasync', 'a', 'b', 'c']);
  });

  it('lets everything that arrives during a datasync go together in the next', async () => {
    const wal = await create();
    const slow = new Deferred<void>();
    let waits = true;
    disk.before = async (operation) => {
      if (!isData(operation)) return;
      log.push(operation.kind);
      if (operation.kind === 'datasync' && waits) await slow.promise;
    };
    const first = note('first', wal.append([record(2, 'first')], sync));
    await tick();
    const rest = Array.from({ length: 100 }, (_, i) => note(`${i}`, wal.append([record(2, `${i}`)], sync)));
    await tick();
    expect(log).toEqual(['write', 'datasync']);
    waits = false;
    slow.resolve();
    await Promise.all([first, ...rest]);
    expect(log).toEqual(['write', 'datasync', 'first', 'write', 'datasync', ...rest.map((_, i) => `${i}`)]);
    await wal.close();
    const { texts } = await readAll(disk);
    expect(texts).toEqual(['1:first', '2:first', ...rest.map((_, i) => `2:${i}`)]);
  });

  it('includes callers that append again immediately in the next batch', async () => {
    const wal = await create();
    let batches = 0;
    disk.before = ({ kind }) => void (kind === 'datasync' && batches++);
    const caller = async (): Promise<void> => {
      for (let i = 0; i < 10; i++) await wal.append([record(2, 'x')], sync);
    };
    await Promise.all(Array.from({ length: 16 }, caller));
    expect(batches).toBeLessThanOrEqual(11);
  });

  it('blocks on the datasync of a single append if `allowBlockingSync` permits it', async () => {
    const open = disk.open.bind(disk);
    const here: boolean[] = [];
    disk.open = async (path, mode) => {
      const file = await open(path, mode);
      const datasync = (now?: boolean): Promise<void> => {
        here.push(now === true);
        return file.datasync();
      };
      return { ...file, datasync };
    };
    let isCalm = true;
    const wal = await create({ allowBlockingSync: () => isCalm });
    here.length = 0;
    const append = (): Promise<void> => wal.append([record(2, 'x')], sync);
    await append();
    await Promise.all([append(), append()]);
    isCalm = false;
    await append();
    expect(here).toEqual([true, false, false]);
  });

  it('starts the next datasync before the callers of the last batch continue', async () => {
    const open = disk.open.bind(disk);
    disk.open = async (path, mode) => {
      const file = await open(path, mode);
      // Like a real file with little data: it is written when the call returns.
      return { ...file, write: (chunks, position) => void file.write(chunks, position) };
    };
    const wal = await create();
    const slow = new Deferred<void>();
    disk.before = async ({ kind }) => {
      if (kind !== 'datasync') return;
      log.push(kind);
      await slow.promise;
    };
    const first = wal.append([record(2, 'first')], sync);
    await tick();
    const waiting = wal.append([record(2, 'waiting')], sync);
    slow.resolve();
    // Like raft, which is informed through the promise of its log's owner.
    const kept = async (): Promise<void> => await first;
    await kept().then(() => log.push('work'));
    expect(log).toEqual(['datasync', 'datasync', 'work']);
    await waiting;
  });

  it('splits large amounts into several batches, in order', async () => {
    const wal = await Wal.create(options(disk));
    await wal.append([], sync);
    disk.before = (operation) => void (isData(operation) && log.push(operation.kind));
    const large = (): Promise<void> => wal.append([record(2, new Uint8Array(3 << 20))], sync);
    await Promise.all([note('a', large()), note('b', large())]);
    expect(log.filter((line) => line !== 'write')).toEqual(['datasync', 'a', 'datasync', 'b']);
  });

  it('resolves unsynced appends after the write, but never before earlier appends', async () => {
    const wal = await create();
    disk.before = (operation) => {
      if (isData(operation)) log.push(operation.kind);
      return operation.kind === 'datasync' ? tick() : undefined;
    };
    await Promise.all([
      note('a', wal.append([record(2, 'a')], noSync)),
      note('B', wal.append([record(2, 'B')], sync)),
      note('c', wal.append([record(2, 'c')], noSync)),
    ]);
    expect(log).toEqual(['write', 'datasync', 'a', 'B', 'c']);
    log = [];
    await note('d', wal.append([record(2, 'd')], noSync));
    expect(log).toEqual(['write', 'd']);
  });

  it('an empty append makes all earlier ones durable', async () => {
    const wal = await create();
    await wal.append([record(2, 'a')], noSync);
    await wal.append([], noSync);
    log = [];
    await wal.append([], sync);
    expect(log).toEqual(['datasync']);
    await wal.append([], sync);
    expect(log).toEqual(['datasync']);
  });

  it('never syncs if `sync` is false', async () => {
    const wal = await create({ sync: false });
    await wal.append([record(2, 'a')], sync);
    await wal.close();
    expect(log).toEqual(['write']);
    disk = disk.restart();
    expect((await readAll(disk, { sync: false })).texts).toEqual(['1:first', '2:a']);
  });

  it('records metrics', async () => {
    const seconds: string[] = [];
    let written = 0;
    let now = 0;
    const wal = await create({
      clock: { ...options(disk).clock, monotonic: () => (now += 500) },
      fsyncSeconds: { observe: (value) => seconds.push(`fsync ${value}`) },
      writeSeconds: { observe: (value) => seconds.push(`write ${value}`) },
      writtenBytes: { add: (bytes = 1) => (written += bytes) },
    });
    written = 0;
    seconds.length = 0;
    await wal.append([record(2, 'hello')], sync);
    expect(seconds).toEqual(['write 0.5', 'fsync 0.5']);
    // A sync marker, and a frame of 8 + 2 + 6 + 2 + 5 bytes.
    expect(written).toBe(16 + 24);
  });
});

describe('durable writes', () => {
  it('need no datasync, in new segments and after opening, and count as fsyncs', async () => {
    const fileSystem = withDurableWrites(disk, (kind) => log.push(kind));
    let fsyncs = 0;
    const given = options(fileSystem, { segmentBytes: 200, fsyncSeconds: { observe: () => void fsyncs++ } });
    await (await Wal.create(given)).close();
    const { wal } = await Wal.open(given);
    log = [];
    fsyncs = 0;
    for (let i = 0; i < 20; i++) await wal.append([record(2, `record ${i}`)], sync);
    expect(wal.segments.length).toBeGreaterThan(2);
    expect([new Set(log), fsyncs]).toEqual([new Set(['write']), 20]);
    expect((await readAll(disk.powerCut(new SeededRandom(1), 'lost'))).texts).toHaveLength(20);
  });

  it('are not asked for by a log that does not sync', async () => {
    const fileSystem = withDurableWrites(disk, (kind) => log.push(kind));
    await (await Wal.create(options(fileSystem, { sync: false }))).close();
    const { wal } = await Wal.open(options(fileSystem, { sync: false }));
    await wal.append([record(2, 'a')], sync);
    await wal.close();
    expect(log).toEqual([]);
  });

  it('of zeros leave alone another file that has got the name of the segment', async () => {
    const wal = await Wal.create(
      options(
        withDurableWrites(disk, () => {}),
        { segmentBytes: 4096 },
      ),
    );
    await disk.rename(FIRST, `${DIRECTORY}/moved`);
    const other = await disk.open(FIRST, 'create');
    await other.write([new Uint8Array(1000).fill(7)], 0);
    await wal.append([record(2, 'a')], sync);
    await wal.close();
    const content = new Uint8Array(await other.size());
    await other.read(content, 0);
    expect(content).toEqual(new Uint8Array(1000).fill(7));
  });

  it('of zeros have a descriptor of their own, which cannot take the error of records', async () => {
    const [ofZeros, ofRecords] = [new Set<File>(), new Set<File>()];
    const fileSystem = withDurableWrites(disk, (kind, file, bytes) => {
      if (kind === 'write') (bytes!.every((byte) => byte === 0) ? ofZeros : ofRecords).add(file);
    });
    const wal = await Wal.create(options(fileSystem, { segmentBytes: 4096 }));
    await wal.append([record(2, 'a')], sync);
    await tick();
    expect([ofZeros.size, ofRecords.size, new Set([...ofZeros, ...ofRecords]).size]).toEqual([1, 1, 2]);
    expect(disk.contents(FIRST)).toHaveLength(4096);
    await expect([...ofZeros][0]!.size()).rejects.toMatchObject({ code: 'EBADF' });
  });

  it('of zeros follow small pieces that are not synced, so the device gets one request', async () => {
    const durable: number[] = [];
    const fileSystem = withDurableWrites(disk, (_kind, _file, bytes) => void durable.push(bytes!.length));
    const wal = await Wal.create(options(fileSystem, { segmentBytes: 1 << 20 }));
    disk.before = (operation) => void (isData(operation) && log.push(operation.kind));
    await wal.append([record(2, 'a')], sync);
    await tick();
    expect(disk.contents(FIRST)).toHaveLength(1 << 20);
    expect([durable.length, log.filter((kind) => kind === 'datasync').length]).toEqual([2, 2]);
    expect(log.filter((kind) => kind === 'write').length).toBeGreaterThan(10);
  });

  it.each([
    ['writes without a pause', 0, false],
    ['is idle most of the time', 100, true],
  ])('of zeros follow pieces only if there is time for them: a log that %s', async (_name, pauseMs, hasPieces) => {
    let now = 0;
    let durableWrites = 0;
    const fileSystem = withDurableWrites(disk, () => {
      durableWrites++;
      now += 1;
    });
    const clock = { ...options(disk).clock, monotonic: () => now };
    const wal = await Wal.create(options(fileSystem, { clock, segmentBytes: 8 << 20 }));
    await wal.append([record(2, 'a')], sync);
    await tick();
    const size = disk.contents(FIRST).length;
    durableWrites = 0;
    disk.before = ({ kind }) => void (kind === 'write' && log.push(kind));
    while (disk.contents(FIRST).length === size) {
      now += pauseMs;
      await wal.append([record(2, 'b'.repeat(8000))], sync);
      await tick();
    }
    await tick();
    expect(log.length > durableWrites).toBe(hasPieces);
  });

  it('of records wait for a slow piece of zeros, also if another piece has failed', async () => {
    const wal = await Wal.create(options(withDurableWrites(disk), { segmentBytes: 1 << 20 }));
    const slow = new Deferred<void>();
    let writes = 0;
    disk.before = ({ kind }) => {
      if (kind !== 'write') return undefined;
      if (++writes === 3) throw new Error('the disk is full');
      return writes === 2 ? slow.promise : undefined;
    };
    await wal.append([record(2, 'a')], sync);
    await tick();
    const waiting = note('b', wal.append([record(2, 'b')], sync));
    await tick();
    expect(log).toEqual([]);
    slow.resolve();
    await waiting;
    await wal.close();
    expect((await readAll(disk)).texts).toEqual(['2:a', '2:b']);
  });

  it('end the log if they fail', async () => {
    const wal = await create({ fileSystem: withDurableWrites(disk) });
    await tick();
    disk.before = failNth(1, ({ kind }) => kind === 'datasync');
    await note('a', wal.append([record(2, 'a')], sync));
    await note('b', wal.append([record(2, 'b')], sync));
    expect(log.slice(-2)).toEqual(['a: WAL_POISONED', 'b: WAL_POISONED']);
  });
});

describe('a sync marker', () => {
  const marks = (): number => decodeSegment(disk.contents(FIRST), 0).records.filter(({ type }) => type === 4n).length;

  it('precedes a batch only if everything before it is durable', async () => {
    const wal = await create();
    const before = marks();
    await wal.append([record(2, 'a')], noSync);
    expect(marks()).toBe(before + 1);
    await wal.append([record(2, 'b')], noSync);
    await wal.append([record(2, 'c')], sync);
    expect(marks()).toBe(before + 1);
    await wal.append([record(2, 'd')], noSync);
    expect(marks()).toBe(before + 2);
    await wal.close();
    expect(marks()).toBe(before + 3);
  });

  it('is not repeated when the log is opened and closed', async () => {
    await (await create()).close();
    const before = marks();
    for (let i = 0; i < 3; i++) await (await Wal.open(options(disk))).wal.close();
    expect(marks()).toBe(before);
  });

  it('is never written without syncing', async () => {
    const wal = await create({ sync: false });
    for (let i = 0; i < 3; i++) await wal.append([record(2, 'a')], sync);
    await wal.close();
    expect(marks()).toBe(1);
  });
});

it('rejects text as data, and continues', async () => {
  const log = await Wal.create(options(new MemoryFileSystem()));
  const text = { type: 2, data: 'text' as unknown as Uint8Array };
  expect(() => log.append([record(2, 'a'), text], sync)).toThrow(
    'the data of a record must be a Uint8Array, not string',
  );
  await log.append([record(2, 'b')], sync);
  expect(await log.verify()).toMatchObject({ records: 1 });
  await log.close();
});

describe('failure', () => {
  it.each(['write', 'datasync'])(
    'of a %s rejects that append and all waiting and later ones, and nothing is retried',
    async (kind) => {
      const wal = await create();
      await wal.append([record(2, 'safe')], sync);
      const fail = failNth(1, (operation) => operation.kind === kind, 'EIO');
      const slow = new Deferred<void>();
      disk.before = async (operation) => {
        if (isData(operation)) log.push(operation.kind);
        if (operation.kind === kind) await slow.promise;
        await fail(operation);
      };
      log = [];
      const first = wal.append([record(2, 'a')], sync);
      const settled = note('a', first);
      await tick();
      const later = [note('b', wal.append([record(2, 'b')], sync)), note('c', wal.append([], sync))];
      slow.resolve();
      await Promise.all([settled, ...later]);
      await note('d', wal.append([record(2, 'd')], noSync));
      await expect(first).rejects.toMatchObject({ code: 'WAL_POISONED', cause: { code: 'EIO' } });
      const tried = kind === 'write' ? ['write'] : ['write', 'datasync'];
      expect(log).toEqual([...tried, ...['a', 'b', 'c', 'd'].map((name) => `${name}: WAL_POISONED`)]);
      await wal.close();
      expect(log.filter((line) => line === kind)).toHaveLength(1);
    },
  );

  it('of a datasync is not forgotten by opening again: what is read then was written again', async () => {
    const wal = await create();
    disk.before = failNth(1, ({ kind }) => kind === 'datasync');
    await expect(wal.append([record(2, 'read from memory')], sync)).rejects.toMatchObject({ code: 'WAL_POISONED' });
    // The process ends. The machine continues, and treats the lost pages as written.
    disk = disk.restart();
    const { texts, wal: again } = await readAll(disk);
    expect(texts).toEqual(['1:first', '2:read from memory']);
    await again.append([record(2, 'more')], sync);
    disk = disk.powerCut(new SeededRandom(1), 'lost');
    expect((await readAll(disk)).texts).toEqual(['1:first', '2:read from memory', '2:more']);
  });

  it('on a full disk has its own code, and acknowledged records remain readable', async () => {
    const wal = await create();
    await wal.append([record(2, 'safe')], sync);
    disk.capacityBytes = disk.contents(FIRST).length + 100;
    const all = await Promise.allSettled([
      wal.append([record(2, new Uint8Array(9000))], sync),
      wal.append([record(2, 'small')], sync),
    ]);
    for (const one of all)
      expect(one).toMatchObject({ status: 'rejected', reason: { code: 'WAL_NO_SPACE', cause: { code: 'ENOSPC' } } });
    await expect(wal.append([record(2, 'later')], sync)).rejects.toMatchObject({ code: 'WAL_NO_SPACE' });
    await wal.close();
    disk.capacityBytes = Number.POSITIVE_INFINITY;
    const { texts, wal: again } = await readAll(disk);
    expect(texts).toEqual(['1:first', '2:safe']);
    await again.append([record(2, 'after')], sync);
  });

  it('to preallocate is no failure of the log', async () => {
    const warnings: string[] = [];
    const logger = {
      debug: () => {},
      info: () => {},
      error: () => {},
      warn: (message: string) => void warnings.push(message),
    };
    const wal = await Wal.create(options(disk, { segmentBytes: 1 << 20, logger }));
    disk.capacityBytes = 5000;
    for (let i = 0; i < 10; i++) await wal.append([record(2, `small ${i}`)], sync);
    expect(warnings).toEqual(['cannot preallocate space for the log']);
    await wal.close();
    expect((await readAll(disk)).texts).toHaveLength(10);
  });
});

describe('closing', () => {
  it('waits for pending appends, rejects later ones, and is idempotent', async () => {
    const wal = await create();
    const last = note('last', wal.append([record(2, 'last')], sync));
    const closed = note('closed', wal.close());
    await note('late', wal.append([record(2, 'late')], sync));
    await Promise.all([last, closed, wal.close()]);
    expect(log).toEqual(['late: WAL_CLOSED', 'write', 'datasync', 'last', 'write', 'datasync', 'closed']);
    expect((await readAll(disk)).texts).toEqual(['1:first', '2:last']);
  });

  it('says so when the last datasync fails, and closes the file', async () => {
    const wal = await create();
    await wal.append([record(2, 'a')], noSync);
    let open = 1;
    const fail = failNth(1, ({ kind }) => kind === 'datasync');
    disk.before = (operation) => {
      if (operation.kind === 'close') open--;
      return fail(operation);
    };
    await expect(wal.close()).rejects.toMatchObject({ code: 'WAL_POISONED' });
    expect(open).toBe(0);
  });

  it('succeeds if only the last sync marker cannot be written', async () => {
    const warnings: string[] = [];
    const logger = { ...noopLogger, warn: (message: string) => void warnings.push(message) };
    const wal = await create({ logger });
    disk.before = failNth(1, ({ kind }) => kind === 'write', 'ENOSPC');
    await wal.close();
    expect(warnings).toEqual(['cannot write the sync marker at the end of the log']);
    expect((await readAll(disk)).texts).toEqual(['1:first']);
  });

  it('makes unsynced records durable', async () => {
    const wal = await create();
    await wal.append([record(2, 'a')], noSync);
    await wal.close();
    disk = disk.powerCut(new SeededRandom(1), 'lost');
    expect((await readAll(disk)).texts).toEqual(['1:first', '2:a']);
  });
});

describe('preallocated space', () => {
  it('consists of zeros, and is released when the next segment starts', async () => {
    const wal = await Wal.create(options(disk, { segmentBytes: 10_000 }));
    const blocked = new Deferred<void>();
    let writes = 0;
    disk.before = ({ kind }) => (kind === 'write' && ++writes === 2 ? blocked.promise : undefined);
    await wal.append([record(2, 'a')], sync);
    // The second write is the preallocation; an append that fits does not wait for it.
    const second = wal.append([], sync);
    await second;
    expect(writes).toBe(2);
    blocked.resolve();
    await tick();
    expect(disk.contents(FIRST)).toHaveLength(10_000);
    await wal.append([record(2, new Uint8Array(9000).fill(1))], sync);
    await wal.append([record(2, new Uint8Array(3000).fill(1))], sync);
    await wal.close();
    expect(wal.segments).toHaveLength(2);
    expect(disk.contents(FIRST)).toHaveLength(decodeSegment(disk.contents(FIRST), 0).end);
    expect((await readAll(disk)).texts).toHaveLength(3);
  });

  it('is left out while batches are large', async () => {
    const wal = await Wal.create(options(disk, { segmentBytes: 64 << 20 }));
    const zerosAfter = async (batches: number, bytes: number): Promise<number> => {
      for (let i = 0; i < batches; i++) await wal.append([record(2, new Uint8Array(bytes).fill(1))], sync);
      await tick();
      const contents = disk.contents(FIRST);
      return contents.length - decodeSegment(contents, 0).end;
    };
    expect(await zerosAfter(1, 100)).toBeGreaterThan(0);
    expect(await zerosAfter(6, 600_000)).toBe(0);
    expect(await zerosAfter(20, 100)).toBeGreaterThan(0);
    await wal.close();
    expect((await readAll(disk)).texts).toHaveLength(27);
  });

  it('of etcd, beyond `segmentBytes`, is released too', async () => {
    await (await create()).close();
    disk.alter(FIRST, (bytes) => Uint8Array.from({ length: 50_000 }, (_, i) => bytes[i] ?? 0));
    const { wal } = await Wal.open(options(disk, { segmentBytes: 1000 }));
    await wal.append([record(2, new Uint8Array(900).fill(1))], sync);
    await wal.append([record(2, 'next')], sync);
    await wal.close();
    expect(disk.contents(FIRST)).toHaveLength(decodeSegment(disk.contents(FIRST), 0).end);
    expect((await readAll(disk)).texts).toHaveLength(3);
  });

  it('never overwrites records that are written at the same time', async () => {
    const wal = await Wal.create(options(disk, { segmentBytes: 1 << 20 }));
    const blocked = new Deferred<void>();
    let writes = 0;
    disk.before = ({ kind }) => (kind === 'write' && ++writes === 2 ? blocked.promise : undefined);
    await wal.append([record(2, 'a')], sync);
    const large = wal.append([record(2, new Uint8Array(20_000).fill(7))], sync);
    await tick();
    blocked.resolve();
    await large;
    await wal.close();
    const { texts } = await readAll(disk);
    expect(texts[1]).toBe(`2:${'\x07'.repeat(20_000)}`);
  });
});

/** Waits for promises and one iteration of the event loop. */
function tick(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

describe('callbacks that throw', () => {
  const fail = (): never => {
    throw new Error('no registry');
  };

  it.each([
    ['fsyncSeconds', { fsyncSeconds: { observe: fail } }],
    ['writeSeconds', { writeSeconds: { observe: fail } }],
    ['writtenBytes', { writtenBytes: { add: fail } }],
    ['allowBlockingSync', { allowBlockingSync: fail }],
  ])('are logged once, and the log continues: %s', async (option, callbacks) => {
    const warnings: unknown[] = [];
    const logger = { ...noopLogger, warn: (_message: string, fields?: object) => void warnings.push(fields) };
    const wal = await create({ ...callbacks, logger });
    await wal.append([record(2, 'second')], sync);
    await wal.append([record(2, 'third')], sync);
    await wal.close();
    expect(warnings).toEqual([{ option, error: 'Error: no registry' }]);
    expect((await readAll(disk)).texts).toEqual(['1:first', '2:second', '2:third']);
  });

  it('have no effect on the segments, if it is head', async () => {
    let isFailing = false;
    const head = (): [] => (isFailing ? fail() : []);
    const wal = await create({ segmentBytes: 1000, head });
    isFailing = true;
    expect(() => wal.append([record(2, 'x'.repeat(1000))], sync)).toThrow('no registry');
    isFailing = false;
    await wal.append([record(2, 'second')], sync);
    await wal.append([], sync);
    expect(wal.segments).toHaveLength(1);
  });
});
