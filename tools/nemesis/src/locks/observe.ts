import { setTimeout as sleep } from 'node:timers/promises';
import { kv } from '@kontiki/proto';
import type { ClusterMember } from '@kontiki-tools/harness';
import { rangeOf } from '../check/index.js';

/** The delay before a watch is opened again. */
const PAUSE_MS = 100;

/**
 * Reports every deletion of a key below `prefix` that a member sends, immediately. What happens while the watch is
 * disconnected is missed; the watches at other members report it.
 */
export async function observe(
  member: ClusterMember,
  prefix: string,
  onDeleted: (key: string, revision: number) => void,
  running: () => boolean,
): Promise<void> {
  const client = member.connect();
  while (running()) {
    const watch = client.watch(({ events }) => {
      for (const { type, kv: gone } of events) {
        if (type !== kv.Event_EventType.DELETE || gone === undefined) continue;
        onDeleted(Buffer.from(gone.key).toString('latin1'), gone.modRevision);
      }
    });
    const value = { ...rangeOf(prefix, false) };
    watch.send({ requestUnion: { $case: 'createRequest', value } });
    let ended = false;
    void watch.ended.then(() => {
      ended = true;
    });
    while (running() && !ended) await sleep(PAUSE_MS);
    watch.cancel();
  }
  client.close();
}
