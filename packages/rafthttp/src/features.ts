/* Messages that etcd and earlier releases do not know. A member names those that it wants when it requests a stream. */
import type { IncomingHttpHeaders } from 'node:http';
import type { Message } from '@kontiki/raft';

export interface RaftFeatures {
  readonly directReads: boolean;
  readonly followerCommit: boolean;
}

export const NO_FEATURES: RaftFeatures = { directReads: false, followerCommit: false };

export function featureHeader(followerCommit: boolean): Record<string, string> {
  return { 'X-Kontiki-Raft-Features': followerCommit ? 'direct-reads,follower-commit' : 'direct-reads' };
}

export function parseFeatures(headers: IncomingHttpHeaders): RaftFeatures {
  const names = String(headers['x-kontiki-raft-features']).split(',');
  return { directReads: names.includes('direct-reads'), followerCommit: names.includes('follower-commit') };
}

/** The form of a message for a connection with these features; undefined if it must be dropped. */
export function withFeatures(message: Message, features: RaftFeatures): Message | undefined {
  if (message.type === 'readIndex') return features.directReads ? message : { ...message, term: 0 };
  const isOffer =
    message.type === 'heartbeat' ? message.offer !== undefined : message.type === 'readIndexReply' && message.isOffer;
  return isOffer && !features.followerCommit ? undefined : message;
}
