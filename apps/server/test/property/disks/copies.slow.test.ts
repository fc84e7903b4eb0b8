/**
 * Copies of a running member, put back over its directory or in its place: the member starts with a state that it had, or refuses with a remedy
 * and changes nothing. It must start wherever etcd does: if no file vanished, and its log has no other segment or snapshot than the copy expects.
 */
import { dataDirPaths } from '@kontiki/datadir';
import { verifyFiles } from '@kontiki/datadir/testing';
import { single } from '@kontiki/mvcc';
import { rpc } from '@kontiki/proto';
import { type Random, SeededRandom, toLatin1 } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { OPTIONS, start, time } from '@kontiki-tools/sim';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { LocalMember } from '../../../src/member/local-member.js';
import { asEtcd, asFormat1, copyAtOnce, copyStepwise, type Files, putOver } from './copy-files.js';
import { exportSnapshot, photograph } from './disk-states.js';
import { put, remove } from './requests.js';

const KEYS = 30;
const ROUNDS = 5;
const options = { ...OPTIONS, member: { ...OPTIONS.member, maxWalFiles: 3 } };

interface Copy {
  readonly kind: 'format 2' | 'format 1' | 'etcd';
  readonly files: Files;
  /** The revision when the copy began. */
  readonly revision: number;
  /** Whether no file was damaged or vanished, and the member began no segment of its log and saved no snapshot meanwhile. */
  readonly isOrderly: boolean;
}

