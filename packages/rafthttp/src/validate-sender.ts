import type { Message } from '@kontiki/raft';
import type { PeerContext } from './context.js';

/**
 * - `removed`: the sender was removed from the cluster
 * - `mismatch`: the message is for another member
 * - `forged`: the `from` field does not match the peer that sent the message
 */
export type MessageRejection = 'removed' | 'mismatch' | 'forged';

/**
 * Followers forward these messages with the original `from`. In `transferLeader` it is the id of the future leader.
 */
const FORWARDED_TYPES: ReadonlySet<Message['type']> = new Set(['propose', 'readIndex', 'transferLeader']);

/**
 * Checks sender and recipient of a message.
 * @param peer  the peer whose stream it arrived on; undefined for a single request
 * @returns the reason to ignore the message; undefined if it is valid
 */
export function validateSender(
  message: Message,
  peer: bigint | undefined,
  { events, identity }: PeerContext,
): MessageRejection | undefined {
  if (events.isRemoved(message.from)) return 'removed';
  if (message.to !== identity.memberId) return 'mismatch';
  if (message.from === 0n) return 'forged';
  if (peer === undefined || message.from === peer) return undefined;
  // The term of a read confirms the leader, which a member can do only for itself.
  const isConfirmation = message.type === 'readIndex' && message.term !== 0;
  return FORWARDED_TYPES.has(message.type) && !isConfirmation ? undefined : 'forged';
}
