import { until } from '@kontiki-tools/harness';
import { revisionOf } from '../key-space.js';
import type { BenchServer } from '../server.js';
import { Watchers } from '../streams/watchers.js';
import { RESOURCES, watchOf } from './api-server.js';
import { PATIENCE } from './large-keys.js';

/**
 * An API server watches with previous values from behind a past revision, while nothing is written.
 * @returns events per second, until it has one for each revision
 */
export async function catchUp(server: BenchServer, revision: number): Promise<number> {
  const count = (await revisionOf(server.client)) - revision;
  const streams = RESOURCES.map((resource) => [{ ...watchOf(resource), startRevision: revision + 1 }]);
  const startedAt = performance.now();
  let endedAt = startedAt;
  const watchers = await Watchers.open(server, streams, () => void (endedAt = performance.now()));
  try {
    await Promise.race([until(() => watchers.account.events === count, 'the past events', PATIENCE), watchers.failed]);
    return (count * 1e3) / (endedAt - startedAt);
  } finally {
    watchers.close();
  }
}
