/** The errors of etcd that it gives before a request is proposed, or in place of applying it. */
const REFUSED =
  /etcdserver: .*(permission|auth|user name|role|not found|not provided|exists?$|too large|too many|duplicate key|space exceeded|compacted|future revision|learner|not leader|invalid|unhealthy|not enough|bad leader)|at its memory budget|trying to send message larger/;

/**
 * Whether a request that has failed with this message is known to have no effect. After any other failure, such as a
 * timeout or a lost connection, the request may have been applied, or may still be.
 */
export function isRefusal(message: string): boolean {
  return REFUSED.test(message);
}
