import { encodeText } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { Command } from '../../ui/copy.js';
import { Problem, useTask } from '../../ui/task.js';

/** Greets on a server without keys: what it is, and three things to try. */
export function FirstSteps({ onChanged }: { readonly onChanged: () => void }): JSX.Element {
  const { keys, router, settings, rights, revisions } = useSession();
  const task = useTask();
  const put = (): Promise<void> =>
    task.run(async () => {
      await keys.put({ key: 'greeting', value: encodeText('hello'), expected: 0 });
      router.set({ key: 'greeting' });
      onChanged();
    });
  const control = `${settings.kontikictl} --endpoints=${location.origin}`;
  return (
    <article class="details welcome">
      <h2>{t('welcome.title')}</h2>
      {revisions.value.newest > 1 && (
        <p>
          <a href="#/keys?tab=deleted">{t('deleted')}</a>
        </p>
      )}
      <p>{t('welcome.what')}</p>
      <ol>
        <li>
          <h3>{t('welcome.put')}</h3>
          <Command text={`${control} put greeting hello`} />
          {!settings.isReadOnly && rights.value.canWrite('greeting') && (
            <button type="button" class="primary" onClick={put} disabled={task.isBusy}>
              {t('welcome.putHere')}
            </button>
          )}
          <Problem error={task.error} />
        </li>
        <li>
          <h3>{t('welcome.watch')}</h3>
          <Command text={`${control} watch --prefix ""`} />
          <a href="#/live">{t('welcome.watchHere')}</a>
        </li>
        <li>
          <h3>{t('welcome.lock')}</h3>
          <Command text={`${control} lock maintenance`} />
          <a href="#/live?tab=leases">{t('welcome.lockHere')}</a>
        </li>
      </ol>
      <p class="muted">{t('welcome.etcdctl')}</p>
    </article>
  );
}
