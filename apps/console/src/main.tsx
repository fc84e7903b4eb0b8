import { render } from 'preact';
import { createFetch, requestPreloaded } from './session/preloaded.js';
import { Session } from './session/session.js';
import { App } from './shell/app.js';
import { drafts } from './values/drafts.js';
import './styles.css';
import './pages/keys/keys.css';
import './page.css';

const preloaded = requestPreloaded();
const session = await Session.open(createFetch(preloaded));
render(<App session={session} />, document.getElementById('app')!);
// What was not needed by now is outdated when it is.
preloaded.clear();
addEventListener('beforeunload', (event) => {
  if (drafts.size > 0) event.preventDefault();
});
