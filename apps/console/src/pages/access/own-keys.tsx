import { showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { formatRoute } from '../../session/route.js';
import { useSession } from '../../session/session.js';
import { scopeOf } from './permissions.js';

/** The prefixes and keys of a user who may not read all keys, each a link that limits the page to it. */
export function OwnKeys({ page }: { readonly page: 'keys' | 'live' }): JSX.Element | null {
  const rights = useSession().rights.value;
  if (rights.canRead('', '\0')) return null;
  const readable = rights.permissions.filter(({ canRead }) => canRead);
  if (readable.length === 0) return <p class="muted own-keys">{t('own.none')}</p>;
  return (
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
  );
}
