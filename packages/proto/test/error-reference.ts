import { codeName, type ErrorName, etcdErrors, GrpcCode, httpStatus } from '../src/errors.js';

/** In place of an advice that would only repeat the message. */
const EXPLAINS_ITSELF = '';

/** What the caller can do about each error. */
const SECTIONS: readonly { readonly title: string; readonly errors: Partial<Readonly<Record<ErrorName, string>>> }[] = [
  {
    title: 'Keys and transactions',
    errors: {
      EmptyKey: 'Specify a key. To select all keys, use a zero byte as both the key and the range end',
      KeyNotFound: 'Create the key first. A put with `ignore_value` or `ignore_lease` needs an existing key',
      ValueProvided: 'Omit the value from a put with `ignore_value`',
      LeaseProvided: 'Omit the lease from a put with `ignore_lease`',
      TooManyOps: 'Use smaller transactions, or raise `--max-txn-ops`',
      DuplicateKey: EXPLAINS_ITSELF,
      InvalidSortOption: EXPLAINS_ITSELF,
      Compacted: 'Read a later revision. To resume a watch, read the keys again and watch from the next revision',
      FutureRev: 'The revision does not exist yet. After a restore, clients have to read everything again',
      RequestTooLarge: 'Store less per request, or raise `--max-request-bytes`',
      NoSpace:
        '[Compact the history, or free space](../guides/disk-full.md). By default, the alarm then clears automatically. The write had no effect, but etcd, and Kontiki 0.7.0 and older, may have applied it',
      WatchCanceled: 'The server cancelled the watch. The response contains the reason',
      RangeStreamSorted: EXPLAINS_ITSELF,
      RangeStreamFiltered: EXPLAINS_ITSELF,
    },
  },
  {
    title: 'Leases, locks and elections',
    errors: {
      LeaseNotFound: 'The lease has expired or was revoked: grant a new one and put its keys again',
      LeaseExist: 'Choose another ID, or pass 0 to let the server choose',
      LeaseTTLTooLarge: 'The largest TTL is 9,000,000,000 seconds',
      NotPrimaryLessor: 'The leader has just changed. Retry the request',
      MutexSessionExpired: "The lock's lease has expired or was revoked. Grant a new lease, and lock again",
      MutexLocked: EXPLAINS_ITSELF,
      MutexReleased: EXPLAINS_ITSELF,
      ElectionNotLeader: 'Campaign first; the leadership was lost or never won',
      ElectionNoLeader: 'No candidate currently leads this election. Retry, or use `Observe`',
      LeaderFieldMissing: 'Send the `leader` that `Campaign` returned',
    },
  },
  {
    title: 'State of the cluster',
    errors: {
      NoLeader:
        'An election is in progress, or the member cannot reach a majority. Retry, and see [no leader](../troubleshooting.md#no-leader-quorum-loss)',
      NotLeader: 'Send this request, such as `MoveLeader`, to the leader',
      LeaderChanged: 'Retry a read. A write may have been applied',
      Timeout:
        'The request may have been applied. The cluster is overloaded, its disks are slow, or there is no majority',
      TimeoutDueToLeaderFail: 'The leader failed, and the request may have been applied',
      TimeoutDueToConnectionLost: 'The member lost its connection to its peers. The request may have been applied',
      TimeoutWaitAppliedIndex: 'The member is lagging. Retry, on another member if necessary',
      RequestTooManyRequests:
        'The member is overloaded, or throttles logins after many wrong passwords. Retry with backoff',
      ProposalDropped: 'The request was not applied, and is safe to retry',
      Stopped: 'The member is stopping: use another one',
      Unhealthy:
        'Too few members have been connected for five seconds to change the membership safely. Start any stopped members, and retry',
      Corrupt: 'The `CORRUPT` alarm is active. [Rebuild the damaged member](../guides/damaged-member.md)',
      NotCapable: 'Upgrade all members first',
      ClusterIDMismatch: 'The servers belong to [different clusters](../troubleshooting.md#cluster-id-mismatch)',
      InvalidClientAPIVersion: 'Send valid UTF-8 in the `client-api-version` metadata',
      UnknownMethod: 'Set the action of the downgrade request to `VALIDATE`, `ENABLE` or `CANCEL`',
      RequestCancelled: EXPLAINS_ITSELF,
      Canceled: EXPLAINS_ITSELF,
      DeadlineExceeded: "The client's timeout expired. A write may have been applied",
    },
  },
  {
    title: 'Members',
    errors: {
      MemberNotFound: EXPLAINS_ITSELF,
      MemberExist: EXPLAINS_ITSELF,
      PeerURLExist: EXPLAINS_ITSELF,
      MemberBadURLs: 'Peer URLs need the form `http://host:port`',
      MemberNotEnoughStarted: 'The change could cause quorum loss. Start the other members first',
      MemberNotLearner: EXPLAINS_ITSELF,
      LearnerNotReady: 'Retry when the learner has caught up. A read replica cannot be promoted',
      TooManyLearners: 'Promote or remove a learner first, or raise `--max-learners`',
      NotSupportedForLearner:
        'Use a voting member or a read replica. Other learners serve only status requests, snapshots and serializable reads',
      BadLeaderTransferee: 'Choose a voting member',
      LeaderTransferTimeout: 'The member did not take over in time. Retry, or choose another member',
      WrongDowngradeVersionFormat: 'Use a version such as `3.6.0`',
      InvalidDowngradeTargetVersion: 'Only the previous minor version is possible',
      ClusterVersionUnavailable: 'Retry when the members have agreed on a cluster version',
      DowngradeInProcess: EXPLAINS_ITSELF,
      NoInflightDowngrade: EXPLAINS_ITSELF,
    },
  },
  {
    title: 'Users and roles',
    errors: {
      PermissionDenied:
        '[Grant the user a role](../guides/users-and-roles.md) that covers the whole key range. Administrative calls need the `root` role',
      AuthFailed: EXPLAINS_ITSELF,
      InvalidAuthToken: 'Log in again. Most client libraries do so automatically',
      AuthOldRevision:
        'Users or roles have changed since the login, or while this member admitted the write. Log in again, and retry',
      InvalidAuthMgmt:
        'The `root` user and its `root` role cannot be removed while authentication is enabled. A permission with an empty key range also causes this error',
      AuthNotEnabled: EXPLAINS_ITSELF,
      RootUserNotExist: EXPLAINS_ITSELF,
      RootRoleNotExist: EXPLAINS_ITSELF,
      UserAlreadyExist: EXPLAINS_ITSELF,
      UserEmpty: 'Log in, because authentication is enabled. When adding a user, specify a name',
      UserNotFound: EXPLAINS_ITSELF,
      RoleAlreadyExist: EXPLAINS_ITSELF,
      RoleNotFound: EXPLAINS_ITSELF,
      RoleEmpty: EXPLAINS_ITSELF,
      RoleNotGranted: EXPLAINS_ITSELF,
      PermissionNotGiven: 'Specify a permission: read, write or readwrite',
      PermissionNotGranted: 'The role does not have this permission for exactly this range',
      NoPasswordUser: 'The user was created without a password: use its certificate',
      PasswordTooLong: EXPLAINS_ITSELF,
    },
  },
  {
    title: 'Transport',
    errors: {
      ContextCanceled: 'The client has cancelled the call',
      ContextDeadlineExceeded:
        "The client's [timeout expired](../troubleshooting.md#context-deadline-exceeded). A write may have been applied",
      MissingContentType: 'The request is not gRPC',
      HealthUnknownService: 'Use an empty service name in the health check',
    },
  },
];

