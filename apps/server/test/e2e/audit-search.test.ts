import { cpSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client, Cluster, ServerProcess } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';

const PATIENT = { timeout: 30_000 };
const AUDITED = ['--audit-log=audit.log'];

const read = async ({ clientUrl }: ServerProcess, name: string) =>
  JSON.parse(await (await fetch(`${clientUrl}/console/${name}`)).text());

/** @returns the id of the member */
async function put(server: ServerProcess, key: string): Promise<string> {
  const client = new Client(server.endpoint);
  const result = await client.kv.put({ key: Buffer.from(key) }).finally(() => client.close());
  if (!result.ok) throw new Error('the put has failed');
  return result.response.header!.memberId.toString(16);
}

it('searches another member or says why not, and gives nothing to a client of the peer port', async () => {
  const env = (name: string) => (name === 'm3' ? {} : { ETCD_AUDIT_LOG: 'audit.log' });
  const cluster = await Cluster.start({ size: 3, kind: 'kontiki', env });
  onTestFinished(() => cluster.dispose());
  const [a, b, c] = [cluster.member('m1').process, cluster.member('m2').process, cluster.member('m3').process];
  const ids = [await put(a, 'a'), await put(b, 'through-b'), await put(c, 'c')];
  const search = (at: number) => read(a, `audit-search.json?member=${ids[at]}&text=through`);
  await expect.poll(() => search(1), PATIENT).toMatchObject({ lines: [{ keys: ['write through-b'] }] });
  expect(await search(2)).toEqual({ problem: 'off' });
  for (const query of ['', `from=${ids[0]}&ticket=00`, `from=${ids[1]}&ticket=00`]) {
    expect((await fetch(`http://127.0.0.1:${b.peerPort}/members/audit?${query}`)).status).toBe(403);
  }
  await b.stop();
  expect(await search(1)).toEqual({ problem: 'unreachable' });
});

it('keeps times and authors across a restart, but not for another history or from a torn file', async () => {
  const server = await ServerProcess.start({ kind: 'kontiki' });
  onTestFinished(() => server.dispose());
  const [data, copy] = [server.dataDirectory, join(server.directory, 'copy')];
  const restart = async (meanwhile: () => void = () => {}): Promise<void> => {
    await server.stop();
    meanwhile();
    await server.startAgain(AUDITED);
  };
  const putBack = (): void => {
    rmSync(data, { recursive: true });
    cpSync(copy, data, { recursive: true });
  };
  const authors = async (): Promise<unknown> => (await read(server, 'audit-search.json?revisions=2,3')).lines;
  await restart();
  await put(server, 'kept');
  const { times } = await read(server, 'revisions.json');
  await restart(() => cpSync(data, copy, { recursive: true }));
  expect((await read(server, 'revisions.json')).times).toEqual(times);
  await put(server, 'lost');
  await expect.poll(authors, PATIENT).toMatchObject([{ revision: 3 }, { revision: 2 }]);

  const file = join(data, 'member/snap/kontiki-revisions');
  const beforeKill = await read(server, 'revisions.json');
  expect(beforeKill.times.at(-1)).toEqual([3, expect.any(Number)]);
  await expect.poll(() => readFileSync(file, 'utf8'), PATIENT).toContain('"revision":3');
  await server.kill();
  await server.startAgain(AUDITED);
  expect([await read(server, 'revisions.json'), await authors()]).toMatchObject([beforeKill, { length: 2 }]);

  // Revision 3 is written again, by a process without an audit log.
  await server.stop();
  const ofLostHistory = readFileSync(file);
  putBack();
  await server.startAgain();
  await put(server, 'other');
  await put(server, 'other');
  await restart();
  expect(await authors()).toMatchObject([{ revision: 2 }]);

  for (const damage of [() => writeFileSync(file, ofLostHistory), () => truncateSync(file, 90)]) {
    await restart(damage);
    expect(await authors()).toEqual([]);
    expect((await read(server, 'revisions.json')).times).toHaveLength(1);
  }
});
