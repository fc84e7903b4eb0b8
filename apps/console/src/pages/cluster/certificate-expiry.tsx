import { type Expiry, expiryStateOf } from '@kontiki/diagnosis';
import type { JSX } from 'preact';
import { locale, t } from '../../i18n/index.js';
import type { MemberState } from './cluster-state.js';

/** When the first certificate or CA of the members ends: a line, and a warning from the time at which the alert fires. */
export function CertificateExpiry({ members }: { readonly members: readonly MemberState[] }): JSX.Element | null {
  const known = members.flatMap(({ id, name, expiry }) => (expiry ? [{ ...expiry, member: name || id }] : []));
  if (known.length === 0) return null;
  const now = Date.now();
  const due = known.filter((expiry) => ['due', 'expired'].includes(expiryStateOf(expiry, now)));
  if (due.length === 0) {
    const date = dateText(Math.min(...known.map(({ untilMs }) => untilMs)));
    return <p class="muted">{t('certificates.valid', { date })}</p>;
  }
  const sentence = ({ kind, name, untilMs }: Expiry, names: string): string =>
    t(untilMs < now ? 'certificates.expired' : 'certificates.expires', {
      members: names,
      what: kind === 'certificate' ? t('certificates.own') : t('certificates.ca', { name }),
      date: dateText(untilMs),
    });
  // Members with the same CA share a sentence.
  const sentences = due.map((expiry) => {
    const alike = due.filter((other) => sentence(other, '') === sentence(expiry, ''));
    return sentence(expiry, alike.map(({ member }) => member).join(', '));
  });
  return (
    <div class={`health ${due.some(({ untilMs }) => untilMs < now) ? 'bad' : 'warning'}`} role="alert">
      <p>
        <strong>{[...new Set(sentences)].join(' ')}</strong> {t('certificates.remedy')}
      </p>
    </div>
  );
}

function dateText(ms: number): string {
  return new Date(ms).toLocaleString(locale(), { dateStyle: 'medium', timeStyle: 'short' });
}
