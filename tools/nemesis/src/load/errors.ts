/** The outcome of a failed call. */
export type Failure = 'refused' | 'unknown';

/**
 * The error messages to expect while there are faults, and the possible outcome of each. Any other message fails the
 * run.
 */
const EXPECTED: readonly (readonly [RegExp, Failure])[] = [
  [/^etcdserver: leader changed$/, 'unknown'],
  [/^etcdserver: no leader$/, 'unknown'],
  [/^etcdserver: request timed out(, .*)?$/, 'unknown'],
  [/^etcdserver: server stopped$/, 'unknown'],
  [/^etcdserver: request cancelled$/, 'unknown'],
  [/^etcdserver: too many requests$/, 'refused'],
  [/^etcdserver: not capable$/, 'refused'],
  [/^etcdserver: rpc not supported for learner$/, 'refused'],
  [/^etcdserver: mvcc: database space exceeded$/, 'refused'],
  // Users or roles changed between authentication and execution of the request.
  [/^etcdserver: revision of auth store is old$/, 'refused'],
  [/^raft proposal dropped$/, 'unknown'],
  [/^context deadline exceeded$/, 'unknown'],
  [/^context canceled$/, 'unknown'],
  // Errors of the transport on the client's side. Without a connection, nothing was sent.
  [/^No connection established/, 'refused'],
  [/^Name resolution failed/, 'refused'],
  [/^Connection dropped$/, 'unknown'],
  [/^Deadline exceeded/, 'unknown'],
  [/^Call cancelled/, 'unknown'],
  [/^Cancelled on client$/, 'unknown'],
  [/^Received RST_STREAM with code [0-9]+/, 'unknown'],
  [/(ECONNRESET|ECONNREFUSED|EPIPE|socket hang up)/, 'unknown'],
  [/^(transport is closing|The server is (closing|shutting down).*|stream terminated.*)$/, 'unknown'],
];

/** Replaces the variable parts of a message, to count it. */
export function shorten(text: string): string {
  return text
    .replace(/127\.0\.0\.1:[0-9]+/g, '<address>')
    .replace(/[0-9]+\.[0-9]+s/g, '<time>')
    .replace(/^(No connection established|Deadline exceeded|Received RST_STREAM with code [0-9]+).*/s, '$1')
    .slice(0, 160);
}

/** @returns undefined if the message is unexpected */
export function outcomeOf(details: string): Failure | undefined {
  return EXPECTED.find(([pattern]) => pattern.test(details))?.[1];
}
