import { codeName, type ErrorName, etcdErrors, GrpcCode, httpStatus } from '../src/errors.js';

/** What the caller can do about each error. */
const SECTIONS: readonly { readonly title: string; readonly errors: Partial<Readonly<Record<ErrorName, string>>> }[] = [
  {
    title: 'Keys and transactions',
    errors: {
      EmptyKey: 'Name a key. A range of all keys begins with a zero byte',
      KeyNotFound: 'A put that keeps the value or the lease needs an existing key',
      ValueProvided: 'Leave the value out of a put that keeps the current one',
      LeaseProvided: 'Leave the lease out of a put that keeps the current one',
      TooManyOps: 'Use smaller transactions, or raise `--max-txn-ops`',
      DuplicateKey: 'A transaction can write a key only once',
      InvalidSortOption: 'Use a sort order and target of the API',
      Compacted: 'Read a later revision. A watch has to read its range again',
      FutureRev: 'The revision does not exist yet. After a restore, clients have to read everything again',
      RequestTooLarge: 'Store less per request, or raise `--max-request-bytes`',
      NoSpace:
        'Compact old revisions or delete keys; members then free the space by themselves: [disk full](../guides/disk-full.md)',
      WatchCanceled: 'The server has ended the watch; the response has the reason',
      RangeStreamSorted: 'Sort in the client, or use a normal range',
      RangeStreamFiltered: 'Filter in the client, or use a normal range',
    },
  },
  {
    title: 'Leases, locks and elections',
    errors: {
      LeaseNotFound: 'The lease has expired or was revoked: grant a new one and put its keys again',
      LeaseExist: 'Choose another id, or none',
      LeaseTTLTooLarge: 'The largest TTL is 9,000,000,000 seconds',
      NotPrimaryLessor: 'The leader has just changed: repeat the request',
      MutexSessionExpired: 'The lease of the lock is gone: begin with a new one',
      MutexLocked: 'Another client holds the lock',
      MutexReleased: 'The lock was released before',
      ElectionNotLeader: 'Campaign first; the leadership was lost or never won',
      ElectionNoLeader: 'There is no leader yet',
      LeaderFieldMissing: 'Send the `leader` that `Campaign` returned',
    },
  },
  {
    title: 'State of the cluster',
    errors: {
      NoLeader:
        'Less than a majority is connected, or an election takes long: repeat, and look at the [members](../guides/lose-the-quorum.md)',
      NotLeader: 'Send the request to the leader; only requests about leadership need that',
      LeaderChanged: 'Repeat a read. A write may have been applied',
      Timeout:
        'The request may have been applied. The cluster is overloaded, its disks are slow, or there is no majority',
      TimeoutDueToLeaderFail: 'The leader failed, and the request may have been applied',
      TimeoutDueToConnectionLost: 'The request may have been applied. The member has lost the connection to others',
      TimeoutWaitAppliedIndex: 'Repeat the read, at another member if this one stays behind',
      RequestTooManyRequests: 'The member is overloaded: repeat later',
      ProposalDropped: 'Repeat the request: it was not applied',
      Stopped: 'The member is stopping: use another one',
      Unhealthy: 'A change of members has to wait until all are connected',
      Corrupt: 'Members have different data: [damaged member](../guides/damaged-member.md)',
      NotCapable: 'Upgrade all members first',
      ClusterIDMismatch: 'The endpoints belong to different clusters',
      InvalidClientAPIVersion: 'The client asks for another version of the API',
      UnknownMethod: 'A downgrade has to be validated, enabled or cancelled',
      RequestCancelled: 'The client has cancelled the request',
      Canceled: 'The client has cancelled the request',
      DeadlineExceeded: 'The deadline of the client has passed. A write may have been applied',
    },
  },
  {
    title: 'Members',
    errors: {
      MemberNotFound: '`member list` has the ids',
      MemberExist: 'Remove the member first',
      PeerURLExist: 'Another member has this peer URL',
      MemberBadURLs: 'Peer URLs need the form `http://host:port`',
      MemberNotEnoughStarted: 'The change could cost the majority: start the other members first',
      MemberNotLearner: 'Only learners can be promoted',
      LearnerNotReady: 'Repeat it when the learner has received the data. A read replica cannot be promoted',
      TooManyLearners: 'Promote or remove one first, or raise `--max-learners`',
      NotSupportedForLearner: 'Use a voting member or a read replica; another learner only serves serializable reads',
      BadLeaderTransferee: 'Choose a voting member',
      LeaderTransferTimeout: 'The member did not take over in time: repeat, or choose another',
      WrongDowngradeVersionFormat: 'Use a version such as `3.6.0`',
      InvalidDowngradeTargetVersion: 'Only the previous minor version is possible',
      ClusterVersionUnavailable: 'Repeat it when the members have agreed on a version',
      DowngradeInProcess: 'Cancel the other downgrade, or wait for it',
      NoInflightDowngrade: 'There is nothing to cancel',
    },
  },
  {
    title: 'Users and roles',
    errors: {
      PermissionDenied: 'Grant a role with this range: [users and roles](../guides/users-and-roles.md)',
      AuthFailed: 'Wrong user or password',
      InvalidAuthToken: 'Authenticate again; client libraries do so',
      AuthOldRevision: 'Users or roles have changed meanwhile: authenticate again',
      InvalidAuthMgmt:
        'While authentication is enabled, the user and the role `root` are needed. Or the range of a permission is empty',
      AuthNotEnabled: 'Enable authentication, or connect without a user',
      RootUserNotExist: 'Create the user `root` before authentication is enabled',
      RootRoleNotExist: 'Grant the role `root` to the user `root`',
      UserAlreadyExist: 'Choose another name',
      UserEmpty: 'Name a user',
      UserNotFound: '`user list` has the names',
      RoleAlreadyExist: 'Choose another name',
      RoleNotFound: '`role list` has the names',
      RoleEmpty: 'Name a role',
      RoleNotGranted: 'The user does not have the role',
      PermissionNotGiven: 'Name a permission: read, write or readwrite',
      PermissionNotGranted: 'The role does not have this permission for exactly this range',
      NoPasswordUser: 'The user was created without a password: use its certificate',
      PasswordTooLong: 'Use at most 72 bytes',
    },
  },
  {
    title: 'Transport',
    errors: {
      ContextCanceled: 'The client has cancelled the call',
      ContextDeadlineExceeded: 'The deadline of the client has passed. A write may have been applied',
      MissingContentType: 'The request is not gRPC',
      HealthUnknownService: 'Ask the health service for the empty name',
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
    'Texts and codes are those of etcd, because client libraries distinguish errors by them. `@kontiki/client` has',
    '[codes of its own](../../packages/client/README.md#errors), which also say whether a call can be repeated.',
    '',
    "Kontiki's own errors concern [memory](overload.md#memory) and [large responses](overload.md#large-responses).",
  ];
  for (const { title, errors } of SECTIONS) {
    lines.push('', `## ${title}`, '', '| Text | gRPC code | What to do |', '|---|---|---|');
    for (const [name, advice] of Object.entries(errors)) {
      const { code, message } = etcdErrors[name as ErrorName];
      lines.push(`| \`${message}\` | ${codeName(code)} | ${advice} |`);
    }
  }
  lines.push('', '## HTTP', '', 'The JSON gateway has the gRPC code in the body, as `code`, and this status:', '');
  lines.push('| gRPC code | Number | HTTP status |', '|---|--:|--:|');
  for (const code of Object.values(GrpcCode)) lines.push(`| ${codeName(code)} | ${code} | ${httpStatus(code)} |`);
  return `${lines.join('\n')}\n`;
}

/** The errors without an advice. */
export function undocumentedErrors(): readonly string[] {
  const documented = new Set(SECTIONS.flatMap(({ errors }) => Object.keys(errors)));
  return Object.keys(etcdErrors).filter((name) => !documented.has(name));
}
