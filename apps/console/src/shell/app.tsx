import type { ComponentType, JSX } from 'preact';
import { useEffect, useErrorBoundary, useState } from 'preact/hooks';
import type { TextId } from '../i18n/en.js';
import { t } from '../i18n/index.js';
import { AccessPage } from '../pages/access/access-page.js';
import { ActionBar } from '../pages/actions/action-bar.js';
import { ClusterPage } from '../pages/cluster/cluster-page.js';
import { KeysPage } from '../pages/keys/keys-page.js';
import { pausedFilterOf } from '../pages/live/events.js';
import { LivePage } from '../pages/live/live-page.js';
import { formatRoute, type Route } from '../session/route.js';
import { type Session, SessionContext } from '../session/session.js';
import { Confirm } from '../ui/confirm.js';
import { Problem } from '../ui/task.js';
import { drafts } from '../values/drafts.js';
import { ClusterLabel, shortId } from './cluster-label.js';
import { Help } from './help.js';
import { Login } from './login.js';
import { SettingsMenu } from './settings-menu.js';
import { handleShortcut } from './shortcuts.js';
import { TroubleBar } from './trouble-bar.js';

interface Page {
  /** In the URL. */
  readonly id: string;
  readonly title: TextId;
  readonly Content: ComponentType;
  readonly isForRoot?: true;
  /** The parameters of its link. Default: none. */
  readonly paramsOf?: (user: string) => Route['params'];
}

/** In the order of the navigation. The first one is shown at the start. */
const PAGES: readonly [Page, ...Page[]] = [
  { id: 'keys', title: 'keys', Content: KeysPage },
  { id: 'cluster', title: 'cluster', Content: ClusterPage },
  { id: 'live', title: 'live', Content: LivePage, paramsOf: pausedFilterOf },
  { id: 'access', title: 'access', Content: AccessPage, isForRoot: true },
];

export function App({ session }: { readonly session: Session }): JSX.Element {
  const [isHelpOpen, setHelpOpen] = useState(false);
  useEffect(() => {
    addEventListener('keydown', handleShortcut);
    return () => removeEventListener('keydown', handleShortcut);
  }, []);
  const [isLeaving, setLeaving] = useState(false);
  const logOut = (): void => (drafts.size > 0 || session.actions.isRunning ? setLeaving(true) : session.logOut());
  const openHelp = (): void => setHelpOpen(true);
  const { member, clusterId, isReadOnly } = session.settings;
  const { page, params } = session.router.route.value;
  const pages = PAGES.filter(({ isForRoot }) => !isForRoot || session.rights.value.isRoot);
  const current = pages.find(({ id }) => id === page) ?? PAGES[0];
  // Of several tabs, each names what it shows and of which cluster. A narrow tab shows only the start.
  const title = [location.host, shortId(clusterId), params['key'] ?? t(current.title), member, 'Kontiki'].join(' · ');
  useEffect(() => {
    document.title = title;
  }, [title]);
  const user = session.user.value;
  return (
    <SessionContext.Provider value={session}>
      <header class="top">
        <h1>
          <img src="icon.svg" alt="" width="22" height="22" />
          <span class="title">Kontiki</span>
        </h1>
        <nav>
          {pages.map(({ id, title, paramsOf }, i) => (
            <a
              key={id}
              href={formatRoute({ page: id, params: paramsOf?.(user) ?? {} })}
              data-shortcut={String(i + 1)}
              aria-current={id === current.id ? 'page' : undefined}
            >
              {t(title)}
            </a>
          ))}
        </nav>
        <span class="space" />
        {isReadOnly && <span class="badge">{t('readOnly')}</span>}
        <ClusterLabel />
        {user !== '' && (
          <button type="button" class="quiet" onClick={logOut}>
            {t('login.logOut')}
            <span class="if-wide"> ({user})</span>
          </button>
        )}
        <SettingsMenu onHelp={openHelp} />
        <button type="button" class="unseen" data-shortcut="?" tabIndex={-1} onClick={openHelp}>
          {t('help.title')}
        </button>
      </header>
      <TroubleBar isExplained={current.id === 'cluster' && !session.isLoginNeeded.value} />
      <ActionBar />
      <main>
        <Boundary route={session.router.route.value}>
          {session.isLoginNeeded.value ? <Login /> : <current.Content key={user} />}
        </Boundary>
      </main>
      {isLeaving && (
        <Confirm
          title={t('login.logOut')}
          action={t('login.logOut')}
          isDangerous
          run={async () => session.logOut()}
          onClose={() => setLeaving(false)}
        >
          <p>{t('login.unfinished')}</p>
        </Confirm>
      )}
      {isHelpOpen && <Help onClose={() => setHelpOpen(false)} />}
    </SessionContext.Provider>
  );
}

/** Shows an error of the page itself, which would otherwise leave it as it was. Another route tries again. */
function Boundary({ route, children }: { readonly route: Route; readonly children: JSX.Element }): JSX.Element {
  const [error, reset] = useErrorBoundary();
  useEffect(() => (error === undefined ? undefined : reset), [route, error === undefined]);
  return error === undefined ? children : <Problem error={error as Error} />;
}
