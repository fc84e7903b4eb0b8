import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { t } from '../i18n/index.js';
import { useSession } from '../session/session.js';
import { usePolling } from '../ui/polling.js';
import { Problem, useTask } from '../ui/task.js';

const CHECK_MS = 2000;

/** Asks for a user of the cluster, for as long as authentication is enabled. */
export function Login(): JSX.Element {
  const session = useSession();
  const [name, setName] = useState(session.user.peek());
  const [password, setPassword] = useState('');
  const task = useTask([name, password]);
  const user = useRef<HTMLInputElement>(null);
  useEffect(() => user.current!.focus(), []);
  // If the member does not respond, the shell says so.
  usePolling((signal) => session.checkAuthentication(signal), CHECK_MS);
  const submit = (event: Event): void => {
    event.preventDefault();
    void task.run(() => session.logIn(name, password));
  };
  return (
    <form class="login" onSubmit={submit}>
      <h2>{t('login.logIn')}</h2>
      <p>{t(session.user.value === '' ? 'login.explained' : 'login.ended')}</p>
      {session.interrupted.value !== '' && <p class="note">{session.interrupted.value}</p>}
      <label class="field">
        {t('login.user')}
        <input
          ref={user}
          name="username"
          autocomplete="username"
          required
          value={name}
          onInput={(event) => setName(event.currentTarget.value)}
        />
      </label>
      <label class="field">
        {t('login.password')}
        <input
          name="password"
          type="password"
          autocomplete="current-password"
          value={password}
          onInput={(event) => setPassword(event.currentTarget.value)}
        />
      </label>
      <Problem error={task.error} />
      <button type="submit" class="primary" disabled={task.isBusy}>
        {t('login.logIn')}
      </button>
    </form>
  );
}
