import { type DeepPartial, rpc } from '@kontiki/proto';
import { pick } from '@kontiki/sim/internal';
import { fromLatin1 } from '@kontiki/std';
import { READ_PAUSE } from '../cluster/grpc-frames.js';
import { call, type User } from './workload.js';

const KV = rpc.KVDefinition.methods;
const KEYS = 24;
/** Among the keys of the other workloads, so that their ranges and watchers meet these. */
const BULK = { key: fromLatin1('k/z'), rangeEnd: fromLatin1('k0') };

/** Responses that are many times larger than their requests. Their client often stops reading in the middle of one. */
export async function bulkRequests(user: User): Promise<void> {
  const { random } = user;
  const clients = [0, 0, 0, 300, 3000, 6000].map((pauseMs) =>
    user.connect({ metadata: { [READ_PAUSE]: String(pauseMs) }, timeout: pauseMs + 2000 }),
  );
  const put = (index: number, padding: number): DeepPartial<rpc.RequestOp> => {
    const value = `${user.uniqueValue().slice(0, 20)}${'.'.repeat(padding)}`;
    return { request: { $case: 'requestPut', value: { key: fromLatin1(`k/z${index}`), value: fromLatin1(value) } } };
  };
  const range: DeepPartial<rpc.RequestOp> = { request: { $case: 'requestRange', value: BULK } };
  await user.overlap(600, async () => {
    const client = pick(random, clients);
    const kind = random.int(8);
    if (kind < 2) return call(client, KV.txn, { success: Array.from({ length: KEYS }, (_, i) => put(i, 300)) });
    if (kind < 4) return call(client, KV.range, BULK);
    if (kind < 5) return call(client, KV.txn, { success: [range, range] });
    if (kind < 7) return call(client, KV.txn, { success: [range, put(random.int(KEYS), 0), range] });
    return call(client, KV.deleteRange, { ...BULK, prevKv: true });
  });
}
