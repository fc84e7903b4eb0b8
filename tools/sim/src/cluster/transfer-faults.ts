import { chance } from '@kontiki/sim/internal';
import type { Process } from '../world/host.js';

/**
 * The chunks of a snapshot, of which some are cut or damaged on their way. A transfer takes milliseconds here, so the faults of the schedule
 * seldom fall into one.
 */
export async function* withTransferFaults(
  { random, host, life }: Process,
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  let passing = chance(random, 350) ? random.int(12) : Number.POSITIVE_INFINITY;
  for await (const chunk of chunks) {
    if (passing-- !== 0 || !life.alive) {
      yield chunk;
      continue;
    }
    const at = random.int(chunk.length);
    if (chance(random, 500)) {
      host.world.reach(host, 'snapshot cut');
      yield chunk.subarray(0, at);
      throw new Error('the connection was cut');
    }
    host.world.reach(host, 'snapshot damaged');
    yield chunk.map((byte, i) => (i === at ? byte ^ (1 << random.int(8)) : byte));
  }
}
