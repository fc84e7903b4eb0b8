import { RaftError } from '../../errors.js';
import type { RaftStatus } from '../../status.js';
import type { NodeId } from '../../types.js';
import type { NodeTransport } from '../options.js';
import {
  continues,
  type Description,
  isSameCluster,
  nameOf,
  parseDescription,
  type Receiver,
  whoMustStop,
} from '../storage/histories.js';
import type { NodeRecords } from '../storage/node-records.js';
import type { NodeStorage } from '../storage/node-storage.js';
import type { PeerIntroduction } from '../transport/tcp-transport.js';
import type { MemberLinks } from './member-links.js';

/** Time for a member to answer at its earlier address. */
const PROBE_MS = 1000;
/** Time for an answer that nothing waits for. */
const ASK_MS = 30_000;
const REPLACE =
  'remove it from the cluster, and add it with another id. If a majority is lost, call recoverRaftNode for a member that has the history';
const JOIN =
  'To add it to that cluster, call addLearner there, and start it with an empty directory, an empty state and join: true';

export interface AdmissionContext {
  readonly id: NodeId;
  readonly storage: NodeStorage;
  readonly transport: NodeTransport;
  readonly links: MemberLinks;
  records(): NodeRecords;
  status(): RaftStatus;
  isStopping(): boolean;
  /** This member must not go on. */
  stop(error: RaftError): void;
}

/**
 * Decides which peers may send messages to this member: those of its cluster, each with the directory that it had before. A
 * member that has lost its directory, or runs on an old copy, has forgotten its votes and the entries it acknowledged.
 *
 * The code of a refusal tells the peer to stop, unless it is INVALID_OPTIONS.
 */
export class Admission {
  readonly #context: AdmissionContext;
  readonly #directReaders = new Set<NodeId>();

  constructor(context: AdmissionContext) {
    this.#context = context;
  }

  describe(peer: NodeId): string {
    const { storage, links, status } = this.#context;
    const { cluster, runs } = storage.identity;
    return JSON.stringify({
      cluster,
      hasCommands: this.#hasCommands,
      met: storage.identity.peer(peer)?.identity,
      isStranger: storage.removed.includes(peer) || !links.members.some(({ id }) => id === peer),
      hasPeers: storage.identity.hasPeers,
      directReads: true,
      runs,
      applied: status().applied,
      addresses: links.founders,
    } satisfies Description);
  }

  /** Resolves when the peer is remembered durably. @throws RaftError with the reason of the refusal */
  async admit(peer: PeerIntroduction): Promise<void> {
    const { storage, transport, links, status } = this.#context;
    const { identity } = storage;
    const { from, address } = peer;
    const sender = peer.description === undefined ? undefined : parseDescription(peer.description);
    const run = sender?.runs.at(-1);
    const known = identity.peer(from);
    const hasMoved = known?.run !== undefined && known.address !== address && known.run.id !== run?.id;
    this.#check(peer, sender);
    if (hasMoved) {
      const answer = await transport.probe?.(from, known.address, PROBE_MS).catch(() => undefined);
      const runs = answer === undefined ? undefined : parseDescription(answer).runs;
      // The original may have restarted since it was last seen, and the sender may be reached at both addresses.
      if (runs !== undefined && continues(runs, known.run) && runs.at(-1)!.id !== run?.id) {
        throw new RaftError(
          'LOG_LOST',
          `member ${from} runs at ${known.address}, so this is a copy of its directory: give a new member an empty directory and another id`,
        );
      }
      this.#check(peer, sender);
      // If the earlier process does run, it has to introduce itself again, and is refused.
      transport.disconnect(from);
    }
    // A member with entries from a leader believes only a peer that it knows; otherwise its log tells it.
    const believes = sender !== undefined && (known !== undefined || status().term <= 1);
    await Promise.all([
      identity.remember(from, { identity: peer.identity, address, run }),
      believes && identity.learn(sender.cluster),
    ]);
    if (sender !== undefined) links.hear(sender.addresses);
    if (sender?.directReads === true) this.#directReaders.add(from);
    else this.#directReaders.delete(from);
  }

  /** As the peer said when it last connected. */
  knowsDirectReads(peer: NodeId): boolean {
    return this.#directReaders.has(peer);
  }

