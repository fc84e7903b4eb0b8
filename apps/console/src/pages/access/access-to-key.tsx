import type { Key } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Loading } from '../../ui/loading.js';
import { Scroller } from '../../ui/scroller.js';
import { Problem, useTask } from '../../ui/task.js';
import { type AccessState, readAccess } from './access-state.js';
import { explainAccess } from './permissions.js';

/** Who may read and write one key, and why. */
export function AccessToKey({ name }: { readonly name: Key }): JSX.Element {
  const { gateway } = useSession();
  const task = useTask();
  const [state, setState] = useState<AccessState>();
  useEffect(() => void task.read(async () => setState(await readAccess(gateway))), [gateway]);
  if (state === undefined) return task.error === undefined ? <Loading needsLeader /> : <Problem error={task.error} />;
  return <ExplainedAccess state={state} name={name} />;
}

interface ExplainedAccessProps {
  readonly state: AccessState;
  readonly name: Key;
}

export function ExplainedAccess({ state: { users, roles, isEnabled }, name }: ExplainedAccessProps): JSX.Element {
  const explained = explainAccess(users, roles, name);
  return (
    <>
      {!isEnabled && <p>{t(users.length === 0 ? 'explain.everybody' : 'explain.off')}</p>}
      {explained.length > 0 && (
        <Scroller label={t('explain')}>
          <table>
            <thead>
              <tr>
                <th scope="col">{t('login.user')}</th>
                <th scope="col">{t('explain.read')}</th>
                <th scope="col">{t('explain.write')}</th>
              </tr>
            </thead>
            <tbody>
              {explained.map(({ user, readRoles, writeRoles }) => (
                <tr key={user}>
                  <th scope="row">{user}</th>
                  <Allowed roles={readRoles} />
                  <Allowed roles={writeRoles} />
                </tr>
              ))}
            </tbody>
          </table>
        </Scroller>
      )}
    </>
  );
}

function Allowed({ roles }: { readonly roles: readonly string[] }): JSX.Element {
  return roles.length === 0 ? (
    <td class="muted">{t('explain.no')}</td>
  ) : (
    <td>
      <span class="dot good">{t('explain.through', { roles: roles.join(', ') })}</span>
    </td>
  );
}
