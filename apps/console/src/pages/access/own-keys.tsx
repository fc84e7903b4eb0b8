import { showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { formatRoute } from '../../session/route.js';
import { useSession } from '../../session/session.js';
import { usePolling } from '../../ui/polling.js';
import { scopeOf } from './permissions.js';

const REFRESH_MS = 5000;

/** The prefixes and keys of a user who may not read all keys, each a link that limits the page to it. */
export function OwnKeys({ page }: { readonly page: 'keys' | 'live' }): JSX.Element | null {
  const session = useSession();
  const rights = session.rights.value;
  const readable = rights.permissions.filter(({ canRead }) => canRead);
  const writeOnly = rights.permissions.filter(({ key, end }) => !rights.canRead(key, end));
  const isLacking = useRef(false);
  isLacking.current = readable.length === 0 || writeOnly.length > 0;
  // The page asks for no key that it thinks forbidden, so no refusal would tell it of a grant.
  usePolling(async () => isLacking.current && !document.hidden && session.readRightsAgain(), REFRESH_MS);
  if (rights.canRead('', '\0')) return null;
  const keys = writeOnly
    .map(({ key, end }) => `${showKey(key === '\0' ? '' : key)}${end === '' ? '' : '…'}`)
    .join(', ');
  const note = writeOnly.length > 0 && <p class="note own-keys">{t('own.writeOnly', { keys })}</p>;
  if (readable.length === 0) return note || <p class="muted own-keys">{t('own.none')}</p>;
  return (
    <>
      {note}
      <p class="links own-keys">
        <span class="muted">{t('own.keys')}</span>
        {readable.map((permission, i) => {
          const scope = scopeOf(permission);
          const name = showKey(scope.key);
          const params = { [scope.kind === 'key' && page === 'keys' ? 'key' : 'prefix']: name };
          return (
            <span key={i}>
              {scope.kind === 'range' ? (
                `${name} … ${showKey(scope.end)}`
              ) : (
                <a href={formatRoute({ page, params })}>{name}</a>
              )}
              {!rights.canWrite(permission.key, permission.end) && <span class="badge">{t('readOnly')}</span>}
            </span>
          );
        })}
      </p>
    </>
  );
}
