/** What the main thread of a member did, and when: µs of the machine's monotonic clock. */
export type Event = readonly [
  atUs: number,
  kind: 'read' | 'write' | 'sync' | 'synced',
  localPort: number,
  remotePort: number,
];

/** A member and its events, in order of time. */
export interface TracedMember {
  readonly clientPort: number;
  readonly peerPort: number;
  /** The port of a link in front of `peerPort`. */
  readonly dialedPort?: number;
  readonly events: readonly Event[];
}

/** A call as its client saw it. */
export interface TracedCall {
  readonly sentUs: number;
  readonly answeredUs: number;
}

/** The steps of one write, in the order in which they usually happen. */
export const STEPS = [
  'the leader reads the request',
  'the leader sends the entry',
  'the leader starts its fdatasync',
  'the first follower reads the entry',
  'the first follower starts its fdatasync',
  'the first follower has synced',
  'the first follower acknowledges',
  'the leader reads the acknowledgement',
  'the leader has synced',
  'the leader sends the response',
  'the client reads the response',
] as const;

/** Milliseconds after the request was sent, for each of {@link STEPS}. */
export type Timeline = readonly number[];

/**
 * The steps of a write without others in flight. The first follower is the one whose acknowledgement the leader reads
 * first.
 * @returns undefined if a step is missing, as when the leader's role changed
 */
export function timelineOf(
  { sentUs, answeredUs }: TracedCall,
  leader: TracedMember,
  followers: readonly TracedMember[],
): Timeline | undefined {
  const between = (
    { events }: TracedMember,
    afterUs: number | undefined,
    matches: (event: Event) => boolean,
  ): number | undefined => {
    if (afterUs === undefined) return undefined;
    for (let i = firstAfter(events, afterUs); i < events.length && events[i]![0] <= answeredUs; i++) {
      if (matches(events[i]!)) return events[i]![0];
    }
    return undefined;
  };
  const request = between(leader, sentUs, ([, kind, local]) => kind === 'read' && local === leader.clientPort);
  const entrySent = between(leader, request, ([, kind, local]) => kind === 'write' && local === leader.peerPort);
  const leaderSync = between(leader, request, ([, kind]) => kind === 'sync');
  const leaderSynced = between(leader, leaderSync, ([, kind]) => kind === 'synced');
  const paths = followers.map((follower) => {
    const read = between(follower, entrySent, ([, kind, , remote]) => kind === 'read' && remote === dialed(leader));
    const sync = between(follower, read, ([, kind]) => kind === 'sync');
    const synced = between(follower, sync, ([, kind]) => kind === 'synced');
    const sent = between(follower, synced, ([, kind, local]) => kind === 'write' && local === follower.peerPort);
    const received = between(leader, sent, ([, kind, , remote]) => kind === 'read' && remote === dialed(follower));
    return { read, sync, synced, sent, received };
  });
  const first = paths.reduce((best, path) => ((path.received ?? Infinity) < (best.received ?? Infinity) ? path : best));
  const decided = first.received === undefined ? undefined : Math.max(first.received, leaderSynced ?? Infinity);
  const response = between(leader, decided, ([, kind, local]) => kind === 'write' && local === leader.clientPort);
  const steps = [
    request,
    entrySent,
    leaderSync,
    first.read,
    first.sync,
    first.synced,
    first.sent,
    first.received,
    leaderSynced,
    response,
    answeredUs,
  ];
  return steps.includes(undefined) ? undefined : steps.map((atUs) => (atUs! - sentUs) / 1e3);
}

function dialed({ dialedPort, peerPort }: TracedMember): number {
  return dialedPort ?? peerPort;
}

/** The index of the first event at or after a time. */
function firstAfter(events: readonly Event[], atUs: number): number {
  let [low, high] = [0, events.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (events[middle]![0] < atUs) low = middle + 1;
    else high = middle;
  }
  return low;
}
