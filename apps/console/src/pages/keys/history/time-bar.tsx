import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { t } from '../../../i18n/index.js';
import { useSession } from '../../../session/session.js';
import { Problem, useTask } from '../../../ui/task.js';
import { Written } from '../../../ui/written.js';
import { revisionOf } from './revision-of.js';

/** Time without a movement of the slider after which its revision is read. */
const SETTLE_MS = 120;

/** Chooses the revision at which all keys are shown: from the last compaction until now. */
export function TimeBar({ revision }: { readonly revision: number | undefined }): JSX.Element {
  const session = useSession();
  const reading = useTask();
  const task = useTask([revision]);
  const bounds = session.revisions.value;
  const [moved, setMoved] = useState<number>();

  const readBounds = (): Promise<void> => reading.read(async () => void (await session.readRevisions()));
  useEffect(() => void readBounds(), []);
  useEffect(() => {
    if (moved === undefined) return;
    const timer = setTimeout(() => {
      setMoved(undefined);
      session.router.set({ rev: moved >= bounds.newest ? '' : String(moved) }, true);
    }, SETTLE_MS);
    return () => clearTimeout(timer);
  }, [moved, bounds, session]);

  const goTo = (event: Event): void => {
    event.preventDefault();
    const field = (event.currentTarget as HTMLFormElement).querySelector('input')!;
    void task.run(async () => {
      const known = await session.readRevisions();
      const found = revisionOf(field.value, known, new Date());
      if (typeof found === 'string')
        throw new Error(t(found, { revision: found === 'time.future' ? known.newest : known.oldest }));
      session.router.set({ rev: String(found) });
      field.value = '';
    });
  };

  const isNow = revision === undefined && moved === undefined;
  const shown = moved ?? revision ?? bounds.newest;
  return (
    <div class={revision === undefined ? 'time' : 'time past'}>
      <label title={t('time.slider')}>
        <span class="time-label">
          <strong>{isNow ? t('time.now') : t('time.then', { revision: shown })}</strong>{' '}
          {isNow ? <span class="muted if-wide">{t('time.hint')}</span> : <Written revision={shown} />}
        </span>
        <input
          type="range"
          // At the right end also while the revisions are not known.
          min={Math.min(bounds.oldest, shown - 1)}
          max={Math.max(bounds.newest, shown)}
          value={shown}
          aria-label={t('time.slider')}
          aria-valuetext={isNow ? t('time.now') : t('time.then', { revision: shown })}
          onPointerEnter={readBounds}
          onFocus={readBounds}
          onInput={(event) => setMoved(Number(event.currentTarget.value))}
        />
      </label>
      <form onSubmit={goTo} onInput={task.clearError}>
        <input
          class="go-to"
          required
          aria-label={t('time.goTo')}
          placeholder={t('time.goTo')}
          title={t('time.invalid')}
          autocomplete="off"
        />
      </form>
      {revision !== undefined && (
        <button type="button" onClick={() => session.router.set({ rev: '' })}>
          {t('time.back')}
        </button>
      )}
      <Problem error={task.error ?? reading.error} />
    </div>
  );
}
