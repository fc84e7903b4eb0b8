/** The errors of etcd that it gives before a request is proposed, or in place of applying it. */
const REFUSED =
  /etcdserver: .*(permission|auth|user name|role|not found|not provided|exists?$|too large|too many|duplicate key|space exceeded|compacted|future revision|learner|not leader|invalid|unhealthy|not enough|bad leader)|password length exceeds|at its memory budget|prefix quota exceeded|(trying to send|received) message larger/;

/**
 * Whether a request that has failed with this message is known to have no effect. After any other failure, such as a
 * timeout or a lost connection, the request may have been applied, or may still be.
 */
export function isRefusal(message: string): boolean {
  return REFUSED.test(message);
}

/** Parts of the server's messages. This package runs in browsers and imports no other, so a test compares them with their source. */
const TEXTS = {
  Compacted: 'compacted',
  InvalidAuthMgmt: 'invalid auth management',
  NoSpace: 'space exceeded',
  PasswordTooLong: 'password length exceeds',
  PermissionDenied: 'permission denied',
  RequestTooLarge: 'request is too large',
  RequestTooManyRequests: 'too many requests',
  TooManyOps: 'too many operations',
  CertificateAtGateway: 'CommonName of client',
} as const;

/** Whether a request has failed with this error of the server. */
export function isServerError(error: unknown, name: keyof typeof TEXTS): boolean {
  return error instanceof Error && error.message.includes(TEXTS[name]);
}

/** The limit that a request has exceeded, if a smaller request may succeed. etcd does not tell its limits in advance. */
export function exceededLimitOf(error: unknown): 'maxTxnOps' | 'maxRequestBytes' | undefined {
  const message = error instanceof Error ? error.message : '';
  if (isServerError(error, 'TooManyOps')) return 'maxTxnOps';
  return isServerError(error, 'RequestTooLarge') || message.includes('message larger than max')
    ? 'maxRequestBytes'
    : undefined;
}

/** Whether a write that has failed may have an effect. etcd applies the one that fills its quota, and reports an error. */
export function mayBeApplied(error: unknown): boolean {
  return !isRefusal((error as Error).message) || isServerError(error, 'NoSpace');
}
