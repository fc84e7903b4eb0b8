import { ClusterTooNewError } from '@kontiki/cluster';
import { encodeRequest } from '@kontiki/datadir';
import { etcdserver, internal } from '@kontiki/proto';
import type { Entry } from '@kontiki/raft';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import { openStateMachine } from './state-machine.js';

/** What members of etcd 3.5 to 3.7 may put into the log, applied here. */
const entry = (index: number, data: Uint8Array): Entry => ({ kind: 'normal', term: 1, index, data });

const KINDS = Object.keys(internal.InternalRaftRequest.fromPartial({})).filter(
  // The first two say who asks; requests of the second API have tests of their own.
  (name) => !['ID', 'header', 'v2'].includes(name),
);

describe('an entry of another member', () => {
  it.each(KINDS)('%s is applied', async (kind) => {
    const { machine, tables } = await openStateMachine();
    const data = encodeRequest(internal.InternalRaftRequest.fromPartial({ header: { ID: 7n }, [kind]: {} }));
    expect(() => machine.apply([entry(1, data)])).not.toThrow();
    expect(tables.meta.applied()).toEqual({ index: 1, term: 1 });
  });

  it('enables and ends a downgrade, which outlasts a restart', async () => {
    const disk = new MemoryFileSystem();
    const { machine, tables } = await openStateMachine(disk);
    const set = (index: number, enabled: boolean, ver: string): void =>
      void machine.apply([entry(index, encodeRequest({ downgradeInfoSet: { enabled, ver } }))]);
    set(1, true, '3.6.0');
    expect(tables.membership.downgrade).toEqual({ enabled: true, targetVersion: '3.6.0' });
    await tables.backend.commit();
    const again = await openStateMachine(disk.restart());
    expect(again.tables.membership.downgrade).toEqual({ enabled: true, targetVersion: '3.6.0' });
    set(2, false, '');
    expect(tables.membership.downgrade).toEqual({ enabled: false, targetVersion: '' });
  });

  it('sets the cluster version, and with it the name of the layout on the disk', async () => {
    const { machine, tables } = await openStateMachine();
    const set = (index: number, ver: string): void =>
      void machine.apply([entry(index, encodeRequest({ clusterVersionSet: { ver } }))]);
    for (const [i, [version, layout]] of [
      ['3.5.0', '3.6.0'],
      ['3.6.0', '3.6.0'],
      ['3.7.0', '3.7.0'],
      ['3.6.0', '3.6.0'],
    ].entries()) {
      set(i + 1, version!);
      expect([tables.membership.clusterVersion, tables.meta.storageVersion()]).toEqual([version, layout]);
    }
  });

  it('stops a program that is older than the cluster, before it has applied anything of that', async () => {
    const { machine, tables } = await openStateMachine();
    const data = encodeRequest({ clusterVersionSet: { ver: '3.8.0' } });
    expect(() => machine.apply([entry(1, data)])).toThrow(ClusterTooNewError);
    expect(tables.membership.clusterVersion).toBeUndefined();
    expect(tables.meta.applied().index).toBe(0);
  });

  it('of a kind that only a newer program knows is not skipped: the member says what to do', async () => {
    const { machine } = await openStateMachine();
    // Field 1303, with a header.
    const data = Uint8Array.of(0xba, 0x51, 0, 0xa2, 6, 2, 8, 7);
    expect(() => machine.apply([entry(1, data)])).toThrow('entry 1 of the log holds a request');
  });

  it('of a known kind, with fields that only a newer program knows, is applied without them', async () => {
    const { machine, tables } = await openStateMachine();
    // A put of "a", and field 15 in it.
    const data = Uint8Array.of(0x22, 5, 0x0a, 1, 0x61, 0x78, 1, 0xa2, 6, 2, 8, 7);
    machine.apply([entry(1, data)]);
    expect(tables.store.size).toBe(1);
  });
});

describe('a request of the v2 API', () => {
  const v2 = (Method: string): Uint8Array =>
    etcdserver.Request.encode(etcdserver.Request.fromPartial({ ID: 1n, Method, Path: '/1/a' })).finish();

  it.each(['QGET', 'SYNC', 'DELETE'])('%s stores nothing, and is skipped', async (method) => {
    const { machine, tables } = await openStateMachine();
    machine.apply([entry(1, v2(method))]);
    expect(tables.meta.applied().index).toBe(1);
  });

  it.each(['PUT', 'POST'])('%s stops the member, and earlier entries are recorded as applied', async (method) => {
    const { machine, tables } = await openStateMachine();
    const put = encodeRequest(
      internal.InternalRaftRequest.fromPartial({ header: { ID: 7n }, put: { key: Uint8Array.of(1) } }),
    );
    expect(() => machine.apply([entry(1, put), entry(2, v2(method))])).toThrow('/1/a');
    expect([tables.store.size, tables.meta.applied().index]).toEqual([1, 1]);
  });
});
