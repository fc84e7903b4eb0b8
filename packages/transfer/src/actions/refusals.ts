/** The errors of etcd that it gives before a request is proposed, or in place of applying it. */
const REFUSED =
  /etcdserver: .*(permission|auth|user name|role|not found|not provided|exists?$|too large|too many|duplicate key|space exceeded|compacted|future revision|learner|not leader|invalid|unhealthy|not enough|bad leader)|at its memory budget|prefix quota exceeded|(trying to send|received) message larger/;

/**
 * Whether a request that has failed with this message is known to have no effect. After any other failure, such as a
 * timeout or a lost connection, the request may have been applied, or may still be.
 */
export function isRefusal(message: string): boolean {
  return REFUSED.test(message);
}

/** The limit that a request has exceeded, if a smaller request may succeed. etcd does not tell its limits in advance. */
export function exceededLimitOf(error: unknown): 'maxTxnOps' | 'maxRequestBytes' | undefined {
  const message = error instanceof Error ? error.message : '';
  if (message.includes('too many operations')) return 'maxTxnOps';
  return /request is too large|message larger than max/.test(message) ? 'maxRequestBytes' : undefined;
}
