import { kontiki, rpc } from '@kontiki/proto';
import { pick } from '@kontiki/sim/internal';
import { fromLatin1, toLatin1 } from '@kontiki/std';
import { call, type User } from './workload.js';

const QUOTAS = kontiki.QuotasDefinition.methods;
const KV = rpc.KVDefinition.methods;
/** The keys of the other workloads are counted, but never refused. */
const SHARED = 'k/';
/** One is nested in another. */
const LIMITED = ['q/a', 'q/b', 'q/a1'];

/** Sets, changes and deletes quotas, writes against their limits, and compares each member's usage with the model. */
export async function quotas(user: User): Promise<void> {
  const { random, cluster } = user;
  const { world, checks } = cluster;
  const client = user.connect();
  const direct = cluster.connect(user.process, { timeout: 3000 });
  const limited = (): Uint8Array => fromLatin1(pick(random, LIMITED));
  const put = (): Partial<rpc.PutRequest> => ({
    key: fromLatin1(`${pick(random, LIMITED)}${random.int(4)}`),
    value: fromLatin1(user.uniqueValue()),
  });
  const checkUsage = async (): Promise<void> => {
    const at = user.anyVoter();
    const { header, quotas } = await call(direct, QUOTAS.list, {}, at);
    for (const { quota, keys, bytes } of quotas.filter(({ counting }) => !counting)) {
      const start = toLatin1(quota!.prefix);
      const live = checks.model.keys.read({ start, end: `${start}\uffff` }, header!.revision);
      const liveBytes = live.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
      if (keys === live.length && bytes === liveBytes) continue;
      world.fail(
        'reference model',
        `${at.endpoint} counts ${keys} keys of ${bytes} bytes in ${start}, not ${live.length} of ${liveBytes}`,
      );
    }
  };
  await user.overlap(200, () => {
    const kind = random.int(20);
    if (kind < 2) return call(client, QUOTAS.set, { quota: { prefix: fromLatin1(SHARED), maxKeys: 1e6 + kind } });
    if (kind < 4) {
      const rates = { maxWrites: random.int(3), maxWriteBytes: pick(random, [0, 500]) };
      const quota = { prefix: limited(), maxKeys: 1 + random.int(5), maxBytes: pick(random, [0, 50, 2000]), ...rates };
      return call(client, QUOTAS.set, { quota });
    }
    if (kind < 5) return call(client, QUOTAS.delete, { prefix: fromLatin1(pick(random, [SHARED, ...LIMITED])) });
    if (kind < 11) return call(client, KV.put, put());
    if (kind >= 14) return checkUsage();
    return call(client, KV.txn, {
      success: [
        { request: { $case: 'requestDeleteRange', value: { key: fromLatin1('q/b'), rangeEnd: fromLatin1('q/b2') } } },
        { request: { $case: 'requestPut', value: { ...put(), key: fromLatin1(`q/b${2 + random.int(4)}`) } } },
        { request: { $case: 'requestPut', value: { ...put(), key: fromLatin1('q/a1') } } },
      ],
    });
  });
}
