import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { get } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { freePorts } from '@kontiki-tools/harness';
import { compareHashes, rebuildFollower } from './faults.js';
import type { RunOptions, Scenario } from './run.js';
import { responseOf, type Store } from './store.js';
import { Traffic } from './traffic.js';
import { FinalError, until } from './until.js';
import { deploy, scale } from './workload.js';

const NAMESPACE = '/api/v1/namespaces/large';
const SECRETS = 5000;
const SECRET_BYTES = 100_000;
const WRITERS = 8;
/** An API server reads all Secrets twice before it is ready, which takes minutes on a busy machine. */
const LIST_ALL_MS = 600_000;
const STORED = { key: Buffer.from('/registry/secrets/large/'), rangeEnd: Buffer.from('/registry/secrets/large0') };
/** What a member logs when it refuses growth, or ends a connection or a response. */
const MEMBER_REFUSAL = /^.*(?:low on memory|lack of memory|read too slowly).*$/m;
const CLIENT_REFUSAL = /^.*(?:ResourceExhausted|memory budget).*$/m;

/** The API server lists at a revision that must outlast the list, and the controllers outlast its restart. */
export const SMALL_CONTAINERS: Partial<RunOptions> = {
  containerMebibytes: 256,
  compactionSeconds: 60,
  renewSeconds: 600,
};

/** Twice as much data as a member has memory is written, listed, sent to a new member, backed up and deleted. */
export const outgrowMemory: Scenario = async (plane, store, _, step, workspace) => {
  const check = (): string => {
    for (const { name, process, container } of store.members) {
      if (container!.hasKilled) throw new FinalError(`${name} was killed for its memory`);
      const [line] = MEMBER_REFUSAL.exec(process.log(Number.POSITIVE_INFINITY)) ?? [];
      if (line !== undefined) throw new FinalError(`${name} has logged ${line}`);
    }
    assert.equal(CLIENT_REFUSAL.exec(plane.apiServerLog())?.[0], undefined);
    return `peaks of ${store.members.map(({ container }) => container!.peakMebibytes).join(', ')} MiB`;
  };
  const checkedStep = (name: string, action: () => Promise<unknown>): Promise<void> =>
    step(name, async () => {
      // A kill or a refusal is the cause of whatever else fails.
      await action().finally(check);
      return check();
    });
  const place = join(workspace.directory, 'backup');
  const metrics = `127.0.0.1:${(await freePorts(1))[0]}`;
  const flags = [`--to=${place}`, `--listen-metrics=${metrics}`, `--temp-dir=${workspace.directory}`];
  const backup = workspace.start('backup', process.execPath, [...store.kontikictlArguments, 'backup', 'run', ...flags]);
  const isBackedUp = (timeMs = Date.now()): Promise<unknown> =>
    until('the backup is up to date', async () => {
      backup.checkRuns();
      const page = await (await fetch(`http://${metrics}/metrics`)).text();
      return 1000 * Number(/^kontiki_backup_newest_point_timestamp_seconds (.*)$/m.exec(page)![1]) > timeMs;
    });

  await checkedStep(`${(SECRETS * SECRET_BYTES) / 1e6} MB of Secrets are created beside a backup`, async () => {
    for (const { process, container } of store.members) {
      const [response] = await once(get(`${process.clientUrl}/metrics`, store.tls), 'response');
      const budget = /^kontiki_server_memory_budget_bytes (.*)/m.exec(await text(response))?.[1];
      assert.equal(Number(budget), container!.limitBytes, 'the budget is not the limit of the container');
    }
    await deploy(plane);
    await plane.api.call('POST', '/api/v1/namespaces', { metadata: { name: 'large' } });
    let next = 0;
    const write = async (): Promise<void> => {
      while (next < SECRETS) {
        const data = { data: randomBytes(SECRET_BYTES).toString('base64') };
        await plane.api.text('POST', `${NAMESPACE}/secrets`, { metadata: { name: `secret-${next++}` }, data });
      }
    };
    await Promise.all(Array.from({ length: WRITERS }, write));
    assert.equal(await countSecrets(store), SECRETS);
    await isBackedUp();
  });
  await checkedStep('the API server restarts and gets ready', async () => {
    await plane.restartApiServer(LIST_ALL_MS);
    // Only the watch cache answers this, after it has listed all Secrets.
    await until('the API server has the Secrets', () =>
      plane.api
        .call('GET', `${NAMESPACE}/secrets?resourceVersion=0&fieldSelector=metadata.name=secret-${SECRETS - 1}`)
        .then(({ items }) => items.length === 1),
    );
  });
  await checkedStep('a member is replaced while objects are written and watched', async () => {
    const traffic = await Traffic.start(plane, store, 'rebuild');
    try {
      await rebuildFollower(store, traffic);
      await traffic.verify();
    } finally {
      await traffic.stop();
    }
  });
  await checkedStep('a full backup is taken', () =>
    store.kontikictl('backup', 'run', '--once', `--to=${place}-full`, `--temp-dir=${workspace.directory}`),
  );
  await checkedStep('the namespace is deleted', async () => {
    await plane.api.call('DELETE', NAMESPACE);
    for (let left = SECRETS; left > 0;) {
      const before = left;
      await until('Secrets are deleted', async () => (left = await countSecrets(store)) < before);
    }
    await until('the namespace is gone', async () =>
      (await plane.api.list('/api/v1/namespaces')).every(({ metadata }) => metadata.name !== 'large'),
    );
  });
  await checkedStep('controllers go on, all members have the same data, and the backup is sound', async () => {
    await scale(plane, 15);
    await plane.ready();
    await compareHashes(store);
    await isBackedUp();
    assert.equal(CLIENT_REFUSAL.exec(backup.log())?.[0], undefined);
    assert.match(await store.kontikictl('backup', 'verify', `--from=${place}`), /is sound/);
  });
};

async function countSecrets({ members }: Store): Promise<number> {
  return (await responseOf(members[0]!.client.kv.range({ ...STORED, countOnly: true }))).count;
}
