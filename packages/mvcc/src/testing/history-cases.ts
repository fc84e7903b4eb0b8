/* The cases of `backendSuite` for the history: the log of versions alone, and a store on top of it. */
import { assert, fromLatin1, SeededRandom, toLatin1 } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import type { Backend, VersionCursor } from '../backend/backend.js';
import { all, prefix } from '../range.js';
import { MvccStore } from '../store.js';
import type { Op } from '../txn/txn.js';
import type { KeyValue } from '../types.js';
import { NaiveStore } from './model.js';

/** @param reopen  closes the backend and opens it again; returns the same one if it is not durable */
type Body = (backend: Backend, reopen: () => Promise<Backend>) => Promise<void>;

/** By their names. */
export const HISTORY_CASES: Readonly<Record<string, Body>> = {
  async 'reads and scans versions, before and after a commit and a restart'(backend, reopen) {
    addVersions(backend);
    const checkVersions = async ({ history }: Backend): Promise<void> => {
      is(history.next, 5);
      is(toLatin1(history.read(3)), 'ccc');
      is(await listed(history.scan()), '1@2.0=a 2@3.0=bb 3@3.1=ccc 4@5.0~d');
      is(await listed(history.scan({ fromMain: 3, chunkBytes: 1 })), '2@3.0=bb 3@3.1=ccc 4@5.0~d');
      is(await listed(history.scan({ fromMain: 4 })), '4@5.0~d');
      is(await listed(history.scan({ fromMain: 6 })), '');
    };
    await checkVersions(backend);
    await backend.commit();
    await checkVersions(backend);
    await checkVersions(await reopen());
  },

  async 'scans the versions as of the call, whatever is added or dropped meanwhile'(backend) {
    addVersions(backend);
    await backend.commit();
    const scan = backend.history.scan({ chunkBytes: 1 });
    backend.history.drop(2);
    backend.history.add(6, 0, false, 1).set(fromLatin1('e'));
    await backend.commit();
    is(await listed(scan), '1@2.0=a 2@3.0=bb 3@3.1=ccc 4@5.0~d');
    is(await listed(backend.history.scan()), '1@2.0=a 3@3.1=ccc 4@5.0~d 5@6.0=e');
  },

  async 'neither restores dropped versions nor reuses their ordinals'(backend, reopen) {
    addVersions(backend);
    await backend.commit();
    for (const ordinal of [1, 4]) backend.history.drop(ordinal);
    await backend.defragment();
    const { history } = await reopen();
    history.add(6, 0, false, 1).set(fromLatin1('e'));
    is(await listed(history.scan()), '2@3.0=bb 3@3.1=ccc 5@6.0=e');
  },

  async 'gives a store the reads, watches and hashes of the reference model, through compactions and restarts'(
    first,
    reopen,
  ) {
    const clock = new ManualClock();
    const random = new SeededRandom(1);
    const model = new NaiveStore();
    let backend = first;
    for (let round = 0; round < 6; round++) {
      const store = await MvccStore.open({ backend, clock, attached: () => [] });
      try {
        await checkStore(store, model);
        for (let i = 0; i < 20; i++) {
          const txn = { compares: [], success: randomOps(random), failure: [] };
          is(store.txn(txn).revision, model.txn(txn).revision);
        }
        if (round % 2 === 1) {
          model.compact(model.revision - 10);
          await clock.until(store.compact(model.compactedRevision).done);
        }
        await checkStore(store, model);
      } finally {
        await store.close();
      }
      backend = await reopen();
    }
  },
};

export function is(actual: unknown, expected: unknown): void {
  assert(actual === expected, `expected ${JSON.stringify(expected)}, got ${JSON.stringify(actual)}`);
}

function addVersions({ history }: Backend): void {
  history.add(2, 0, false, 1).set(fromLatin1('a'));
  history.add(3, 0, false, 2).set(fromLatin1('bb'));
  history.add(3, 1, false, 3).set(fromLatin1('ccc'));
  history.add(5, 0, true, 1).set(fromLatin1('d'));
}

/** `ordinal@main.sub=bytes` of each version, with `~` for a tombstone. */
async function listed(scan: AsyncIterable<VersionCursor>): Promise<string> {
  const found: string[] = [];
  for await (const cursor of scan) {
    while (cursor.next()) {
      const { ordinal, main, sub, tombstone, bytes, start, end } = cursor;
      found.push(`${ordinal}@${main}.${sub}${tombstone ? '~' : '='}${toLatin1(bytes, start, end)}`);
    }
  }
  return found.join(' ');
}

/** A put, and at times a delete of several other keys. */
function randomOps(random: SeededRandom): readonly Op[] {
  const [written, deleted] = random.int(2) === 0 ? ['a', 'b'] : ['b', 'a'];
  // Some are longer than a chunk of a scan.
  const value = new Uint8Array(random.int(20) === 0 ? 150_000 : random.int(40)).fill(random.int(256));
  const put: Op = { kind: 'put', key: `${written}${random.int(5)}`, value };
  return random.int(5) === 0 ? [{ kind: 'delete', range: prefix(deleted) }, put] : [put];
}

async function checkStore(store: MvccStore, model: NaiveStore): Promise<void> {
  is(store.revision, model.revision);
  is((await store.hash()).hash, model.hash().hash);
  const oldest = Math.max(model.compactedRevision, 1);
  for (let revision = oldest; revision <= model.revision; revision++) {
    const [actual, expected] = [store, model].map((each) => each.range(all(), { revision }).kvs.map(textOf).join());
    is(actual, expected);
  }
  if (model.revision === 1) return;
  const events: string[] = [];
  for await (const batch of store.watch({ range: all(), startRevision: oldest })) {
    assert(batch.kind !== 'compacted', 'the oldest revision can be watched');
    events.push(...batch.events.map(({ type, kv }) => (type === 'put' ? textOf(kv) : toLatin1(kv.key))));
    if (batch.events.at(-1)?.kv.modRevision === model.revision) break;
  }
  const changes = model.log.filter(({ main }) => main >= oldest);
  is(events.join(), changes.map(({ key, kv }) => (kv === undefined ? key : textOf(kv))).join());
}

/** All bytes of a value are the same. */
function textOf({ key, value, modRevision, version }: KeyValue): string {
  return `${toLatin1(key)}@${modRevision}v${version}=${value.length}x${value.at(-1)}`;
}
