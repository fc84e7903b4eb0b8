import type { Membership } from '@kontiki/cluster';
import type { MemberStorage } from './open-storage.js';

/**
 * Tracks whether this member has founded its cluster alone and without data, and has never added a member. No other
 * member of that cluster can exist. If one sends a message, the founder has lost its data and bootstrapped again, with
 * the same ids. Raft cannot be relied on to notice that, because the terms of the two histories can be equal.
 *
 * Must be called before raft starts.
 */
export function trackLoneFounder({ log, origin }: MemberStorage, membership: Membership): () => boolean {
  // A member that has joined has no origin, and the log of a restored one begins with a snapshot.
  let isAlone =
    origin !== undefined &&
    log.snapshot === undefined &&
    log.entries.every(({ index, kind }) => index === 1 || kind === 'normal');
  membership.onChange(() => {
    isAlone &&= membership.list().length <= 1;
  });
  return () => isAlone;
}
