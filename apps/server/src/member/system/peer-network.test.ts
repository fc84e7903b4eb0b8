import { EventEmitter } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { ServerLogger } from '@kontiki/daemon/log';
import { type Dialer, PeerTransport } from '@kontiki/rafthttp';
import { noopLogger } from '@kontiki/std';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { ServerOptions } from '../../config/options.js';
import type { ServerMetrics } from '../../observability/server-metrics.js';
import type { PeerOptions } from '../context/dependencies.js';
import { PeerNetwork } from './peer-network.js';

function open() {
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
  return { network, answered, request };
}

it('before raft runs, its requests wait until it does, and are delivered then; others do not wait', async () => {
  const { network, answered, request } = open();
  for (const url of ['/raft', '/raft/stream/message/1', '/members', '/version']) request(url);
  request('/raft/stream/msgapp/1').emit('close');
  expect(answered.splice(0)).toEqual(['/members 503', '/version 503']);
  const handle = vi.spyOn(PeerTransport.prototype, 'handle').mockReturnValue(true);
  await network.connect({ memberId: 2n, clusterId: 3n } as PeerOptions).stop();
  expect(answered).toEqual([]);
  expect(handle.mock.calls.map(([{ url }]) => url)).toEqual(['/raft', '/raft/stream/message/1']);
  handle.mockRestore();
});

it('counts no silence before a request, nor while one waits', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { network, request } = open();
  const stepsAfter = (ms: number): number => {
    vi.advanceTimersByTime(ms);
    return network.silentSteps();
  };
  expect(stepsAfter(1000)).toBe(4);
  request('/members/restored-alone');
  expect(stepsAfter(500)).toBe(1);
  const waiting = request('/raft/stream/message/1');
  expect(stepsAfter(1500)).toBe(0);
  waiting.emit('close');
  expect([stepsAfter(250), stepsAfter(250)]).toEqual([0, 1]);
});
