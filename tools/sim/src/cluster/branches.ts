/** The rare branches of a member and of the proxy, by the message that each of them logs. A large batch takes all. */
export const BRANCHES: ReadonlyMap<string, string> = new Map([
  ['captured a snapshot for a slow follower', 'snapshot captured'],
  ['received a snapshot from the leader', 'snapshot received'],
  ['applied snapshot of the leader', 'snapshot installed'],
  ['truncated an interrupted write', 'torn log repaired'],
  ['truncated uncommitted data', 'torn database repaired'],
  ['finished scheduled compaction', 'compaction finished'],
  ['the disk is full: the member waits for space, and rejects writes', 'waits for space'],
  ['no majority of the voters has space on its disk: writes are rejected until one has', 'NOSPACE raised'],
  ['there is space again: the alarm NOSPACE has ended', 'NOSPACE ended'],
  ['this leader is in trouble, and hands over to another member', 'hand-over in trouble'],
  [
    'this leader steps down: its links are slow, and those between the other members are not',
    'step-down for slow links',
  ],
  ['leadership transfer before stopping', 'hand-over before a stop'],
  ['lease expiry was delayed; all deadlines were extended by the delay', 'lease expiry delayed'],
  ['promoted a learner that has caught up', 'learner promoted unasked'],
  ['removed a member to rebuild it', 'rebuild recorded'],
  ['added the address of a rebuilt member anew', 'replacement added'],
  ['this member was removed and added anew; it joins again with empty data', 'rejoin'],
  ['finished compaction hash check', 'hashes compared'],
  ['timed out waiting for the cluster to be ready; clients are served anyway', 'serves without a cluster'],
  ['ended a response that its client read too slowly: a compaction was waiting for it', 'slow reader ended'],
  ['an endpoint does not serve clients', 'proxy leaves a member'],
]);

/** Those that the simulator sees by itself. */
export const OBSERVED_BRANCHES: readonly string[] = [
  'new leader',
  'members changed',
  'corruption noticed',
  'watcher cancelled by a compaction',
  'progress notification',
  'lease lost',
  'lock taken over',
  'permission denied',
  'backup restored',
  'minority in trouble',
  'all disks stall',
  'standby beside even voters',
];
