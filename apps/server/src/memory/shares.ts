const MIB = 2 ** 20;

/** What each part of a member may hold, in bytes. All of them start empty, and grow with their use. */
export interface MemoryShares {
  /** Values that were read or written lately. */
  readonly valueCache: number;
  /** Ranges that are read repeatedly, in their encoded form. */
  readonly rangeCache: number;
  /** Events that watchers have not taken. Beyond it, the slowest read them from the history. */
  readonly events: number;
  /** The latest events, for watchers that are a little behind. */
  readonly recentEvents: number;
  /** Applied entries, for followers that are behind. */
  readonly logTail: number;
  /** Older ones that the receiver of a snapshot lacks, on their way to a file. */
  readonly unwrittenLog: number;
  /** Entries that were sent to one follower, and are not acknowledged. */
  readonly inflight: number;
  /** Entries that are not applied: those that a follower has accepted, and the long writes of all members. Others wait. */
  readonly unapplied: number;
  /** Entries between two snapshots, and one file of the database: a start has so much of each in memory. */
  readonly replay: number;
  /** Changes that are not written. Beyond it, no entry is applied behind one that has copied stored values. */
  readonly unwrittenCopies: number;
  /** Requests that have arrived and are not handled yet. */
  readonly requests: number;
  /** Long requests that are being received or handled. Each is copied several times on its way to the files. */
  readonly longRequests: number;
  /** Writes that wait for the quota of their prefix. */
  readonly delayedWrites: number;
  /** Responses that clients have not read. */
  readonly responses: number;
  /** One response that the gateway converts whole, which takes five times its size. Longer ones are converted in chunks. */
  readonly jsonResponse: number;
  /** Send buffers that are kept for reuse. */
  readonly freeBuffers: number;
  /** The young generation of V8's heap. */
  readonly youngGeneration: number;
}

/** How many snapshots clients get at a time, also while memory is short. Each holds copies of its longest value, so this can be a fraction. */
export function maxSnapshotsOf(budgetBytes: number = Number.POSITIVE_INFINITY, maxRequestBytes = 0): number {
  return Math.max(1, Math.floor(budgetBytes / (128 * MIB))) / Math.max(1, maxRequestBytes / (2 * MIB));
}

/**
 * Divides a budget. Node, the program and garbage take about 60 MiB of it, and the index of keys what it needs. Caches stop growing where the
 * page cache does as well.
 */
export function sharesOf(budgetBytes: number = Number.POSITIVE_INFINITY): MemoryShares {
  const share = (divisor: number, minMebibytes: number, maxMebibytes: number, baseBytes = 128 * MIB): number =>
    Math.floor(Math.max(minMebibytes * MIB, Math.min((budgetBytes - baseBytes) / divisor, maxMebibytes * MIB)));
  return {
    valueCache: share(16, 4, 64),
    rangeCache: share(32, 2, 32),
    events: share(32, 2, 64),
    recentEvents: share(32, 1, 4),
    logTail: share(32, 4, 64),
    unwrittenLog: share(32, 8, 128),
    inflight: share(32, 4, 16),
    unapplied: share(16, 8, 512),
    replay: share(16, 8, 64, 0),
    unwrittenCopies: share(32, 2, 64),
    requests: share(5, 32, 512),
    longRequests: share(32, 4, 64),
    delayedWrites: share(128, 4, 128),
    // Clients can keep it full, and writes must go on beside it.
    responses: share(2, 32, 1024, 192 * MIB),
    jsonResponse: share(1024, 1 / 8, 1, 0),
    freeBuffers: share(64, 2, 16),
    youngGeneration: share(32, 4, 32),
  };
}
