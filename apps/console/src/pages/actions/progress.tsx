import type { JSX } from 'preact';
import { t } from '../../i18n/index.js';
import type { Confirmed, Progress } from '../../session/actions.js';

type Kind = Confirmed['kind'];

/** `Written: 3 of 5.` */
export function doneText(kind: Kind, { done, total }: Omit<Progress, 'phase'>): string {
  return t(kind === 'delete' ? 'action.deleted' : 'action.written', { done, total });
}

export function progressText(kind: Kind, { phase, done, total }: Progress): string {
  if (phase === 'writing') return doneText(kind, { done, total });
  if (total > 0) return t(`action.${phase}`, { done, total });
  return done > 0 ? t('action.reading', { done }) : t('loading');
}

export function ProgressBar({ kind, progress }: { readonly kind: Kind; readonly progress: Progress }): JSX.Element {
  return (
    <label class="field">
      {progressText(kind, progress)}
      <progress value={progress.done} max={progress.total || progress.done * 2 + 1} />
    </label>
  );
}
