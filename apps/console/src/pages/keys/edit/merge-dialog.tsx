import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { t } from '../../../i18n/index.js';
import { Choice as Choices } from '../../../ui/choice.js';
import { Dialog } from '../../../ui/dialog.js';
import { Loading } from '../../../ui/loading.js';
import { LongText } from '../../../ui/long-text.js';
import { usePages } from '../../../ui/pager.js';
import { useJob } from '../../../ui/use-job.js';
import { type Choice, lineEndOf, type MergePart, mergedText } from '../../../values/merge-parts.js';

interface MergeDialogProps {
  readonly base: string;
  readonly mine: string;
  readonly theirs: string;
  /** Otherwise the two sides are not mixed. */
  readonly isText: boolean;
  readonly onMerged: (text: string) => void;
  readonly onCancel: () => void;
}

/** After this time the two texts count as one conflict. */
const MAX_MERGE_MS = 5000;

/** Shows two changes of the same value merged, and asks which side wins where both changed the same lines. */
export function MergeDialog({ base, mine, theirs, isText, onMerged, onCancel }: MergeDialogProps): JSX.Element {
  const input = useMemo(() => (isText ? ([base, mine, theirs] as const) : undefined), [base, mine, theirs, isText]);
  const { result, error, isStale } = useJob('merge', input, MAX_MERGE_MS);
  const lineEnd = useMemo(() => lineEndOf(base, mine, theirs), [base, mine, theirs]);
  // Without the worker, too, the user can choose a side.
  const parts: readonly MergePart[] | undefined =
    !isText || error !== undefined
      ? [{ kind: 'conflict', mine: mine + lineEnd, theirs: theirs + lineEnd }]
      : isStale
        ? undefined
        : result;
  const [choices, setChoices] = useState<ReadonlyMap<number, Choice>>(new Map());
  const [page, pager] = usePages([...(parts ?? []).entries()]);
  const conflicts = parts?.filter(({ kind }) => kind === 'conflict').length;
  return (
    <Dialog title={t('merge.title')} onClose={onCancel} isWide>
      {conflicts === undefined ? (
        <Loading />
      ) : (
        <p>{conflicts === 0 ? t('merge.clean') : t('merge.conflicts', { count: conflicts })}</p>
      )}
      {pager}
      <div class="merge">
        {page.map(([i, part]) =>
          part.kind === 'merged' ? (
            <pre key={i}>
              <LongText text={shorten(part.text)} />
            </pre>
          ) : (
            <Conflict
              key={i}
              part={part}
              choice={choices.get(i) ?? 'mine'}
              isText={isText}
              onChange={(choice) => setChoices(new Map(choices).set(i, choice))}
            />
          ),
        )}
      </div>
      <div class="actions">
        <button
          type="button"
          class="primary"
          disabled={parts === undefined}
          onClick={() => onMerged(mergedText(parts!, choices, lineEnd))}
        >
          {t('merge.use')}
        </button>
        <button type="button" onClick={onCancel}>
          {t('cancel')}
        </button>
      </div>
    </Dialog>
  );
}

interface ConflictProps {
  readonly part: Extract<MergePart, { kind: 'conflict' }>;
  readonly choice: Choice;
  readonly isText: boolean;
  readonly onChange: (choice: Choice) => void;
}

function Conflict({ part, choice, isText, onChange }: ConflictProps): JSX.Element {
  const options: readonly (readonly [Choice, string])[] = [
    ['mine', t('merge.mine')],
    ['theirs', t('merge.theirs')],
    ...(isText ? [['both', t('merge.both')] as const] : []),
  ];
  return (
    <div class="conflict">
      <Choices label={t('merge.choose')} options={options} value={choice} onChange={onChange} />
      <div class="sides">
        <pre class={choice === 'theirs' ? 'unused' : ''}>
          <LongText text={part.mine} />
        </pre>
        <pre class={choice === 'mine' ? 'unused' : ''}>
          <LongText text={part.theirs} />
        </pre>
      </div>
    </div>
  );
}

/** Merged lines are shown only next to the conflicts. */
function shorten(text: string): string {
  if (text.split('\n', 11).length < 11) return text;
  let tail = text.length - 1;
  for (let i = 0; i < 4; i++) tail = text.lastIndexOf('\n', tail - 1);
  return `${text.split('\n', 4).join('\n')}\n⋮${text.slice(tail)}`;
}
