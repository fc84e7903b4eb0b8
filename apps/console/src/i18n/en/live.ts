/** The page Live. */
export const live = {
  'event.delete': 'delete',
  'event.put': 'put',
  'event.type': 'Event',
  events: 'Events',
  'events.count': 'Events since the page was opened: {count}',
  'events.interrupted':
    'The connection to the server was interrupted. Events since then follow when there is one again.',
  'events.none': 'Changes of keys appear here as they happen. Earlier ones are in the history of each key.',
  'events.part': 'You see the changes of your keys at {key}. Choose others above.',
  'events.pause': 'Pause',
  'events.resume': 'Continue ({count} waiting)',
  'events.search': 'Search in names and values',
  'lease.more': 'and {count} more',
  'lease.remaining': 'Remaining',
  'lease.revoke': 'Revoke',
  'lease.revokeExplained':
    'The lease ends now, and its keys are deleted: {count}. A client that holds a lock or leads with it loses both.',
  'lease.time': '{remaining} of {granted}',
  leases: 'Leases',
  'leases.count': 'Leases: {count}',
  'leases.forbidden':
    'Only users who may read the keys of all leases can list them. Under Keys, each of your keys has its lease and the time that is left.',
  'leases.none': 'There are no leases. Programs attach keys to a lease so that the keys disappear with the program.',
  'leases.tab': 'Locks and leases',
  live: 'Live',
  'queue.holds': 'holds it',
  'queue.since': 'Since',
  'queue.state': 'State',
  'queue.token': 'Fencing token',
  'queue.waits': 'waits, place {place}',
  queues: 'Locks and elections',
  'queues.none':
    'Nobody holds a lock or leads. Locks and elections of kontikictl, etcdctl and client libraries appear here, with those who wait for them.',
  'queues.some': 'These are those of the leases {first} to {last}. Later pages of leases have others.',
} as const;
