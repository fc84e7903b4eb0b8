import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '@kontiki/std';
import type { Client } from '@kontiki-tools/harness';
import { bytes, endOf, entryOf } from '../check/convert.js';
import type { Recorder } from './recorder.js';
import { sharedKeys } from './writer.js';

/** A client that makes linearizable reads until one fails. */
export async function readAlong(
  client: Client,
  random: Random,
  recorder: Recorder,
  running: () => boolean,
): Promise<void> {
  while (running()) {
    const single = random.int(3) > 0;
    const prefix = single ? sharedKeys[random.int(sharedKeys.length)]! : 's/';
    const calledAt = recorder.now();
    const rangeEnd = single ? new Uint8Array(0) : endOf(prefix);
    const reply = await client.kv.range({ key: bytes(prefix), rangeEnd });
    if (!reply.ok) return;
    const revision = reply.response.header?.revision ?? 0;
    const entries = new Map(reply.response.kvs.map(entryOf));
    recorder.see(revision);
    recorder.reads.push({ calledAt, returnedAt: recorder.now(), revision, prefix, single, entries });
    await sleep(random.int(5));
  }
}
