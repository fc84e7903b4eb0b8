import { ArgumentChecker, CALLBACK, FLAG, type Kind, type OptionNames, POSITIVE, withDefaults } from '@kontiki/std';
import { RaftError } from './errors.js';
import { NO_NODE, type NodeId } from './types.js';

/** Settings of one member. Times are in ticks; the caller of `tick()` determines their length. */
export interface RaftOptions {
  readonly id: NodeId;
  /** Minimum election timeout; each timeout is random between this and twice this value (§5.2, §9.3). Default 10. */
  readonly electionTicks?: number | undefined;
  /** Ticks between heartbeats; well below `electionTicks`. Default 1. */
  readonly heartbeatTicks?: number | undefined;
  /** Maximum bytes of entries in one append or forwarded proposal; a single entry may exceed it. Default 1 MiB. */
  readonly maxMessageBytes?: number | undefined;
  /** Maximum number of unacknowledged appends to one follower. Default 256. */
  readonly maxInflightMessages?: number | undefined;
  /** Maximum bytes of unacknowledged entries to one follower. Default 16 MiB. */
  readonly maxInflightBytes?: number | undefined;
  /** Maximum bytes of uncommitted proposals on a leader; more are rejected. Default 64 MiB. */
  readonly maxUncommittedBytes?: number | undefined;
  /** Maximum bytes of committed entries in one ready bundle, which limits how long applying blocks. Default 512 KiB. */
  readonly maxApplyBytes?: number | undefined;
  /** Maximum number of linearizable reads that wait for a leader's confirmation; more are dropped. Default 4096. */
  readonly maxPendingReads?: number | undefined;
  /** Hold a pre-vote before raising the term, so that a returning member does not disrupt (dissertation §9.6). Default true. */
  readonly preVote?: boolean | undefined;
  /**
   * A leader without contact to a majority for `electionTicks` steps down, and members with contact to a leader within
   * `electionTicks` ignore candidates (dissertation §6.2, §4.2.3). Default true.
   */
  readonly checkQuorum?: boolean | undefined;
  /**
   * The lowest term in which this member campaigns. After a restore, a term above all earlier ones keeps the new entries
   * apart from those of a member that was not restored. Default 1.
   */
  readonly minTerm?: number | undefined;
  /**
   * Returns the data of the entry at `index`, with which this member begins its term as the leader. No term has a
   * committed entry without this one, so it can tell the state machine about the leader. Default: no data.
   */
  readonly firstEntry?: ((index: number) => Uint8Array) | undefined;
  /**
   * Whether this member's `readIndex` messages to a leader carry its term. If the two are a quorum, the leader then
   * replies without a round of heartbeats. Must be false for a member of etcd. Default: for none.
   */
  readonly directReads?: ((leader: NodeId) => boolean) | undefined;
  /**
   * Whether this member, while it leads, lets a follower commit what is durable on both of them, if they are a quorum.
   * That saves the follower a round trip, but reads wait while no follower can write. Must be true only if the follower
   * knows, and the transport delivers, the fields `offer` and `isOffer` of messages. Default: for none.
   */
  readonly followerCommit?: ((follower: NodeId) => boolean) | undefined;
}

export type ResolvedOptions = { readonly [Name in keyof RaftOptions]-?: Exclude<RaftOptions[Name], undefined> };

const MIB = 1024 * 1024;
const NO_DATA = new Uint8Array(0);
const noData = (): Uint8Array => NO_DATA;
const forNone = (): boolean => false;

const LIMIT: Kind = { ...POSITIVE, description: 'an integer above 0' };
const KINDS: OptionNames<RaftOptions> = {
  ...{ id: true, electionTicks: LIMIT, heartbeatTicks: LIMIT, minTerm: LIMIT, preVote: FLAG, checkQuorum: FLAG },
  ...{ maxMessageBytes: LIMIT, maxInflightMessages: LIMIT, maxInflightBytes: LIMIT, maxUncommittedBytes: LIMIT },
  ...{ maxApplyBytes: LIMIT, maxPendingReads: LIMIT },
  ...{ firstEntry: CALLBACK, directReads: CALLBACK, followerCommit: CALLBACK },
};

/** Validates the options and adds defaults. Throws RaftError INVALID_OPTIONS, which names the field. */
export function resolveOptions(options: RaftOptions): ResolvedOptions {
  const defaults: ResolvedOptions = {
    id: options.id,
    electionTicks: 10,
    heartbeatTicks: 1,
    maxMessageBytes: MIB,
    maxInflightMessages: 256,
    maxInflightBytes: 16 * MIB,
    maxUncommittedBytes: 64 * MIB,
    maxApplyBytes: MIB / 2,
    maxPendingReads: 4096,
    preVote: true,
    checkQuorum: true,
    minTerm: 1,
    firstEntry: noData,
    directReads: forNone,
    followerCommit: forNone,
  };
  checker.options('raft', options, KINDS);
  const resolved = withDefaults(defaults, options);
  if (resolved.id === NO_NODE) throw invalid('id must not be 0');
  if (resolved.electionTicks <= resolved.heartbeatTicks) {
    throw invalid(
      `electionTicks (${resolved.electionTicks}) must be above heartbeatTicks (${resolved.heartbeatTicks})`,
    );
  }
  if (resolved.maxInflightBytes < resolved.maxMessageBytes) {
    throw invalid('maxInflightBytes must be at least maxMessageBytes');
  }
  return resolved;
}

/** Whether the algorithm has this setting. */
export function isRaftOption(name: string): boolean {
  return Object.hasOwn(KINDS, name);
}

export function invalid(message: string): RaftError {
  return new RaftError('INVALID_OPTIONS', message);
}

/** Throws RaftError INVALID_OPTIONS. */
export const checker: ArgumentChecker = new ArgumentChecker(invalid);
