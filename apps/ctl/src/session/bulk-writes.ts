/* What commands that write many keys must know about prefix quotas. */
import { kontiki } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import type { PrefixQuota } from '@kontiki/transfer';
import type { CallOptions, Session } from './session.js';

/** The longest that a member delays a write because of the writes of other members. */
const MAX_RATE_DELAY_MS = 60_000;
/** The largest transaction that a member accepts by default. */
const LARGEST = { puts: 128, bytes: 1.5 * 2 ** 20 };

/** @returns none if the server does not list them. It still enforces those that it has. */
export function listQuotas(session: Session, options: CallOptions): Promise<readonly PrefixQuota[]> {
  return session.call(kontiki.QuotasDefinition.methods.list, {}, options).then(
    ({ quotas }) =>
      quotas.map(({ quota, keys, bytes }) => ({ ...quota!, prefix: toLatin1(quota!.prefix), keys, bytes })),
    () => [],
  );
}

/** Extends a timeout by the time that one large transaction can delay the next under a rate limit. */
export function withRateDelay(
  { timeoutMs }: { readonly timeoutMs: number },
  quotas: readonly PrefixQuota[],
): { readonly timeoutMs: number } {
  const secondsFor = (amount: number, perSecond = 0): number => (perSecond === 0 ? 0 : Math.ceil(amount / perSecond));
  const seconds = quotas.reduce(
    (most, { maxWrites, maxWriteBytes }) =>
      Math.max(most, secondsFor(LARGEST.puts, maxWrites), secondsFor(LARGEST.bytes, maxWriteBytes)),
    0,
  );
  return { timeoutMs: timeoutMs + (seconds > 0 ? MAX_RATE_DELAY_MS + 1000 * seconds : 0) };
}
