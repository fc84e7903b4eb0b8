import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Client, createClient } from '@kontiki/client';
import { doubleBarrier, election, lock, openSession, semaphore } from '@kontiki/client/recipes';
import { ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { missing, runEtcdctl, warnIfMissing } from './etcdctl.js';

warnIfMissing(missing);

/** Our locks and elections and those of etcd's own client, on the same keys. */
describe.skipIf(missing).each(['kontiki', 'etcd'] as const)('with etcdctl on %s', (kind) => {
  let server: ServerProcess;
  let client: Client;
  const inLine = (name: string): Promise<number> => client.count({ prefix: `${name}/` });

  beforeAll(async () => {
    server = await ServerProcess.start({ kind });
    client = createClient({ endpoints: server.clientUrl });
  });

  afterAll(async () => {
    await client?.close();
    await server?.dispose();
  });

  it('a lock of ours keeps theirs waiting, and theirs ours', async () => {
    const held = await lock(client, 'ours');
    const meanwhile = async (): Promise<void> => {
      await expect.poll(() => inLine('ours'), { timeout: 20_000 }).toBe(2);
      await held.release();
    };
    const theirs = await runEtcdctl(server.clientUrl, ['lock', 'ours'], { until: 'ours/', meanwhile });
    expect([theirs.stdout.startsWith('ours/'), held.signal.aborted]).toEqual([true, true]);

    // Theirs is held as long as its command runs: until there is a file.
    const done = join(server.directory, 'done');
    const command = ['lock', 'theirs', '--', 'sh', '-c', `until [ -e ${done} ]; do sleep 0.1; done`];
    const refused = async (): Promise<void> => {
      await expect.poll(() => inLine('theirs'), { timeout: 20_000 }).toBe(1);
      await expect(lock(client, 'theirs', { wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
      writeFileSync(done, '');
    };
    expect(await runEtcdctl(server.clientUrl, command, { meanwhile: refused })).toMatchObject({ code: 0 });
    await (await lock(client, 'theirs', { wait: '20s' })).release();
  });

  it('a leader of ours is followed by one of theirs, and all see who leads', async () => {
    const race = election(client, 'leader');
    const term = await race.campaign('ours');
    const listening = await runEtcdctl(server.clientUrl, ['elect', '--listen', 'leader'], { until: 'ours' });
    expect(listening.stdout).toContain(`${term.key}\nours\n`);

    const followed = async (): Promise<void> => {
      await expect.poll(() => inLine('leader'), { timeout: 20_000 }).toBe(2);
      const next = race.observe();
      expect((await next.next()).value?.value).toBe('ours');
      const after = next.next();
      await term.resign();
      expect((await after).value?.value).toBe('theirs');
      await next.return();
    };
    const options = { until: 'theirs', meanwhile: followed };
    expect((await runEtcdctl(server.clientUrl, ['elect', 'leader', 'theirs'], options)).stdout).toContain('theirs');
    expect((await race.campaign('ours again', { wait: '20s' })).key).toContain('leader/');
  });

  it('a lock of the server waits for each that a session of ours has', async () => {
    const session = await openSession(client);
    const first = await lock(client, 'twice', { session });
    const waiting = lock(client, 'twice', { session });
    await expect.poll(() => inLine('twice'), { timeout: 20_000 }).toBe(2);
    await first.release();
    const second = await waiting;
    let isGranted = false;
    const body = JSON.stringify({ name: Buffer.from('twice').toString('base64') });
    const granted = fetch(`${server.clientUrl}/v3/lock/lock`, { method: 'POST', body }).then((response) => {
      isGranted = true;
      return response.status;
    });
    await expect.poll(() => inLine('twice'), { timeout: 20_000 }).toBe(2);
    // Its key is there, and that of ours is older.
    await client.put('other', 'x');
    expect(isGranted).toBe(false);
    await second.release();
    expect(await granted).toBe(200);
    await session.close();
  });

  it('keys of a program’s own below the name hold up nobody, and candidates do', async () => {
    await client.put('jobs/last-run', 'x');
    const term = await election(client, 'jobs').campaign('me', { wait: 0 });
    await expect(lock(client, 'jobs', { wait: 0 })).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    await term.resign();
    const options = { permits: 1, wait: 0 };
    const permit = await semaphore(client, 'jobs', options);
    await expect(semaphore(client, 'jobs', options)).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
    await permit.release();
    const party = await doubleBarrier(client, 'jobs', { parties: 1, wait: 0 });
    await party.leave({ wait: 0 });
  });
});
