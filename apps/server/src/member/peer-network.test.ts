import { EventEmitter } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { ServerLogger } from '@kontiki/daemon/log';
import { type Dialer, PeerTransport } from '@kontiki/rafthttp';
import { noopLogger } from '@kontiki/std';
import { expect, it, vi } from 'vitest';
import type { ServerOptions } from '../config/options.js';
import type { ServerMetrics } from '../observability/server-metrics.js';
import type { PeerOptions } from './dependencies.js';
import { PeerNetwork } from './peer-network.js';

it('before raft runs, its requests wait until it does, and are delivered then; others do not wait', async () => {
  const network = new PeerNetwork(
    { member: { raftReadTimeoutMs: 5000, raftWriteTimeoutMs: 5000, electionMs: 1000 } } as ServerOptions,
    { named: () => noopLogger } as unknown as ServerLogger,
    { peers: () => ({}) } as unknown as ServerMetrics,
    { createAgent: () => ({}) } as unknown as Dialer,
  );
  const answered: string[] = [];
  const request = (url: string): EventEmitter => {
    const writeHead = (status: number) => ({ end: () => answered.push(`${url} ${status}`) });
    const response = Object.assign(new EventEmitter(), { writeHead });
    network.take({ url } as IncomingMessage, response as unknown as ServerResponse);
    return response;
  };
  for (const url of ['/raft', '/raft/stream/message/1', '/members', '/version']) request(url);
  request('/raft/stream/msgapp/1').emit('close');
  expect(answered.splice(0)).toEqual(['/members 503', '/version 503']);
  const handle = vi.spyOn(PeerTransport.prototype, 'handle').mockReturnValue(true);
  await network.connect({ memberId: 2n, clusterId: 3n } as PeerOptions).stop();
  expect(answered).toEqual([]);
  expect(handle.mock.calls.map(([{ url }]) => url)).toEqual(['/raft', '/raft/stream/message/1']);
  handle.mockRestore();
});
