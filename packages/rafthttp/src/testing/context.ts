import { EventEmitter } from 'node:events';
import type { Message } from '@kontiki/raft';
import { noopLogger, SeededRandom } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import type { PeerContext } from '../context.js';
import { plainDialer } from '../dial.js';
import type { EndlessResponse } from '../endless-response.js';
import { DEFAULT_LIMITS, type PeerLimits } from '../limits.js';
import { SILENT_METRICS } from '../metrics.js';
import { AppendFrameCache } from '../wire/msgappv2.js';
import { plainSnapshots } from './loopback.js';

/** Dependencies of a peer with a manual clock. Records the events for raft. */
export interface TestContext extends PeerContext {
  readonly clock: ManualClock;
  readonly received: Message[];
  readonly unreachable: bigint[];
}

export function testContext(limits: Partial<PeerLimits> = {}): TestContext {
  const received: Message[] = [];
  const unreachable: bigint[] = [];
  return {
    identity: { memberId: 1n, clusterId: 0xc1n, serverVersion: '3.6.14', minClusterVersion: '3.0.0' },
    ownPeerUrls: () => ['http://127.0.0.1:2380'],
    events: {
      receive: (message) => void received.push(message),
      reportUnreachable: (id) => void unreachable.push(id),
      reportSnapshot: () => {},
      reportProcessExit: () => {},
      isRemoved: () => false,
      onRemoved: () => {},
    },
    snapshots: plainSnapshots,
    dialer: plainDialer,
    clock: new ManualClock(),
    random: new SeededRandom(1),
    logger: noopLogger,
    metrics: SILENT_METRICS,
    appendFrames: new AppendFrameCache(),
    limits: { ...DEFAULT_LIMITS, ...limits },
    received,
    unreachable,
  };
}

/** A response with a limited buffer. */
export class FakeResponse extends EventEmitter implements EndlessResponse {
  readonly written: Uint8Array[] = [];
  full = false;
  destroyed = false;

  write(bytes: Uint8Array): boolean {
    this.written.push(bytes);
    return !this.full;
  }

  /** Calls back when the written bytes have been passed on, in a later event-loop iteration. */
  end(finished: () => void): void {
    setImmediate(finished);
  }

  destroy(): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.emit('close');
  }
}
