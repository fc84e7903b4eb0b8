/**
 * A fixed sequence of log operations with a fault at each operation: an I/O error, a full disk, a power cut, and
 * another power cut during the recovery. In every case, the next start must find everything that was acknowledged, and
 * nothing that was not appended.
 */
import { noopLogger, SeededRandom } from '@kontiki/std';
import { failNth } from '@kontiki/std/internal';
import { MemoryFileSystem, type Operation, type PowerCutMode } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import { Wal } from '../src/index.js';
import { collect, options, record, text } from './support.js';

const TEARS: readonly PowerCutMode[] = ['lost', 'kept', 'bytes', 'sectors'];

class Life {
  readonly appended: string[] = [];
  acknowledged = 0;
  released = 0;
  readonly warnings: string[] = [];

  constructor(readonly disk: MemoryFileSystem) {}

  /** Throws the same errors as the disk. */
  async live(): Promise<void> {
    let wal = await Wal.create(this.#options());
    for (let round = 0; round < 2; round++) {
      await this.#append(wal, true, 'a', 'b'.repeat(300));
      await this.#append(wal, false, 'c');
      await Promise.all([this.#append(wal, true, 'd'.repeat(700)), this.#append(wal, true, 'e')]);
      await this.#append(wal, true, 'f'.repeat(400));
      await wal.verify();
      this.released = this.acknowledged - 2;
      await wal.releaseBefore(this.released);
      await wal.close();
      ({ wal } = await Wal.open(this.#options()));
    }
    await this.#append(wal, true, 'last');
    await wal.close();
  }

  /** What a start after the fault must find on the disk. */
  async requireIntact(disk: MemoryFileSystem, when: string): Promise<void> {
    let wal: Wal;
    try {
      const opened = await Wal.open(this.#options(disk));
      wal = opened.wal;
      const found = (await collect(opened.records)).map(text);
      const first = found.length === 0 ? this.released : this.appended.indexOf(found[0]!);
      expect(first, when).toBeLessThanOrEqual(this.released);
      expect(found, when).toEqual(this.appended.slice(first, first + found.length));
      expect(first + found.length, when).toBeGreaterThanOrEqual(this.acknowledged);
    } catch (error) {
      expect((error as { code?: unknown }).code, `${when}: ${String(error)}`).toBe('WAL_MISSING');
      expect(this.acknowledged, when).toBe(0);
      wal = await Wal.create(this.#options(disk));
    }
    await wal.append([record(2, 'goes on')], { sync: true, nextPosition: this.appended.length + 1 });
    await wal.verify();
    await wal.close();
  }

  #options(disk = this.disk) {
    const logger = { ...noopLogger, warn: (message: string) => void this.warnings.push(message) };
    return options(disk, { segmentBytes: 1000, from: this.released, logger });
  }

  async #append(wal: Wal, sync: boolean, ...datas: string[]): Promise<void> {
    // Each text is unique, since it begins with its number.
    const records = datas.map((data, i) => record(2, `${this.appended.length + i} ${data}`));
    this.appended.push(...records.map(text));
    const position = this.appended.length;
    await wal.append(records, { sync, nextPosition: position });
    if (sync) this.acknowledged = Math.max(this.acknowledged, position);
  }
}

async function untilTrouble(life: Life): Promise<unknown> {
  return life.live().then(
    () => undefined,
    (error: unknown) => error,
  );
}

describe('a log on a faulty disk', () => {
  it.each(['EIO', 'ENOSPC'])('loses no acknowledged record after a single %s in any operation', async (code) => {
    let struck = 0;
    for (let nth = 1; ; nth++) {
      const life = new Life(new MemoryFileSystem());
      const fail = failNth(nth, () => true, code);
      life.disk.before = fail;
      const error = await untilTrouble(life);
      if (!fail.hit()) break;
      struck += Number(error !== undefined);
      const seed = new SeededRandom(nth);
      const next = nth % 2 === 0 ? life.disk.restart() : life.disk.powerCut(seed, TEARS[seed.int(4)]!);
      await life.requireIntact(next, `${code} at operation ${nth}`);
    }
    expect(struck).toBeGreaterThan(50);
  });

  it('retries no datasync: the first that fails is the last of its log', async () => {
    const isSync = ({ kind }: Operation): boolean => kind === 'datasync';
    let swept = 0;
    for (let nth = 1; ; nth++, swept++) {
      const life = new Life(new MemoryFileSystem());
      const fail = failNth(nth, isSync);
      let syncs = 0;
      life.disk.before = (operation) => {
        syncs += Number(isSync(operation));
        return fail(operation);
      };
      const error = await untilTrouble(life);
      if (!fail.hit()) break;
      if (error === undefined) {
        // The sync after the marker that `close` adds, when all records are durable already.
        expect(life.warnings, `datasync ${nth}`).toEqual(['cannot write the sync marker at the end of the log']);
      } else expect(syncs).toBe(nth);
      // Acknowledged records must not be lost even if the machine continues and treats failed pages as written.
      const alive = life.disk.restart();
      await life.requireIntact(alive, `datasync ${nth}`);
      life.appended.push('2:goes on');
      life.acknowledged = life.appended.length;
      const { wal, records } = await Wal.open(options(alive.powerCut(new SeededRandom(nth), 'lost')));
      expect((await collect(records)).map(text).at(-1)).toBe('2:goes on');
      await wal.close();
    }
    expect(swept).toBeGreaterThan(10);
  });

  it('stops on a full disk of any size, and continues when there is space again', async () => {
    const ends = new Set<unknown>();
    for (let capacity = 0; capacity < 8000; capacity += 61) {
      const life = new Life(new MemoryFileSystem());
      life.disk.capacityBytes = capacity;
      const error = await untilTrouble(life);
      ends.add((error as { code?: unknown } | undefined)?.code);
      const next = life.disk.restart();
      next.capacityBytes = Number.POSITIVE_INFINITY;
      await life.requireIntact(next, `capacity ${capacity}`);
    }
    expect(ends).toEqual(new Set(['WAL_NO_SPACE', undefined]));
  });

  it('survives a power cut before any operation, and another during the recovery', async () => {
    let cuts = 0;
    for (let nth = 1; ; nth++) {
      const life = new Life(new MemoryFileSystem());
      let left: MemoryFileSystem | undefined;
      const seed = new SeededRandom(nth);
      life.disk.before = ({ number }) => {
        if (number === nth) left = life.disk.powerCut(seed, TEARS[nth % 4]!);
      };
      await untilTrouble(life);
      if (left === undefined) break;
      cuts++;
      // Once more, at a few points of the recovery.
      for (let again = 1 + seed.int(4); again < 30; again += 1 + seed.int(9)) {
        let leftAgain: MemoryFileSystem | undefined;
        const recovering: MemoryFileSystem = left;
        recovering.before = ({ number }) => {
          if (number === again) leftAgain = recovering.powerCut(seed, TEARS[seed.int(4)]!);
        };
        await Wal.open(options(recovering, { segmentBytes: 1000, from: life.released })).catch(() => {});
        left = leftAgain ?? recovering.powerCut(seed, 'any');
      }
      await life.requireIntact(left, `power cut at operation ${nth}`);
    }
    expect(cuts).toBeGreaterThan(80);
  });
});
