/** What clients see while a member has released its index to load a snapshot. */
import { setTimeout as sleep } from 'node:timers/promises';
import { MvccStore } from '@kontiki/mvcc';
import { openMemoryBackend } from '@kontiki/mvcc/testing';
import { Deferred } from '@kontiki/std';
import { systemClock as clock } from '@kontiki/std/node';
import { ok } from '@kontiki-tools/harness';
import { SimulatedCluster } from '@kontiki-tools/sim';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import * as room from '../src/member/context/make-room.js';
import { isMemberBlocked } from '../src/server/blocked-member.js';
import { InProcess } from './in-process.js';

const key = Buffer.from('k');

afterEach(() => void vi.restoreAllMocks());

it('a member releases its keys before it reads those of a snapshot, and keeps its members', () =>
  SimulatedCluster.run(async (cluster) => {
    const [leader] = await cluster.bootstrap(1);
    await leader.running.consensus.leaseGrant({ ID: 7n, TTL: 600 });
    await leader.put('leased', key, 7n);
    const late = await cluster.announce(true);
    await late.open();
    await cluster.eventually(() => late.running.membership.list().length === 2);
    await late.stop();
    for (let i = 0; i < 50; i++) await leader.put(`missed/${i}`, key);
    // A leader that has restarted keeps no entries for its followers.
    await leader.stop();
    await leader.open();

    late.isCutOff = true;
    await late.open();
    const { store, leases, membership } = late.running;
    const state = (): object => ({ keys: store.size, leased: [...leases.keys(7n)], members: membership.list().length });
    let whileLoading: object | undefined;
    late.onDisk = ({ kind, path }) => {
      if (kind === 'read' && path.includes('/kontiki-db-') && store.revision === 2) whileLoading = state();
    };
    late.isCutOff = false;
    await cluster.eventually(() => store.revision === leader.running.store.revision);
    expect(whileLoading).toEqual({ keys: 0, leased: [], members: 2 });
    expect(state()).toEqual({ keys: 51, leased: ['leased'], members: 2 });
  }));

it('a member without room for two indexes counts as blocked until its reads have ended', () =>
  SimulatedCluster.run(async (cluster) => {
    vi.spyOn(room, 'hasRoomForSecondIndex').mockReturnValue(false);
    const [leader] = await cluster.bootstrap(1);
    for (let i = 0; i < 50; i++) await leader.put(`missed/${i}`, key);
    const late = await cluster.announce(true);
    late.isCutOff = true;
    await late.open();
    const read = late.running.store.pin();
    expect(isMemberBlocked(late.running)).toBe(false);
    late.isCutOff = false;
    await cluster.eventually(() => isMemberBlocked(late.running));
    read.release();
    await cluster.eventually(() => late.running.store.size === 50);
    expect(isMemberBlocked(late.running)).toBe(false);
  }));

it('requests for keys wait for the new state, while status and liveness are answered', async () => {
  const opening = vi.spyOn(MvccStore, 'open');
  const server = await InProcess.start();
  onTestFinished(() => server.dispose());
  const client = server.client();
  onTestFinished(() => client.close());
  const store: MvccStore = await opening.mock.results[0]!.value;
  const backend = await openMemoryBackend({ clock });
  const ahead = await MvccStore.open({ backend, clock });
  ahead.put('k', key);
  await ahead.close();

  const [released, mayLoad] = [new Deferred<void>(), new Deferred<void>()];
  const onReleased = (): Promise<void> => {
    released.resolve();
    return mayLoad.promise;
  };
  const replaced = store.replace(backend, { releaseFirst: { waitForReads: true, onReleased } });
  await released.promise;
  const reads = [{ key }, { key, serializable: true }, { key, rangeEnd: Buffer.from('z'), serializable: true }].map(
    (request) => ok(client.kv.range(request)),
  );
  const write = ok(client.kv.put({ key, prevKv: true }));
  await ok(client.maintenance.status({}));
  expect(await server.get('/livez')).toMatchObject({ status: 200 });
  expect(await Promise.race([...reads, write, sleep(0, 'waiting')])).toBe('waiting');
  mayLoad.resolve();
  await replaced;
  for (const read of reads) expect(await read).toMatchObject({ count: 1 });
  expect(await write).toMatchObject({ prevKv: { modRevision: 2 } });
});
