import type { Entry, Message, NodeId } from '@kontiki/raft';
import { assert } from '@kontiki/std';
import type { LogMirror } from './log-mirror.js';

/** Everything a member acknowledges, offers or applies survives a power cut. */
export class DurableBeforeVisible {
  sent(message: Message, { durable }: LogMirror): void {
    const { from, term } = message;
    const index = promisedIndexOf(message);
    if (index === undefined) return;
    // A later leader may have replaced the entries while the reply waited for their sync.
    if (durable.hardState.term > term) return;
    assert(
      index <= durable.last,
      `${from} acknowledges entry ${index}, but its disk holds entries up to ${durable.last}`,
    );
  }

  applied(id: NodeId, { index, term }: Entry, { durable }: LogMirror): void {
    const held = index <= durable.base.index || durable.termAt(index) === term;
    assert(held, `${id} applies entry ${index} of term ${term}, which its disk does not hold`);
  }
}

function promisedIndexOf(message: Message): number | undefined {
  if (message.type === 'heartbeat') return message.offer;
  return message.type === 'appendReply' && !message.reject ? message.index : undefined;
}
