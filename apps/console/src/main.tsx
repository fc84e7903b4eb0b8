import { render } from 'preact';
import { keepLogin, takeLogin } from './session/kept-login.js';
import { createFetch, requestPreloaded } from './session/preloaded.js';
import { Session } from './session/session.js';
import { App } from './shell/app.js';
import { drafts } from './values/drafts.js';
import './styles.css';
import './pages/keys/keys.css';
import './pages/actions/actions.css';
import './page.css';
import './ui/data-table.css';

const tabStorage = (): Storage => sessionStorage;
const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
const login = takeLogin(tabStorage, navigation?.type === 'reload', Date.now());
const preloaded = requestPreloaded();
const session = await Session.open(createFetch(preloaded));
if (login !== undefined) {
  // The keys were requested without it.
  preloaded.clear();
  session.resume(login);
}
if (!session.isLoginNeeded.peek()) session.actions.enter();
addEventListener('pageshow', ({ persisted }) => persisted && session.actions.enter());
render(<App session={session} />, document.getElementById('app')!);
// What was not needed by now is outdated when it is.
preloaded.clear();
addEventListener('beforeunload', (event) => {
  if (drafts.size > 0 || session.actions.isRunning) event.preventDefault();
});
addEventListener('pagehide', ({ persisted }) => {
  session.actions.leave();
  // A page that the browser keeps for its Back button still has the login in its memory.
  if (!persisted && session.login !== undefined) keepLogin(tabStorage, session.login, Date.now());
});
