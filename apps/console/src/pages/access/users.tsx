import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { GatewayError } from '../../api/gateway.js';
import { ROOT } from '../../api/rights.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Confirm } from '../../ui/confirm.js';
import { Menu } from '../../ui/menu.js';
import { usePages } from '../../ui/pager.js';
import type { Role, User } from './permissions.js';

interface UsersProps {
  readonly users: readonly User[];
  readonly roles: readonly Role[];
  readonly isReadOnly: boolean;
  readonly onChanged: () => Promise<void>;
}

type Asked = { readonly kind: 'add' } | { readonly kind: 'password' | 'delete' | 'roles'; readonly user: User };

const PAGE_ROWS = 10;

/** All users with their roles. */
export function Users({ users, roles, isReadOnly, onChanged }: UsersProps): JSX.Element {
  const { gateway } = useSession();
  const [asked, setAsked] = useState<Asked>();
  const [page, pager] = usePages(users, PAGE_ROWS);
  const close = (): void => setAsked(undefined);
  const remove = (name: string) => async (): Promise<void> => {
    await gateway.call('auth/user/delete', { name });
    await onChanged();
  };
  return (
    <section class="card">
      <div class="bar">
        <h2>{t('users')}</h2>
        <span class="space" />
        {!isReadOnly && (
          <button type="button" onClick={() => setAsked({ kind: 'add' })}>
            {t('user.add')}
          </button>
        )}
      </div>
      {users.length === 0 && <p class="muted">{t('users.none')}</p>}
      {page.map((user) => (
        <div key={user.name} class="bar item">
          <div>
            <strong>{user.name}</strong>
            <div class="muted">
              {user.roles.length === 0 ? t('user.noRoles') : t('user.hasRoles', { roles: user.roles.join(', ') })}
            </div>
          </div>
          <span class="space" />
          {!isReadOnly && (
            <>
              <button type="button" onClick={() => setAsked({ kind: 'roles', user })}>
                {t('roles')}
              </button>
              <Menu
                label={t('user.actions', { user: user.name })}
                items={[
                  { label: t('login.password'), onSelect: () => setAsked({ kind: 'password', user }) },
                  { label: t('delete'), onSelect: () => setAsked({ kind: 'delete', user }), isDangerous: true },
                ]}
              />
            </>
          )}
        </div>
      ))}
      {pager}
      {(asked?.kind === 'add' || asked?.kind === 'password') && (
        <Credentials user={asked.kind === 'add' ? undefined : asked.user} onChanged={onChanged} onClose={close} />
      )}
      {asked?.kind === 'roles' && <UserRoles user={asked.user} roles={roles} onChanged={onChanged} onClose={close} />}
      {asked?.kind === 'delete' && (
        <Confirm title={t('delete')} action={t('delete')} isDangerous run={remove(asked.user.name)} onClose={close}>
          <p>{t('user.deleteExplained', { user: asked.user.name })}</p>
        </Confirm>
      )}
    </section>
  );
}

interface DialogProps {
  readonly onChanged: () => Promise<void>;
  readonly onClose: () => void;
}

/** Adds a user, or changes the password of one. */
function Credentials({ user, onChanged, onClose }: DialogProps & { readonly user: User | undefined }): JSX.Element {
  const { gateway } = useSession();
  const [name, setName] = useState(user?.name ?? '');
  const [password, setPassword] = useState('');
  const [repeated, setRepeated] = useState('');
  const title = user === undefined ? t('user.add') : t('user.changePassword', { user: user.name });
  const save = async (): Promise<void> => {
    // A typing error that nobody sees can lock root out.
    if (repeated !== password) throw new Error(t('user.passwordsDiffer'));
    await gateway.call(user === undefined ? 'auth/user/add' : 'auth/user/changepw', { name, password });
    if (user !== undefined) {
      // The member reports success also for a user without a password. Other errors say nothing about that.
      await gateway.call('auth/authenticate', { name, password }).catch(({ message }: Error) => {
        if (message.includes('authentication failed')) throw new Error(t('user.noPassword'));
      });
    }
    await onChanged();
  };
  return (
    <Confirm title={title} action={t('save')} run={save} onClose={onClose}>
      {user === undefined && (
        <label class="field">
          {t('login.user')}
          <input required autocomplete="off" value={name} onInput={(event) => setName(event.currentTarget.value)} />
        </label>
      )}
      <NewPassword label={t('login.password')} value={password} onChange={setPassword} />
      <NewPassword label={t('user.repeatPassword')} value={repeated} onChange={setRepeated} />
    </Confirm>
  );
}

interface NewPasswordProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function NewPassword({ label, value, onChange }: NewPasswordProps): JSX.Element {
  return (
    <label class="field">
      {label}
      <input
        type="password"
        required
        autocomplete="new-password"
        value={value}
        onInput={(event) => onChange(event.currentTarget.value)}
      />
    </label>
  );
}

interface UserRolesProps extends DialogProps {
  readonly user: User;
  readonly roles: readonly Role[];
}

function UserRoles({ user, roles, onChanged, onClose }: UserRolesProps): JSX.Element {
  const session = useSession();
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set(user.roles));
  /** The roles as the dialog has last seen or left them. Those that others change meanwhile stay as they are. */
  const [saved, setSaved] = useState<ReadonlySet<string>>(chosen);
  const [partly, setPartly] = useState('');
  const names = [...new Set([...roles.map(({ name }) => name), ROOT])];
  // Each role takes a call. Root cannot lose its role, so that is tried first; others may need theirs until the end.
  const ordered = user.name === ROOT ? [ROOT, ...names] : [...names.filter((role) => role !== ROOT), ROOT];
  const save = async (): Promise<void> => {
    const now = new Set(saved);
    const changed = [...new Set(ordered)].filter((role) => chosen.has(role) !== saved.has(role));
    try {
      for (const role of changed) {
        if (chosen.has(role)) await session.gateway.call('auth/user/grant', { user: user.name, role });
        else await session.gateway.call('auth/user/revoke', { name: user.name, role });
        if (!now.delete(role)) now.add(role);
      }
    } catch (error) {
      const left = changed.filter((role) => chosen.has(role) !== now.has(role));
      const values = { user: user.name, roles: [...now].join(', ') || '–', left: left.join(', ') };
      const text = left.length < changed.length ? t('user.partlySaved', values) : '';
      setPartly(text);
      setSaved(now);
      // A signed token ends with the first change, and the login then replaces this dialog.
      if (error instanceof GatewayError) session.report(error);
      if (session.isLoginNeeded.peek()) session.interrupted.value = text;
      throw error;
    } finally {
      await onChanged();
    }
  };
  return (
    <Confirm title={t('user.changeRoles', { user: user.name })} action={t('save')} run={save} onClose={onClose}>
      {names.map((role) => (
        <label key={role} class="check">
          <input
            type="checkbox"
            checked={chosen.has(role)}
            onChange={({ currentTarget: { checked } }) => {
              const next = new Set(chosen);
              if (checked) next.add(role);
              else next.delete(role);
              setChosen(next);
            }}
          />
          {role}
        </label>
      ))}
      {partly !== '' && <p class="note">{partly}</p>}
    </Confirm>
  );
}
