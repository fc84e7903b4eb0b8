import { isEtcdError } from '@kontiki/client';
import { type DeepPartial, rpc } from '@kontiki/proto';
import { between, chance, pick } from '@kontiki/sim/internal';
import { fromLatin1, type Random } from '@kontiki/std';
import { attempt, call, callStream, type User } from './workload.js';

const KV = rpc.KVDefinition.methods;
const KEYS = ['k/a', 'k/b', 'k/c', 'k/d', 'k/e', 'k/f', 'k/g', 'k/h'];

/** One key, some, or all of this workload. */
export function drawSpan(random: Random): { key: Uint8Array; rangeEnd?: Uint8Array } {
  const key = fromLatin1(pick(random, KEYS));
  if (chance(random, 600)) return { key };
  return { key: chance(random, 500) ? key : fromLatin1('k/'), rangeEnd: fromLatin1('k0') };
}

/** Requests with all kinds of options, as messages. The checks on the wire judge them. */
export async function keyRequests(user: User): Promise<void> {
  const { random, cluster } = user;
  const client = user.connect();
  const { keys, leases } = cluster.checks.model;
  const recentRevision = (): number => Math.max(1, keys.revision + 1 - random.int(30));
  const range = (): DeepPartial<rpc.RangeRequest> => ({
    ...drawSpan(random),
    ...(chance(random, 150) && { revision: recentRevision() }),
    ...(chance(random, 200) && { limit: between(random, 1, 4) }),
    ...(chance(random, 100) && { sortOrder: rpc.RangeRequest_SortOrder.DESCEND }),
    ...(chance(random, 50) && { minModRevision: recentRevision() }),
    keysOnly: chance(random, 100),
    countOnly: chance(random, 50),
  });
  const put = (key: string): DeepPartial<rpc.PutRequest> => ({
    key: fromLatin1(key),
    ...(chance(random, 50) ? { ignoreValue: true } : { value: fromLatin1(user.uniqueValue()) }),
    ...(leases.size > 0 && chance(random, 150) && { lease: pick(random, [...leases]) }),
    prevKv: chance(random, 300),
  });
  const compare = (key: string): DeepPartial<rpc.Compare> => {
    const value = keys.read({ start: key, end: undefined })[0]?.modRevision ?? 0;
    const result = chance(random, 800) ? rpc.Compare_CompareResult.EQUAL : between(random, 1, 3);
    return {
      key: fromLatin1(key),
      target: rpc.Compare_CompareTarget.MOD,
      result,
      targetUnion: { $case: 'modRevision', value },
    } as never;
  };
  /** A transaction may change a key only once, so each operation takes one of `free`. */
  const txn = (free: string[], depth: number): DeepPartial<rpc.TxnRequest> => {
    const operation = (): DeepPartial<rpc.RequestOp> => {
      const kind = free.length === 0 ? 0 : random.int(depth > 0 ? 6 : 5);
      if (kind <= 1) return { request: { $case: 'requestRange', value: range() } };
      if (kind === 5) return { request: { $case: 'requestTxn', value: txn(free, depth - 1) } };
      const [key] = free.splice(random.int(free.length), 1);
      if (kind <= 3) return { request: { $case: 'requestPut', value: put(key!) } };
      return {
        request: { $case: 'requestDeleteRange', value: { key: fromLatin1(key!), prevKv: chance(random, 500) } },
      };
    };
    const operations = (): DeepPartial<rpc.RequestOp>[] => Array.from({ length: random.int(4) }, operation);
    return { compare: [compare(pick(random, KEYS))], success: operations(), failure: operations() };
  };
  /** As Kubernetes updates an object. */
  const update = (key: string): DeepPartial<rpc.TxnRequest> => ({
    compare: [compare(key)],
    success: [
      { request: { $case: 'requestPut', value: { key: fromLatin1(key), value: fromLatin1(user.uniqueValue()) } } },
    ],
    failure: [{ request: { $case: 'requestRange', value: { key: fromLatin1(key) } } }],
  });
  /** Also learners and members that joined later. */
  const anyMember = (): { endpoint: string } => ({ endpoint: cluster.hostOf(pick(random, cluster.members)).clientUrl });
  const compacts = chance(random, 400);
  await user.repeat(pick(random, [100, 300, 600]), async () => {
    const [kind, options] = [random.int(20), chance(random, 300) ? anyMember() : {}];
    if (kind < 5) return call(client, KV.put, put(pick(random, KEYS)), options);
    if (kind < 8) return call(client, KV.txn, update(pick(random, KEYS)), options);
    if (kind < 11) return call(client, KV.txn, txn([...KEYS], 1), options);
    if (kind < 12) return call(client, KV.deleteRange, { ...drawSpan(random), prevKv: chance(random, 500) }, options);
    if (kind < 17) return call(client, KV.range, range(), options);
    if (kind < 19) return call(client, KV.range, { ...range(), serializable: true }, anyMember());
    if (compacts) {
      const revision = chance(random, 500) ? keys.revision : recentRevision();
      return call(client, KV.compact, { revision, physical: chance(random, 300) });
    }
    const request = rpc.RangeRequest.create(drawSpan(random));
    const end = cluster.checks.calls.keyCalls.begin({ $case: 'requestRange', value: request }, 'root');
    const parts = (await callStream(user, client, KV.rangeStream, request)).map((each) => each.rangeResponse!);
    end({ $case: 'responseRange', value: { ...parts.at(-1)!, kvs: parts.flatMap(({ kvs }) => kvs) } });
  });
}

/** Many readers, which reach every member at any moment: also a deposed leader, and one that has just been elected. */
export async function readers(user: User): Promise<void> {
  const client = user.connect({ requireLeader: false, timeout: 4000 });
  await user.overlap(150, () => call(client, KV.range, drawSpan(user.random), user.anyVoter()));
}

/** Keeps no history, so that reads and watchers meet compactions. */
export async function compactions(user: User): Promise<void> {
  const client = user.connect();
  const { keys } = user.cluster.checks.model;
  await user.repeat(pick(user.random, [600, 3000]), async () => {
    if (keys.revision > keys.compactedRevision) await call(client, KV.compact, { revision: keys.revision });
  });
}

/**
 * Puts by the typed client, which repeats calls by itself, sometimes several at once. Each is applied at most once, and
 * not at all if its error says so.
 */
export async function typedPuts(user: User): Promise<void> {
  const { random, cluster } = user;
  const client = user.connect();
  const refused = new Map<string, string>();
  const put = async (): Promise<void> => {
    const value = user.uniqueValue();
    await client.put(pick(random, ['t/a', 't/b', 't/c']), value).catch((error: unknown) => {
      if (isEtcdError(error) && error.retryable) refused.set(value, error.code);
      throw error;
    });
  };
  user.expectations.push(() => {
    const values = cluster.checks.model.keys.changes.flat().map(({ now }) => now.value);
    const own = values.filter((value) => value.startsWith(`${user.name}#`));
    const wrong = own.find((value, i) => refused.has(value) || own.indexOf(value) < i);
    if (wrong === undefined) return undefined;
    const how = refused.has(wrong) ? `although its call has failed with ${refused.get(wrong)}` : 'twice';
    return void cluster.world.fail('at most once', `${wrong.slice(0, 16)} is applied ${how}`);
  });
  await user.repeat(pick(random, [100, 500]), async () => {
    await Promise.all(Array.from({ length: chance(random, 100) ? 6 : 1 }, () => attempt(put())));
    if (chance(random, 400)) await client.get('t/a');
  });
}
