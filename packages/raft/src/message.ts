import type { Entry, EntryKind, LogIndex, NodeId, Snapshot, Term } from './types.js';

/**
 * Messages between members: one variant per RPC of the paper, plus those of the dissertation. Each maps to a
 * raftpb.Message and back without loss:
 *
 * | here             | raftpb               | fields there                                                         |
 * |------------------|----------------------|----------------------------------------------------------------------|
 * | `propose`        | MsgProp              | term 0, entries (type, data)                                         |
 * | `append`         | MsgApp               | index, logTerm = `prev…`, entries, commit                            |
 * | `appendReply`    | MsgAppResp           | index; reject: + reject, rejectHint = `hintIndex`, logTerm = `hintTerm` |
 * | `vote`           | MsgVote              | index, logTerm = `last…`; context = "CampaignTransfer" when `transfer` |
 * | `voteReply`      | MsgVoteResp          | reject                                                               |
 * | `preVote`        | MsgPreVote           | as `vote`; term is the one the sender would campaign in              |
 * | `preVoteReply`   | MsgPreVoteResp       | reject                                                               |
 * | `snapshot`       | MsgSnap              | snapshot                                                             |
 * | `heartbeat`      | MsgHeartbeat         | commit, context                                                      |
 * | `heartbeatReply` | MsgHeartbeatResp     | context                                                              |
 * | `transferLeader` | MsgTransferLeader    | from = the new leader                                                |
 * | `timeoutNow`     | MsgTimeoutNow        |                                                                      |
 * | `readIndex`      | MsgReadIndex         | term 0, entries[0].data = `context`                                  |
 * | `readIndexReply` | MsgReadIndexResp     | index, entries[0].data = `context`                                   |
 *
 * etcd has no form for what the options `directReads` and `followerCommit` add.
 */
export type Message =
  | ProposeMessage
  | AppendMessage
  | AppendReplyMessage
  | VoteMessage
  | VoteReplyMessage
  | PreVoteMessage
  | PreVoteReplyMessage
  | SnapshotMessage
  | HeartbeatMessage
  | HeartbeatReplyMessage
  | TransferLeaderMessage
  | TimeoutNowMessage
  | ReadIndexMessage
  | ReadIndexReplyMessage;

interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The sender's term. It is 0 in a `readIndex` without `directReads`, and in a `propose` that may be appended in any term. */
  readonly term: Term;
}

/** Proposals that a follower forwards to the leader (§8). With `retryLostProposals` they are valid only in their term. */
export interface ProposeMessage extends Envelope {
  readonly type: 'propose';
  readonly entries: readonly ProposedEntry[];
}

/** An entry that has no index yet. */
export interface ProposedEntry {
  readonly kind: EntryKind;
  readonly data: Uint8Array;
}

/** AppendEntries (§5.3). Without entries it only carries `commit`. */
export interface AppendMessage extends Envelope {
  readonly type: 'append';
  readonly prevIndex: LogIndex;
  readonly prevTerm: Term;
  /** Follow `prevIndex` without a gap. */
  readonly entries: readonly Entry[];
  readonly commit: LogIndex;
}

/** Answers `append` and `snapshot`. */
export interface AppendReplyMessage extends Envelope {
  readonly type: 'appendReply';
  /** If accepted, everything up to here is durable at the sender. If rejected, the `prevIndex` that did not match. */
  readonly index: LogIndex;
  readonly reject: boolean;
  /** If rejected, the highest index at which the logs may agree, and the sender's term there (0: unknown). */
  readonly hintIndex: LogIndex;
  readonly hintTerm: Term;
}

/** RequestVote (§5.2, §5.4.1). */
export interface VoteMessage extends Envelope {
  readonly type: 'vote';
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /** The leader requested this election, so voters answer although they have a leader (dissertation §4.2.3). */
  readonly transfer: boolean;
}

export interface VoteReplyMessage extends Envelope {
  readonly type: 'voteReply';
  readonly reject: boolean;
}

/** Asks whether the receiver would vote for the sender; does not change its state (dissertation §9.6). */
export interface PreVoteMessage extends Envelope {
  readonly type: 'preVote';
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
}

export interface PreVoteReplyMessage extends Envelope {
  readonly type: 'preVoteReply';
  readonly reject: boolean;
}

/** InstallSnapshot (§7), in one message. */
export interface SnapshotMessage extends Envelope {
  readonly type: 'snapshot';
  readonly snapshot: Snapshot;
}

/** AppendEntries without entries and log check (§5.2). */
export interface HeartbeatMessage extends Envelope {
  readonly type: 'heartbeat';
  /** At most the last index that the receiver acknowledged. */
  readonly commit: LogIndex;
  /** Identifies a round of linearizable reads (dissertation §6.4); empty if there is none. */
  readonly context: Uint8Array;
  /** With `followerCommit`: entries up to here are committed once they are durable on the receiver. Gets no reply. */
  readonly offer?: LogIndex;
}

export interface HeartbeatReplyMessage extends Envelope {
  readonly type: 'heartbeatReply';
  /** Of the heartbeat. */
  readonly context: Uint8Array;
}

/** Asks the leader to transfer leadership to `from` (dissertation §3.10). */
export interface TransferLeaderMessage extends Envelope {
  readonly type: 'transferLeader';
}

/** The leader asks a member to campaign immediately (dissertation §3.10). */
export interface TimeoutNowMessage extends Envelope {
  readonly type: 'timeoutNow';
}

/** A follower requests a read index from the leader (dissertation §6.4). */
export interface ReadIndexMessage extends Envelope {
  readonly type: 'readIndex';
  /** Chosen by the follower; unique to this request. */
  readonly context: Uint8Array;
}

export interface ReadIndexReplyMessage extends Envelope {
  readonly type: 'readIndexReply';
  readonly index: LogIndex;
  /** Of the request. */
  readonly context: Uint8Array;
  /** With `followerCommit`: `index` is only offered, and may never be committed. */
  readonly isOffer?: true;
}
