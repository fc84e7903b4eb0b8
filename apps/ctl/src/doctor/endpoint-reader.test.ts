import { rpc } from '@kontiki/proto';
import { freePorts } from '@kontiki-tools/harness';
import { afterEach, expect, it, vi } from 'vitest';
import { Session } from '../session/session.js';
import { EndpointReader } from './endpoint-reader.js';

afterEach(() => vi.restoreAllMocks());

it("reports a leader's commit index from after its linearizable read, which includes its offers", async () => {
  let raftIndex = 9;
  const call = async ({ name }: { name: string }, { linearizable = false }) => {
    if (name === 'Status') return rpc.StatusResponse.fromPartial({ header: { memberId: 1n }, leader: 1n, raftIndex });
    if (name !== 'MemberList') throw new Error('not implemented');
    if (linearizable) raftIndex = 10;
    return rpc.MemberListResponse.fromPartial({ members: [{ ID: 1n }] });
  };
  vi.spyOn(Session, 'open').mockResolvedValue({ call } as never);
  const reader = new EndpointReader(`http://127.0.0.1:${(await freePorts(1))[0]}`, true, {} as never);
  const deadline = { signal: new AbortController().signal, leftMs: () => 60_000 };
  const { endpoint } = await reader.read({ deadline, hashRevision: undefined, onMembers() {} });
  expect(endpoint?.server).toMatchObject({ isStalled: false, commitIndex: 10 });
});
