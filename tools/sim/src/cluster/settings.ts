import { chance, pick } from '@kontiki/sim/internal';
import type { Random } from '@kontiki/std';
import type { MemberLimits } from 'kontiki/internal';

/** What the seed or a script decides before a run starts. Limits are often small, so that each is reached. */
export interface Settings {
  readonly voters: number;
  readonly electionMs: number;
  readonly flags: readonly string[];
  readonly limits: MemberLimits;
  /** Whether snapshots are cut or damaged at random, and some processes act as an earlier release. */
  readonly hasTransportFaults: boolean;
  /** The age that a new connection between members reports. Default 0. */
  readonly connectionAgeMs?: number;
  /** Replaces the default delay of automatic promotions. */
  readonly promoteLearnersAfterMs?: number;
  readonly hasProxy: boolean;
  /** A learner or a read replica is added before the first fault. */
  readonly hasLearner: boolean;
  /** `--leader-priority` of m1, m2, …; later members have no such flag. */
  readonly priorities: readonly number[];
  /** The chance, in thousandths, that a process starts with the gate FollowerCommit. Default: its flags decide. */
  readonly followerCommitPerMille?: number;
}

const MIB = 2 ** 20;

export function drawSettings(random: Random): Settings {
  const one = <T>(...values: T[]): T => pick(random, values);
  const electionMs = one(500, 1000);
  const maxMessageBytes = one(64, 400, MIB, MIB);
  const flags = {
    'election-timeout': electionMs,
    'pre-vote': chance(random, 900),
    'strict-reconfig-check': chance(random, 600),
    'snapshot-count': one(10, 40, 200, 10_000),
    'snapshot-catchup-entries': one(1, 5, 50),
    'max-wals': one(1, 2, 5),
    'max-learners': one(1, 2),
    'backend-batch-interval': one('5ms', '100ms', '100ms'),
    'compaction-batch-limit': one(3, 1000),
    'watch-progress-notify-interval': one('1s', '10m'),
    'data-check-interval': one('0s', '3s'),
    'compact-hash-check-time': '2s',
    'feature-gates': `CompactHashCheck=${chance(random, 150)},InitialCorruptCheck=${chance(random, 150)}`,
    ...(chance(random, 100) && { 'auto-compaction-mode': 'periodic', 'auto-compaction-retention': '5s' }),
    ...(chance(random, 400) && { 'promote-learners-after': '2s' }),
  };
  const events = one(4, 64, 4096);
  const settings = {
    voters: one(1, 3, 3, 3, 3, 3, 3, 5),
    electionMs,
    flags: Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
    limits: {
      raft: { maxMessageBytes, maxInflightMessages: one(1, 4, 256), maxApplyBytes: one(1, 200, MIB, MIB) },
      wal: { segmentBytes: one(4096, 32_768) },
      files: { segmentBytes: one(4096, 32_768), cacheBytes: one(0, 8192, MIB) },
      mvcc: {
        indexSaveVersions: one(20, 100_000),
        watch: { bufferMaxEvents: events, recentMaxEvents: events, batchMaxRevisions: one(2, 1000) },
      },
    },
    hasTransportFaults: true,
    // Few runs last as long as the default.
    promoteLearnersAfterMs: 2000,
    hasProxy: chance(random, 300),
    hasLearner: chance(random, 200),
  };
  const { limits } = settings;
  const responses = { maxWholeBytes: one(0, 100, 2000, MIB), maxStallMs: one(2000, 30_000) };
  const watch = { ...limits.mvcc.watch, plannedDeletes: one(2, 8, 1024) };
  const priorities = chance(random, 400) ? Array.from({ length: 6 }, () => one(0, 1, 2, 3)) : [];
  const patience = { steadyMs: one(1000, 2000), maxSteadyMs: 12_000, afterMoveMs: 8000 };
  const unwrittenCopyBytes = responses.maxWholeBytes;
  const catchUp = { afterSnapshotBytes: responses.maxWholeBytes, maxUnappliedBytes: 250 * events };
  return {
    ...settings,
    priorities,
    followerCommitPerMille: one(0, 700, 1000),
    limits: {
      ...limits,
      leaseIdleMs: one(300, 1000, 310_000),
      patience,
      responses,
      unwrittenCopyBytes,
      catchUp,
      mvcc: { ...limits.mvcc, watch },
    },
  };
}
