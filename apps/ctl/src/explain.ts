import type { Host } from './host.js';

/** What Go's libraries say, in plain words. */
const PLAIN_WORDS: readonly (readonly [RegExp, string])[] = [
  [/strconv\.Parse(?:Int|Uint): parsing (".*"): invalid syntax/, '$1 is not a whole number'],
  [/strconv\.Parse(?:Int|Uint): parsing (".*"): value out of range/, '$1 is too large'],
  [/strconv\.ParseBool: parsing (".*"): invalid syntax/, '$1 is neither true nor false'],
  [/rpc error: code = \w+ desc = /, ''],
];

/** The way out by the text of an error; the first that matches. `%s` stands for the program. */
const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [/user name is empty/, 'this cluster needs a login: add --user NAME[:PASSWORD], or set ETCDCTL_USER'],
  [/authentication failed/, 'check --user and its password; root can set another with "%s user passwd"'],
  [/etcdserver: permission denied/, 'the roles of this user do not allow it: see "%s user get USER --detail"'],
  [/invalid auth token|auth store is old/, 'the token is no longer valid: log in again with --user'],
  [/root user does not exist/, 'first run "%s user add root" and "%s user grant-role root root"'],
  [/does not have root role/, 'first run "%s user grant-role root root"'],
  [/user name not found/, '"%s user list" names the users'],
  [/role name not found/, '"%s role list" names the roles'],
  [/revision has been compacted/, 'the history before the last compaction is gone: use a later revision, or a backup'],
  [/is a future revision/, '"%s endpoint status -w fields" shows the current revision'],
  [
    /database space exceeded/,
    '"%s du" shows what fills it; free space with "%s compaction REVISION"; etcd then also needs "%s defrag" and "%s alarm disarm"',
  ],
  [/request is too large/, 'split the value, or start the members with a higher --max-request-bytes'],
  [/send message larger than max/, 'split the value, or raise --max-request-bytes here and for the members'],
  [/received message larger than max/, 'read fewer keys with --limit, or raise --max-recv-bytes'],
  [/too many operations/, 'split the transaction, or start the members with a higher --max-txn-ops'],
  [/requested lease not found/, 'the lease has ended, or never existed: see "%s lease list"'],
  [/bad lease ID/, 'the id of a lease is hexadecimal, as "%s lease list" prints it'],
  [/bad member ID|member not found/, 'the id of a member is hexadecimal, as "%s member list" prints it'],
  [/not supported for learner/, 'name a voting member in --endpoints, or read with --consistency=s'],
  [/in sync with leader/, 'the learner is still catching up: try again later'],
  [/corrupt cluster/, '"%s alarm list" names the member; replace its data with "%s member rebuild"'],
  [/too many requests/, 'the cluster is overloaded: try again later'],
  [
    /due to connection lost/,
    'this member is cut off from the leader, and a write may still be applied: "%s doctor" finds the cause',
  ],
  [
    /no leader|request timed out|unhealthy cluster|not enough started members/,
    'a majority of the members must run and reach each other: "%s doctor" finds the cause',
  ],
  [/context deadline exceeded/, 'check --endpoints, and run "%s doctor"; a slow call needs a higher --command-timeout'],
  [/^accepts 2 arg.* export$/, 'this command converts a data directory; keys are exported by "%s kv export PREFIX"'],
];

/**
 * The lines that say why the program ends. Programs get etcdctl's text; a person also gets the way out.
 *
 * @param path  of the command, if it was called wrongly
 */
export function errorText(
  { message, hint }: { readonly message: string; readonly hint?: string | undefined },
  { name, stderr }: Pick<Host, 'name' | 'stderr'>,
  path?: string,
): string {
  if (!stderr.isTerminal) return `Error: ${message}\n`;
  const plain = PLAIN_WORDS.reduce((text, [pattern, words]) => text.replace(pattern, words), message);
  const remedy = hint ?? REMEDIES.find(([pattern]) => pattern.test(`${message} ${path ?? ''}`))?.[1];
  return `Error: ${plain}\n${remedy === undefined ? '' : `Hint: ${remedy.replaceAll('%s', name)}\n`}`;
}
