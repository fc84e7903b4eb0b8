/** A server works with extreme values of its flags, as etcd does. */
import { findEtcd, findKontiki, ok, type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { describe, expect, it, onTestFinished } from 'vitest';
import { http1Client, webSocketClient } from '../json-clients.js';
import { clientOf, startProxy } from '../proxies.js';
import { grpcReader } from '../watch-readers.js';

const MAX_INT64 = '9223372036854775807';
const MAX_UINT64 = '18446744073709551615';
/** A timer of Node with this delay fires at once. */
const CENTURY = '876000h';
const key = Buffer.from('key');

const set = (names: string, value: string): string[] => names.split(/\s+/).map((name) => `--${name}=${value}`);
const KEEPALIVE = 'grpc-keepalive-interval grpc-keepalive-timeout';
const INTERVALS = `backend-batch-interval compaction-sleep-interval watch-progress-notify-interval warning-apply-duration
  warning-unary-request-duration raft-read-timeout raft-write-timeout`;
const CHECKS = 'corrupt-check-time compact-hash-check-time downgrade-check-time';

const SERVER_FLAGS: Readonly<Record<string, readonly string[]>> = {
  huge: [
    ...set('max-wals snapshot-count snapshot-catchup-entries', MAX_UINT64),
    ...set('max-txn-ops backend-batch-limit compaction-batch-limit max-learners', MAX_INT64),
    ...set('bootstrap-defrag-threshold-megabytes', MAX_UINT64),
    ...set(`${KEEPALIVE} ${INTERVALS} ${CHECKS} auto-compaction-retention`, CENTURY),
    '--feature-gates=CompactHashCheck=true',
    '--auth-token-ttl=315360000',
    // Twice this is a small number in 32 bits.
    `--max-request-bytes=${2 ** 40 - 2 ** 19 + 8}`,
  ],
  negative: [
    ...set(`${KEEPALIVE} ${INTERVALS} grpc-keepalive-min-time`, '-1s'),
    ...set('backend-batch-limit quota-backend-bytes', '-1'),
  ],
  tiny: [...set(INTERVALS, '500us'), ...set('backend-batch-limit compaction-batch-limit snapshot-count max-wals', '1')],
};

async function start(kind: ServerKind, flags: readonly string[]): Promise<ServerProcess> {
  const server = await ServerProcess.start({ kind, flags: ['--bcrypt-cost=4', ...flags] });
  onTestFinished(() => server.dispose());
  return server;
}

async function expectWatchAndPut(endpoint: string): Promise<void> {
  const client = clientOf(endpoint);
  const shapes = grpcReader(client)({ key, progressNotify: true });
  await expect.poll(() => shapes[0], { timeout: 30_000 }).toMatch(/^created/);
  const { revision } = (await ok(client.kv.put({ key, value: Buffer.alloc(100_000) }))).header!;
  await expect.poll(() => shapes, { timeout: 30_000 }).toContain(`${revision}-${revision} (1) at ${revision}`);
}

async function expectToWork(server: ServerProcess): Promise<void> {
  const { kv, auth, maintenance } = clientOf(server.endpoint);
  await expectWatchAndPut(server.endpoint);
  await ok(kv.txn({ success: [{ request: { $case: 'requestPut', value: { key } } }] }));
  await ok(kv.compact({ revision: 2 }));
  await ok(maintenance.status({}));
  const snapshot = await http1Client(server, { path: '/v3/maintenance/snapshot', messages: [] });
  for await (const piece of snapshot.pieces) expect(String(piece)).not.toContain('"error"');
  snapshot.close();
  const messages = [JSON.stringify({ create_request: { key: key.toString('base64') } })];
  const watch = await webSocketClient(server, { path: '/v3/watch', messages });
  expect(String((await watch.pieces[Symbol.asyncIterator]().next()).value)).toContain('"created":true');
  watch.close();
  await ok(auth.userAdd({ name: 'root', password: 'secret' }));
  await ok(auth.roleAdd({ name: 'root' }));
  await ok(auth.userGrantRole({ user: 'root', role: 'root' }));
  await ok(auth.authEnable({}));
  const { token } = await ok(auth.authenticate({ name: 'root', password: 'secret' }));
  expect((await ok(kv.range({ key }, { metadata: { token } }))).kvs).toHaveLength(1);
  expect(server.log()).not.toMatch(/Timeout\w+Warning/);
}

describe.skipIf(findEtcd() === undefined || findKontiki() === undefined)('with extreme flags', () => {
  it.each(Object.keys(SERVER_FLAGS))('a server works with %s values', async (name) => {
    for (const kind of ['etcd', 'kontiki'] as const) await expectToWork(await start(kind, SERVER_FLAGS[name]!));
  });

  it.each(['builtin', 'grpc-js'])('the largest values work (%s)', async (engine) => {
    const largest = set('max-request-bytes quota-backend-bytes auth-token-ttl auto-compaction-retention', MAX_INT64);
    await expectToWork(await start('kontiki', [...SERVER_FLAGS['huge']!, ...largest, `--grpc-engine=${engine}`]));
  });

  it('the gRPC proxy works', async () => {
    const { endpoint } = await start('kontiki', []);
    const sizes = 'max-send-bytes max-recv-bytes';
    const times = `${KEEPALIVE} grpc-keepalive-min-time dial-keepalive-time dial-keepalive-timeout
      endpoints-auto-sync-interval`;
    for (const flags of [
      set(`${sizes} ${times} max-concurrent-streams self-signed-cert-validity`, '0'),
      [...set(`${sizes} resolver-ttl`, '-1'), ...set(times, '-1s')],
      [...set(sizes, MAX_INT64), ...set(times, CENTURY)],
    ]) {
      await expectWatchAndPut((await startProxy('grpc-proxy', `--endpoints=${endpoint}`, ...flags)).address);
    }
  });
});
