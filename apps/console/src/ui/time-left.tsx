import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { t } from '../i18n/index.js';
import { useSession } from '../session/session.js';
import { durationText } from './duration-text.js';
import { usePolling } from './polling.js';

/** Its holder may renew the lease. Between, the page counts down by itself. */
const REFRESH_MS = 4000;

/** The time, every second. */
export function useSeconds(): number {
  const [nowMs, setNowMs] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNowMs(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return nowMs;
}

/** The time until a lease ends. */
export function TimeLeft({ lease }: { readonly lease: string }): JSX.Element {
  const { leaseDeadlines, isQuorumLost } = useSession();
  const read = async (): Promise<number | undefined> => (isQuorumLost.peek() ? undefined : leaseDeadlines.read(lease));
  const { result: deadlineMs, error } = usePolling(read, REFRESH_MS);
  useSeconds();
  const isKnown = deadlineMs !== undefined && error === undefined;
  return (
    <span title={`${t('fact.lease')} ${lease}`}>
      {isKnown ? durationText(Math.max(0, Math.ceil((deadlineMs - Date.now()) / 1000))) : '…'}
    </span>
  );
}