/** One member through several copies and returns to them. Its histories branch. */
class History {
  readonly #random: Random;
  readonly #logSegmentBytes: number;
  /** Every state that the member has had. */
  readonly #states = new Set<string>();
  readonly #copies: Copy[] = [];
  /** Segments from before the last snapshot that a copy has cut short. A start does not read them, and later copies have them too. */
  #damagedPaths: readonly string[] = [];
  #disk = new MemoryFileSystem();
  #member!: LocalMember;
  #values = 0;
  #snapshots = 0;
  /** Copies that have started. */
  starts = 0;

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
    this.#logSegmentBytes = [4000, 12_000, 100_000][this.#random.int(3)]!;
  }

  async run(): Promise<void> {
    const random = this.#random;
    await this.#start();
    for (let round = 0; round < ROUNDS; round++) {
      await this.#work(1 + random.int(25));
      this.#copies.push(await this.#copy());
      await this.#work(random.int(25));
      const killed = random.int(2) === 0 ? copyOf(this.#disk) : undefined;
      await time.until(this.#member.stop(), 'a stop');
      const left = killed ?? this.#disk;
      const copy = random.int(3) === 0 ? this.#copies[random.int(this.#copies.length)]! : this.#copies.at(-1)!;
      if (!(await this.#putBack(copy, random.int(3) === 0 ? new MemoryFileSystem() : copyOf(left)))) {
        this.#disk = left;
        await this.#start();
      }
    }
    await time.until(this.#member.stop(), 'a stop');
  }

  /** @returns whether the member runs */
  async #putBack(copy: Copy, disk: MemoryFileSystem): Promise<boolean> {
    const isInPlace = disk.paths().length === 0;
    const other = this.#copies.findLast(({ kind }) => kind === 'etcd');
    // The directory was handed to etcd in between.
    const isHandedOver = !isInPlace && other !== undefined && this.#random.int(4) === 0;
    if (isHandedOver) await putOver(disk, other.files);
    await putOver(disk, copy.files);
    const isOwnLog = (path: string): boolean =>
      /wal\/[^/]*\.wal$/.test(path) && path.includes('.kontiki') === (copy.kind === 'format 2');
    const hasOtherLog = disk.paths().some((path) => isOwnLog(path) && !copy.files.has(path));
    const before = photograph(disk);
    const { findings } = await verifyFiles(disk, dataDirPaths('/data', undefined), {});
    const damage = findings.filter(({ severity }) => severity === 'damaged');
    if (copy.isOrderly && !hasOtherLog) expect(damage).toEqual([]);
    this.#disk = disk;
    try {
      await this.#start();
    } catch (error) {
      if (copy.isOrderly && !hasOtherLog) throw error;
      const { message, cause } = error as Error;
      // The check takes no segment of this test's size for a full one.
      if (!message.includes('different points in time')) expect(damage, message).not.toEqual([]);
      expect(`${message} ${cause}`).toMatch(/\/data\/member.*([Rr]estore|[Pp]ut) |[Rr]estore/);
      // An upgrade changes names only.
      if (copy.kind !== 'format 1') expect(photograph(disk)).toEqual(before);
      return false;
    }
    this.starts++;
    this.#damagedPaths = damage.map(({ path }) => path.replace(/(\.kontiki)?\.wal$/, '.kontiki.wal'));
    expect(this.#states, `${copy.kind}, in place: ${isInPlace}`).toContain(this.#state());
    if (!hasOtherLog && copy.isOrderly) expect(this.#member.store.revision).toBeGreaterThanOrEqual(copy.revision);
    return true;
  }

  async #start(): Promise<void> {
    const wal = { segmentBytes: this.#logSegmentBytes };
    this.#member = await start(this.#disk, options, {
      seed: this.#random.int(2 ** 31),
      adaptPorts: (ports) => ({ ...ports, limits: { ...ports.limits, wal } }),
      onLog: (message) => void (message === 'saved snapshot to disk' && this.#snapshots++),
    });
  }

  #state(): string {
    const { store } = this.#member;
    const keys = Array.from({ length: KEYS }, (_, i) => store.range(single(`k${i}`), {}).kvs[0]);
    return `${store.revision}: ${keys.map((kv) => kv && `${toLatin1(kv.value).trim()}@${kv.modRevision}`)}`;
  }

  async #work(steps: number): Promise<void> {
    const random = this.#random;
    const member = this.#member;
    for (let step = 0; step < steps; step++) {
      const [kind, key] = [random.int(20), `k${random.int(KEYS)}`];
      if (kind === 0 && member.store.compactedRevision < member.store.revision) {
        await time.until(
          member.consensus.compact(rpc.CompactionRequest.fromPartial({ revision: member.store.revision })),
          'a compaction',
        );
      } else if (kind === 1) await time.until(member.database.defragment(), 'a defragmentation');
      else if (kind === 2) await time.until(remove(member, key), 'a delete');
      else await time.until(put(member, key, `v${this.#values++}`.padEnd(200)), 'a write');
      this.#states.add(this.#state());
      await time.clock.advance(random.int(3));
    }
  }

  async #copy(): Promise<Copy> {
    const random = this.#random;
    const disk = this.#disk;
    const { revision } = this.#member.store;
    const logOf = (): string => `${disk.paths().filter((path) => path.includes('.wal'))} ${this.#snapshots}`;
    const logBefore = logOf();
    // A missing segment is reported as damage of its folder.
    const isDamaged = (path: string): boolean => this.#damagedPaths.some((each) => `${path}/`.startsWith(`${each}/`));
    const isSound = !disk.paths().some(isDamaged);
    const kind = (['format 2', 'format 2', 'format 2', 'format 1', 'etcd'] as const)[random.int(5)]!;
    if (kind === 'etcd') {
      const early = copyAtOnce(disk);
      const snapshot = await exportSnapshot(this.#member);
      await this.#work(random.int(3));
      const files =
        random.int(2) === 0 ? asEtcd(early, await exportSnapshot(this.#member)) : asEtcd(copyAtOnce(disk), snapshot);
      return { kind, files, revision, isOrderly: isSound && logOf() === logBefore };
    }
    const files: Files = new Map();
    const steps = copyStepwise(disk, '/data', files, random);
    const operationsPerStep = 1 + random.int(4);
    let step = steps.next();
    disk.before = () => {
      if (step.done !== true && random.int(operationsPerStep) === 0) step = steps.next();
    };
    while (step.done !== true) await this.#work(1);
    disk.before = () => {};
    // A snapshot may be under way.
    await time.clock.advance(10);
    const isOrderly = isSound && step.value && logOf() === logBefore;
    return { kind, files: kind === 'format 1' ? asFormat1(files) : files, revision, isOrderly };
  }
}

function copyOf(disk: MemoryFileSystem): MemoryFileSystem {
  const copy = new MemoryFileSystem();
  for (const path of disk.paths()) copy.alter(path, () => disk.contents(path));
  return copy;
}

it('a copy that is put back starts with a state that the member had, wherever etcd starts', async () => {
  const numRuns = Number(process.env['KONTIKI_HISTORIES'] ?? 20);
  let starts = 0;
  await fc.assert(
    fc.property(fc.noShrink(fc.nat()), async (seed) => {
      const history = new History(seed);
      await history.run();
      starts += history.starts;
    }),
    { numRuns },
  );
  expect(starts).toBeGreaterThan((numRuns * ROUNDS) / 2);
}, 600_000);