/** The text of docs/reference/errors.md. */
export function errorReference(): string {
  const lines = [
    '# Errors of kontikid',
    '',
    '<!-- Generated from packages/proto/src/errors.ts and error-reference.ts by `vitest -u`. -->',
    '',
    'This page lists the errors that the API returns. For connection and startup errors, see',
    '[Troubleshooting](../troubleshooting.md).',
    '',
    'Messages and codes match etcd, because client libraries depend on them. `@kontiki/client` adds',
    '[its own codes](../../packages/client/docs/errors.md#codes), which also say whether a call can be retried.',
    '',
    'Kontiki also has errors that etcd lacks, such as `the member is at its memory budget`. See',
    '[Memory](overload.md#memory) and [Large responses](overload.md#large-responses).',
  ];
  for (const { title, errors } of SECTIONS) {
    lines.push('', `## ${title}`, '', '| Text | gRPC code | What to do |', '|---|---|---|');
    const plain: string[] = [];
    for (const [name, advice] of Object.entries(errors)) {
      const { code, message } = etcdErrors[name as ErrorName];
      if (advice === EXPLAINS_ITSELF) plain.push(`- \`${message}\` (${codeName(code)})`);
      else lines.push(`| \`${message}\` | ${codeName(code)} | ${advice} |`);
    }
    if (plain.length > 0) lines.push('', 'These errors explain themselves:', '', ...plain);
  }
  lines.push(
    '',
    '## HTTP',
    '',
    'The JSON gateway returns the gRPC code in the `code` field, with this HTTP status:',
    '',
  );
  lines.push('| gRPC code | Number | HTTP status |', '|---|--:|--:|');
  for (const code of Object.values(GrpcCode)) lines.push(`| ${codeName(code)} | ${code} | ${httpStatus(code)} |`);
  return `${lines.join('\n')}\n`;
}

/** The errors without an advice. */
export function undocumentedErrors(): readonly string[] {
  const documented = new Set(SECTIONS.flatMap(({ errors }) => Object.keys(errors)));
  return Object.keys(etcdErrors).filter((name) => !documented.has(name));
}
