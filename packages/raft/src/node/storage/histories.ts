/* Whether two members have one history, and what follows if they have not. */
import type { Random } from '@kontiki/std';
import type { LogIndex } from '../../types.js';
import { invalid } from '../encoding/bytes.js';
import { parseAddress } from '../transport/sockets.js';

/** What a member knows of the beginning of its cluster. A member that joins takes it from the first peer. */
export interface ClusterIdentity {
  /** Random; fixed by the first leader, a single founder or a recovery. */
  readonly id?: string;
  /** The ids of the first members, ascending. They tell clusters apart until both have an id. */
  readonly founders?: readonly string[];
  /** Present after a recovery or a restore: the ids of the clusters before, with '' for one that had none. */
  readonly replaces?: readonly string[];
}

/** One start of a directory. Two copies of a directory have different starts from the time of the copy. */
export interface Run {
  readonly count: number;
  readonly id: string;
}

/** What a member tells a peer in each handshake. */
export interface Description {
  readonly cluster: ClusterIdentity;
  /** Whether its log has ever had a command. */
  readonly hasCommands: boolean;
  /** The directory with which it has admitted this peer before, if it has. */
  readonly met?: string | undefined;
  /** Whether this peer is no member of its cluster, for example after a removal. */
  readonly isStranger?: boolean;
  /** Whether it has had a peer since its cluster began. */
  readonly hasPeers?: boolean;
  /** Whether it takes the term in a `readIndex` message as a confirmation. */
  readonly directReads?: boolean;
  /** Its last starts; the present one is the last. */
  readonly runs: readonly Run[];
  readonly applied: LogIndex;
  /** Of the founders, by id, as far as it knows them. The log has only the addresses of members that were added. */
  readonly addresses: Readonly<Record<string, string>>;
}

/** The member that receives a hello. */
export interface Receiver extends Pick<Description, 'cluster' | 'hasCommands'> {
  readonly id: string;
  readonly directory: string;
  /** Whether it has founded a cluster by itself, and never had a peer. */
  readonly isAlone: boolean;
  /** The sender's directory, compared with that of an earlier handshake. */
  readonly senderDirectory: 'unknown' | 'same' | 'other';
}

export function randomId(random: Random): string {
  return random.bits64().toString(16).padStart(16, '0');
}

/** Throws RaftError INVALID_MESSAGE. */
export function parseDescription(text: string): Description {
  try {
    const description = JSON.parse(text) as Description;
    const { id = '', founders = [], replaces = [] } = description.cluster;
    const texts = [id, ...replaces, ...founders, description.runs.at(-1)!.id];
    Object.values(description.addresses).forEach(parseAddress);
    founders.forEach(BigInt);
    if ([founders, replaces].every(Array.isArray) && texts.every((each) => typeof each === 'string'))
      return description;
  } catch {
    // Reported like any other wrong form.
  }
  throw invalid('has an invalid description of its sender');
}

export function isSameCluster(receiver: Receiver, sender: Description): boolean {
  const [own, theirs] = [receiver.cluster, sender.cluster];
  if (own.id !== undefined && theirs.id !== undefined) return own.id === theirs.id;
  // A successor has its id from the beginning, so only a new member can lack it.
  if (own.replaces !== undefined) return theirs.founders === undefined && !sender.hasCommands;
  if (theirs.replaces !== undefined) return own.founders === undefined && !receiver.hasCommands;
  if (own.founders === undefined || theirs.founders === undefined) return true;
  // Version 1 of the protocol has let members with differing founders work together.
  return receiver.senderDirectory === 'same' || own.founders.join() === theirs.founders.join();
}

/**
 * Which of two members of different clusters has to stop. The sender has taken the receiver for a member of its own cluster, so
 * their callers may take both for one. Nobody stops if either could be right.
 */
export function whoMustStop(receiver: Receiver, sender: Description): 'sender' | 'receiver' | undefined {
  const [own, theirs] = [receiver.cluster, sender.cluster];
  if (own.replaces?.includes(theirs.id ?? '') === true) return 'sender';
  if (sender.isStranger === true) {
    // One cluster was restored or recovered on both.
    const isSibling = own.replaces !== undefined && own.replaces.at(-1) === theirs.replaces?.at(-1);
    return isSibling && receiver.isAlone && sender.hasPeers === false ? 'sender' : undefined;
  }
  const isCofounder = theirs.founders?.includes(receiver.id) === true;
  // The sender has founded a cluster with a member that already had one: by wrong `peers`, or after the loss of its files.
  const isLate = receiver.hasCommands && !sender.hasCommands && sender.met === undefined;
  // If the sender knows another directory of the receiver as well, either may be the new one.
  const isNew = receiver.senderDirectory === 'other' && (sender.met ?? receiver.directory) === receiver.directory;
  if (isCofounder && (isLate || isNew)) return 'sender';
  if (own.replaces !== undefined || own.founders?.includes(receiver.id) !== true) return undefined;
  // The receiver has lost its files, and its `peers` are those from before a recovery.
  const isWiped = sender.met !== undefined && sender.met !== receiver.directory;
  if (isWiped && sender.hasCommands && !receiver.hasCommands) return 'receiver';
  // The receiver was to join.
  return receiver.isAlone || (!isCofounder && !receiver.hasCommands) ? 'receiver' : undefined;
}

/** Whether a directory descends from the one that was seen in `seen`. True if that is too long ago to tell. */
export function continues(runs: readonly Run[], seen: Run): boolean {
  return seen.count < runs[0]!.count || runs.some(({ count, id }) => count === seen.count && id === seen.id);
}

export function nameOf({ id, founders }: ClusterIdentity): string {
  return `${id === undefined ? 'a cluster' : `cluster ${id}`}${founders === undefined ? '' : ` (founded by ${founders.join(', ')})`}`;
}
