import { parseKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { ROOT } from '../../api/rights.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Confirm } from '../../ui/confirm.js';
import { Loading } from '../../ui/loading.js';
import { usePolling } from '../../ui/polling.js';
import { Problem, useTask } from '../../ui/task.js';
import { type AccessState, readAccess, readAccessVersion } from './access-state.js';
import { ExplainedAccess } from './access-to-key.js';
import { Audit } from './audit.js';
import { Roles } from './roles.js';
import { Users } from './users.js';

const REFRESH_MS = 3000;

/** Users, roles, and who may do what with a key. */
export function AccessPage(): JSX.Element {
  const session = useSession();
  const { gateway, settings } = session;
  const task = useTask();
  const [state, setState] = useState<AccessState>();
  const [isSwitching, setSwitching] = useState(false);
  const generation = useRef(0);
  const reload = (): Promise<void> =>
    task.read(async () => {
      const current = ++generation.current;
      const next = await readAccess(gateway);
      if (current === generation.current) setState(next);
    });
  // If the member does not respond, the shell says so.
  const { result: version } = usePolling((signal) => readAccessVersion(gateway, signal), REFRESH_MS);
  // Users and roles are read through the leader, so again when there can be one.
  useEffect(() => void (session.isQuorumLost.value || reload()), [session.isQuorumLost.value, version]);
  if (state === undefined) {
    return (
      <div class="page">
        {task.error === undefined || session.isQuorumLost.value ? (
          <Loading needsLeader />
        ) : (
          <Problem error={task.error} />
        )}
      </div>
    );
  }
  const { isEnabled, users, roles } = state;
  const hasRoot = users.some((user) => user.name === ROOT && user.roles.includes(ROOT));
  const switchTo = async (): Promise<void> => {
    await gateway.call(isEnabled ? 'auth/disable' : 'auth/enable', {});
    if (isEnabled) await session.checkAuthentication().then(reload);
    else session.logOut();
  };
  return (
    <div class="page">
      <Problem error={task.error} />
      <section class="card">
        <p>{t(isEnabled ? 'access.on' : 'access.off')}</p>
        {!isEnabled && !settings.isReadOnly && <p class="muted">{t('access.enableBelow')}</p>}
      </section>
      <Explain state={state} />
      <Users users={users} roles={roles} isReadOnly={settings.isReadOnly} onChanged={reload} />
      <Roles roles={roles} isReadOnly={settings.isReadOnly} onChanged={reload} />
      <Audit />
      {!settings.isReadOnly && (
        <section class="card">
          <h2>{t('access.authentication')}</h2>
          <div class="bar">
            <button
              type="button"
              class={isEnabled ? 'dangerous' : ''}
              onClick={() => setSwitching(true)}
              disabled={!isEnabled && !hasRoot}
            >
              {t(isEnabled ? 'access.disable' : 'access.enable')}
            </button>
            <span class="muted">
              {t(isEnabled ? 'access.disableExplained' : hasRoot ? 'access.enableExplained' : 'access.needsRoot')}
            </span>
          </div>
        </section>
      )}
      {isSwitching && (
        <Confirm
          title={t(isEnabled ? 'access.disable' : 'access.enable')}
          action={t(isEnabled ? 'access.disable' : 'access.enable')}
          isDangerous
          run={switchTo}
          onClose={() => setSwitching(false)}
        >
          <p>{t(isEnabled ? 'access.disableExplained' : 'access.enableExplained')}</p>
          {!isEnabled && <p class="note">{t('access.enableUntried')}</p>}
        </Confirm>
      )}
    </div>
  );
}

function Explain({ state }: { readonly state: AccessState }): JSX.Element {
  const { router } = useSession();
  const { key = '' } = router.route.value.params;
  return (
    <section class="card">
      <h2>{t('explain')}</h2>
      <input
        type="search"
        data-shortcut="/"
        spellcheck={false}
        aria-label={t('key.name')}
        placeholder={t('explain.hint')}
        value={key}
        onInput={(event) => router.set({ key: event.currentTarget.value }, true)}
      />
      {key !== '' && <ExplainedAccess state={state} name={parseKey(key)} />}
    </section>
  );
}
