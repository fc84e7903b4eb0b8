/* What commands that write many keys must know about prefix quotas. */
import { kontiki } from '@kontiki/proto';
import type { CallOptions, Session } from './session.js';

/** The longest that a member delays a write because of those before it. */
const MAX_RATE_DELAY_MS = 60_000;

/** @returns none if the server does not list them. It still enforces those that it has. */
export function listQuotas(session: Session, options: CallOptions): Promise<readonly kontiki.QuotaUsage[]> {
  return session.call(kontiki.QuotasDefinition.methods.list, {}, options).then(
    ({ quotas }) => quotas,
    () => [],
  );
}

/** Extends a timeout by the time that one large transaction can delay the next under a rate limit. */
export function withRateDelay(
  { timeoutMs }: { readonly timeoutMs: number },
  quotas: readonly kontiki.QuotaUsage[],
): { readonly timeoutMs: number } {
  const hasRate = quotas.some(({ quota }) => quota!.maxWrites > 0 || quota!.maxWriteBytes > 0);
  return { timeoutMs: timeoutMs + (hasRate ? MAX_RATE_DELAY_MS : 0) };
}
