import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { Choice as Choices } from '../../ui/choice.js';
import { Dialog } from '../../ui/dialog.js';
import { type Choice, type MergePart, merge, mergedText } from '../../values/differences.js';

interface MergeDialogProps {
  readonly base: string;
  readonly mine: string;
  readonly theirs: string;
  /** Otherwise the two sides are not mixed. */
  readonly isText: boolean;
  readonly onMerged: (text: string) => void;
  readonly onCancel: () => void;
}

/** Shows two changes of the same value merged, and asks which side wins where both changed the same lines. */
export function MergeDialog({ base, mine, theirs, isText, onMerged, onCancel }: MergeDialogProps): JSX.Element {
  const parts = useMemo(
    (): readonly MergePart[] =>
      isText ? merge(base, mine, theirs) : [{ kind: 'conflict', mine: mine.split('\n'), theirs: theirs.split('\n') }],
    [base, mine, theirs, isText],
  );
  const [choices, setChoices] = useState<ReadonlyMap<number, Choice>>(new Map());
  const conflicts = parts.filter(({ kind }) => kind === 'conflict').length;
  return (
    <Dialog title={t('merge.title')} onClose={onCancel} isWide>
      <p>{conflicts === 0 ? t('merge.clean') : t('merge.conflicts', { count: conflicts })}</p>
      <div class="merge">
        {parts.map((part, i) =>
          part.kind === 'merged' ? (
            <pre key={i}>{shorten(part.lines)}</pre>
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
        <button type="button" class="primary" onClick={() => onMerged(mergedText(parts, choices))}>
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
        <pre class={choice === 'theirs' ? 'unused' : ''}>{part.mine.join('\n')}</pre>
        <pre class={choice === 'mine' ? 'unused' : ''}>{part.theirs.join('\n')}</pre>
      </div>
    </div>
  );
}

/** Merged lines are shown only next to the conflicts. */
function shorten(lines: readonly string[]): string {
  return (lines.length <= 9 ? lines : [...lines.slice(0, 4), '⋮', ...lines.slice(-4)]).join('\n');
}