  /**
   * After a restore or a recovery, asks who is at the addresses of `peers` that are no members. If the procedure was made there
   * too, this member stops: callers would take the two clusters for one.
   */
  askStrangers(strangers: readonly NodeId[]): void {
    const { storage, transport, links, stop } = this.#context;
    if (storage.identity.cluster.replaces === undefined || storage.identity.hasPeers) return;
    for (const peer of strangers) {
      transport.probe?.(peer, links.addressOf(peer)!, ASK_MS).catch(({ code, message }: RaftError) => {
        // Usually nobody is there.
        if (code === 'CLUSTER_MISMATCH') stop(new RaftError(code, message));
      });
    }
  }

  /** Whether a refusal by this peer says something about this member. A mistyped address may lead to any other cluster. */
  heeds(peer: NodeId, code: string): boolean {
    const { identity } = this.#context.storage;
    const isKnown = identity.peer(peer) !== undefined || identity.cluster.founders?.includes(String(peer)) === true;
    return isKnown || code === 'CLUSTER_MISMATCH';
  }

  get #hasCommands(): boolean {
    return this.#context.storage.hasCommands || !this.#context.records().sessions.isEmpty;
  }

  #check(peer: PeerIntroduction, sender: Description | undefined): void {
    const { id, storage, records, isStopping } = this.#context;
    // Also after a probe, which the stop has ended without an answer.
    if (isStopping()) throw new RaftError('STOPPED', `member ${id} stops`);
    const { from } = peer;
    const known = storage.identity.peer(from);
    if (sender !== undefined) this.#checkCluster(peer, sender);
    if (records().removed.has(from))
      throw new RaftError('MEMBER_REMOVED', `member ${from} was removed from the cluster`);
    if (sender === undefined && storage.identity.cluster.replaces !== undefined) {
      throw new RaftError(
        'INVALID_OPTIONS',
        `the cluster of member ${id} was recovered, and accepts no member of an earlier release`,
      );
    }
    if (known !== undefined && known.identity !== peer.identity) {
      throw new RaftError(
        'LOG_LOST',
        `member ${from} has another directory than before, so it has forgotten its votes and its log: ${REPLACE}`,
      );
    }
    if (known?.run !== undefined && sender !== undefined && !continues(sender.runs, known.run)) {
      throw new RaftError(
        'LOG_LOST',
        `member ${from} runs on an outdated copy of its directory: start it with the original, or ${REPLACE}`,
      );
    }
  }

  #checkCluster({ from, identity: directory, address }: PeerIntroduction, sender: Description): void {
    const { id, storage, status, stop } = this.#context;
    const { identity } = storage;
    const known = identity.peer(from);
    const { voters, learners } = status().confState;
    const receiver: Receiver = {
      id: String(id),
      directory: identity.own,
      cluster: identity.cluster,
      hasCommands: this.#hasCommands,
      isAlone: !identity.hasPeers && voters.length + learners.length === 1,
      senderDirectory: known === undefined ? 'unknown' : known.identity === directory ? 'same' : 'other',
    };
    // A member that has forgotten `join` takes all members for founders, and must not win over one that is joining.
    const { id: clusterId, founders } = sender.cluster;
    const isJoining = identity.cluster.founders === undefined;
    if (
      isJoining &&
      clusterId === undefined &&
      founders?.includes(receiver.id) === true &&
      !this.#context.links.isGiven(from)
    ) {
      throw new RaftError(
        'INVALID_OPTIONS',
        `member ${id} joins a cluster, but member ${from} founds one with it: check peers and join`,
      );
    }
    if (isSameCluster(receiver, sender)) return;
    const [own, theirs] = [nameOf(receiver.cluster), nameOf(sender.cluster)];
    const loser = whoMustStop(receiver, sender);
    if (loser === 'receiver') {
      const problem = `member ${id} has founded ${own}, but member ${from} at ${address} expects it in ${theirs}`;
      stop(new RaftError('CLUSTER_MISMATCH', `${problem}. ${JOIN}`));
    }
    const problem = `member ${from} belongs to ${theirs}, but member ${id} to ${own}`;
    if (loser !== 'sender') throw new RaftError('INVALID_OPTIONS', `${problem}: check peers, join and the addresses`);
    const once = sender.cluster.replaces === undefined ? '' : ': restore or recover one member only';
    const cause = receiver.cluster.replaces === undefined ? '' : `, which a recovery or a restore has made${once}`;
    // Its id has voted with the earlier directory, and must not return with an empty one.
    const remedy =
      receiver.senderDirectory === 'other' ? `It has lost its files and founded a cluster again: ${REPLACE}` : JOIN;
    throw new RaftError('CLUSTER_MISMATCH', `${problem}${cause}. Member ${from} stops. ${remedy}`);
  }
}
