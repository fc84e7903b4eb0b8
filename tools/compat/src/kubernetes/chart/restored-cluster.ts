import assert from 'node:assert/strict';
import { join } from 'node:path';
import { createClient } from '@kontiki/client';
import { Client, freePorts, programOf } from '@kontiki-tools/harness';
import type { BackupPlace } from '../control-plane/backup-place.js';
import { responseOf } from '../control-plane/store.js';
import { until } from '../control-plane/until.js';
import { Workspace } from '../control-plane/workspace.js';
import { KeyHistory } from './key-history.js';

const NAMES = ['m1', 'm2', 'm3'];

export interface Restored {
  /** Before the jump. */
  readonly revision: number;
  readonly keys: readonly string[];
}

/**
 * Restores three members as the guide does, the first to a time and the others by the flags that it prints, and starts
 * them. @throws Error unless they form a cluster with equal hashes
 */
export async function restoreCluster(place: BackupPlace, timeMs: number): Promise<Restored> {
  const workspace = new Workspace();
  const ports = await freePorts(2 * NAMES.length);
  const peerUrl = (i: number): string => `http://127.0.0.1:${ports[NAMES.length + i]}`;
  const endpoints = NAMES.map((_, i) => `127.0.0.1:${ports[i]}`);
  const flags = NAMES.map((name, i) => [
    ...[
      `--name=${name}`,
      `--data-dir=${join(workspace.directory, name)}`,
      `--initial-advertise-peer-urls=${peerUrl(i)}`,
    ],
    `--initial-cluster=${NAMES.map((each, j) => `${each}=${peerUrl(j)}`).join()}`,
  ]);
  try {
    const output = await place.read('restore', `--at=${new Date(timeMs).toISOString()}`, ...flags[0]!);
    const point = /^To restore other members.*?: (.*)$/m.exec(output)![1]!.split(' ');
    await Promise.all(flags.slice(1).map((member) => place.read('restore', ...point, ...member)));
    const { command, leading } = programOf('kontiki', {});
    for (const [i, name] of NAMES.entries()) {
      const urls = ['listen', 'advertise'].map((kind) => `--${kind}-client-urls=http://${endpoints[i]}`);
      workspace.start(name, command, [...leading, ...flags[i]!, ...urls, `--listen-peer-urls=${peerUrl(i)}`]);
    }
    const hashes = await Promise.all(endpoints.map(hashOf));
    assert.equal(new Set(hashes).size, 1, `the members have different hashes: ${hashes.join(', ')}`);
    await using client = createClient({ endpoints, timeout: '1m' });
    return { revision: Number(/^Restored revision (\d+)/m.exec(output)![1]), keys: await KeyHistory.keysOf(client) };
  } finally {
    await workspace.close(false);
  }
}

/** Of the revision that was restored: leases of the restored events may end at any time, and add revisions. */
function hashOf(endpoint: string): Promise<string> {
  return until('a restored member has a hash', async () => {
    const client = new Client(endpoint);
    try {
      const { compactRevision: revision } = await responseOf(client.maintenance.hashKV({}));
      return `${(await responseOf(client.maintenance.hashKV({ revision }))).hash} at ${revision}`;
    } finally {
      client.close();
    }
  });
}
