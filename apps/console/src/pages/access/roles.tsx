import { endOfPrefix, type Permission, parseKey, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Choice } from '../../ui/choice.js';
import { Confirm } from '../../ui/confirm.js';
import { usePages } from '../../ui/pager.js';
import { grant, revoke } from './access-state.js';
import { type Role, scopeOf, withHeld } from './permissions.js';

interface RolesProps {
  readonly roles: readonly Role[];
  readonly isReadOnly: boolean;
  readonly onChanged: () => Promise<void>;
}

type Asked =
  | { readonly kind: 'add' }
  | { readonly kind: 'grant' | 'delete'; readonly role: Role }
  | { readonly kind: 'revoke'; readonly role: Role; readonly permission: Permission };

const PAGE_ROWS = 10;

/** All roles with their permissions. */
export function Roles({ roles, isReadOnly, onChanged }: RolesProps): JSX.Element {
  const { gateway } = useSession();
  const [asked, setAsked] = useState<Asked>();
  const [name, setName] = useState('');
  const [page, pager] = usePages(roles, PAGE_ROWS);
  const close = (): void => setAsked(undefined);
  const then = (change: () => Promise<unknown>) => async (): Promise<void> => {
    await change();
    await onChanged();
  };
  return (
    <section class="card">
      <div class="bar">
        <h2>{t('roles')}</h2>
        <span class="space" />
        {!isReadOnly && (
          <button type="button" onClick={() => setAsked({ kind: 'add' })}>
            {t('role.add')}
          </button>
        )}
      </div>
      {roles.length === 0 && <p class="muted">{t('roles.none')}</p>}
      {page.map((role) => (
        <div key={role.name} class="item">
          <div class="bar">
            <strong>{role.name}</strong>
            <span class="space" />
            {!isReadOnly && role.name !== 'root' && (
              <>
                <button type="button" onClick={() => setAsked({ kind: 'grant', role })}>
                  {t('role.grant')}
                </button>
                <button type="button" class="dangerous" onClick={() => setAsked({ kind: 'delete', role })}>
                  {t('delete')}
                </button>
              </>
            )}
          </div>
          {role.name === 'root' ? (
            <p class="muted">{t('role.root')}</p>
          ) : role.permissions.length === 0 ? (
            <p class="muted">{t('role.noPermissions')}</p>
          ) : (
            <ul>
              {role.permissions.map((permission) => (
                <li key={`${permission.key} ${permission.end}`}>
                  {describe(permission)}{' '}
                  {!isReadOnly && (
                    <button
                      type="button"
                      class="quiet dangerous"
                      onClick={() => setAsked({ kind: 'revoke', role, permission })}
                    >
                      {t('role.revoke')}
                    </button>
                  )}
                </li>
              ))}
            </ul>
          )}
        </div>
      ))}
      {pager}
      {asked?.kind === 'add' && (
        <Confirm
          title={t('role.add')}
          action={t('save')}
          run={then(() => gateway.call('auth/role/add', { name }))}
          onClose={close}
        >
          <label class="field">
            {t('role.name')}
            <input required value={name} onInput={(event) => setName(event.currentTarget.value)} />
          </label>
        </Confirm>
      )}
      {asked?.kind === 'grant' && (
        <Grant
          role={roles.find((each) => each.name === asked.role.name) ?? asked.role}
          onChanged={onChanged}
          onClose={close}
        />
      )}
      {asked?.kind === 'delete' && (
        <Confirm
          title={t('delete')}
          action={t('delete')}
          isDangerous
          run={then(() => gateway.call('auth/role/delete', { role: asked.role.name }))}
          onClose={close}
        >
          <p>{t('role.deleteExplained', { role: asked.role.name })}</p>
        </Confirm>
      )}
      {asked?.kind === 'revoke' && (
        <Confirm
          title={t('role.revoke')}
          action={t('role.revoke')}
          isDangerous
          run={then(() => revoke(gateway, asked.role.name, asked.permission))}
          onClose={close}
        >
          <p>{t('role.revokeExplained', { role: asked.role.name, permission: describe(asked.permission) })}</p>
        </Confirm>
      )}
    </section>
  );
}

/** `read and write: all keys that begin with app/`. */
function describe(permission: Permission): string {
  const { canRead, canWrite } = permission;
  const scope = scopeOf(permission);
  const rights = t(canRead && canWrite ? 'right.both' : canWrite ? 'right.write' : 'right.read');
  if (scope.kind === 'prefix' && scope.key === '') return t('scope.all', { rights });
  const end = scope.kind === 'range' ? showKey(scope.end) : '';
  return t(`scope.${scope.kind}`, { rights, key: showKey(scope.key), end });
}

interface GrantProps {
  readonly role: Role;
  readonly onChanged: () => Promise<void>;
  readonly onClose: () => void;
}

function Grant({ role, onChanged, onClose }: GrantProps): JSX.Element {
  const { gateway } = useSession();
  const [name, setName] = useState('');
  const [scope, setScope] = useState<'prefix' | 'key'>('prefix');
  const [rights, setRights] = useState<'read' | 'write' | 'both'>('read');
  const key = parseKey(name);
  const permission: Permission = {
    canRead: rights !== 'write',
    canWrite: rights !== 'read',
    key: key || '\0',
    end: scope === 'key' ? '' : endOfPrefix(key),
  };
  const total = withHeld(permission, role.permissions);
  const keepsMore = total.canRead !== permission.canRead || total.canWrite !== permission.canWrite;
  const save = async (): Promise<void> => {
    await grant(gateway, role.name, permission);
    await onChanged();
  };
  return (
    <Confirm title={t('role.grantTitle', { role: role.name })} action={t('save')} run={save} onClose={onClose}>
      <Choice
        label={t('scope')}
        options={[
          ['prefix', t('filter.prefix')],
          ['key', t('key')],
        ]}
        value={scope}
        onChange={setScope}
      />
      <label class="field">
        {t(scope === 'prefix' ? 'scope.prefixHint' : 'key')}
        <input required={scope === 'key'} value={name} onInput={(event) => setName(event.currentTarget.value)} />
      </label>
      <Choice
        label={t('rights')}
        options={[
          ['read', t('right.read')],
          ['write', t('right.write')],
          ['both', t('right.both')],
        ]}
        value={rights}
        onChange={setRights}
      />
      <p>{t('role.grantExplained', { role: role.name, permission: describe(total) })}</p>
      {keepsMore && <p class="note">{t('role.grantKeeps')}</p>}
    </Confirm>
  );
}
