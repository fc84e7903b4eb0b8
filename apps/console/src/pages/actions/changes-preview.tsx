import { type Change, type ComparedPlan, containsSecret, isSecretName } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { Choice } from '../../ui/choice.js';
import { Concealed } from '../../ui/concealed.js';
import { DiffPages } from '../../ui/diff-view.js';
import { Loading } from '../../ui/loading.js';
import { OneLine } from '../../ui/one-line.js';
import { usePages } from '../../ui/pager.js';
import { Scroller } from '../../ui/scroller.js';
import { Problem } from '../../ui/task.js';
import { useJob } from '../../ui/use-job.js';
import { excerptsOf, MAX_CHARACTERS } from '../../values/excerpts.js';
import { keyLabel } from '../../values/key-label.js';
import type { JobResult } from '../../worker/run-job.js';

/** What overwrites something comes first. */
const KINDS = ['changed', 'deleted', 'new', 'equal'] as const;

/** As much of a value as an excerpt can come from. */
const MAX_CHECKED_BYTES = 8192;

interface ChangesPreviewProps {
  readonly plan: ComparedPlan;
  /** The title of the values that are to be written. */
  readonly wanted: string;
}

/** The keys of an import or a restore with their values, by what it does with them. */
export function ChangesPreview({ plan: { changes, counts }, wanted }: ChangesPreviewProps): JSX.Element {
  const [kind, setKind] = useState(KINDS.find((each) => counts[each] > 0) ?? 'new');
  const rows = useMemo(() => changes.filter((change) => change.kind === kind), [changes, kind]);
  const [page, pager, rewind] = usePages(rows);
  const compared = useMemo(() => {
    const long = page.filter(needsDifference);
    return long.length > 0 ? long.map(({ key, before, value }) => [key, before!.value!, value!] as const) : undefined;
  }, [rows, page[0]]);
  const { result, error, isStale } = useJob('compareChanges', compared);
  const differences = isStale ? undefined : result;
  return (
    <>
      <div class="bar">
        <Choice
          label={t('view')}
          options={KINDS.filter((each) => each !== 'deleted' || counts.deleted > 0).map(
            (each) => [each, t(`import.${each}`, { count: counts[each] })] as const,
          )}
          value={kind}
          onChange={(next) => {
            setKind(next);
            rewind();
          }}
        />
        {pager}
      </div>
      {!isStale && <Problem error={error} />}
      {rows.length > 0 && (
        <Scroller key={page[0]?.key} label={t('keys')} isTall>
          <table class="preview">
            <thead>
              <tr>
                <th scope="col">{t('key')}</th>
                {rows[0]!.before !== undefined && <th scope="col">{t('time.now')}</th>}
                {kind !== 'deleted' && <th scope="col">{wanted}</th>}
              </tr>
            </thead>
            <tbody>
              {page.map((change) => (
                <Row key={change.key} change={change} difference={differences?.find(({ key }) => key === change.key)} />
              ))}
            </tbody>
          </table>
        </Scroller>
      )}
    </>
  );
}

/** Two short lines are compared side by side. */
function needsDifference({ value, before }: Change): boolean {
  if (value === undefined || before?.value === undefined || value === before.value) return false;
  return [value, before.value].some((each) => each.length > MAX_CHARACTERS || each.includes('\n'));
}

interface RowProps {
  readonly change: Change;
  /** `undefined` until the worker has found it, and for a change that needs none. */
  readonly difference: JobResult<'compareChanges'>[number] | undefined;
}

function Row({ change, difference }: RowProps): JSX.Element {
  const { key, value, before, lease = '', leaseBefore = '' } = change;
  const sides = [
    before && { start: before.value ?? '', length: before.length },
    value === undefined ? undefined : { start: value, length: value.length },
  ].filter((each) => each !== undefined);
  const starts = sides.map(({ start }) => start);
  const hasDifference = needsDifference(change);
  // In one long line, the excerpts show where the difference begins.
  const hasExcerpts = !hasDifference || (difference !== undefined && !starts.some((start) => start.includes('\n')));
  const excerpts = hasExcerpts ? excerptsOf(starts) : ['', ''];
  // The excerpt of a difference may begin after the name of its field.
  const checked = [...excerpts, ...starts.map((start) => start.slice(0, MAX_CHECKED_BYTES))];
  const isSecret = isSecretName(key) || difference?.isSecret === true || checked.some(containsSecret);
  return (
    <>
      <tr class={hasDifference ? 'continued' : undefined}>
        <td class="id">
          <OneLine text={keyLabel(key)} />
          {lease !== leaseBefore && (
            <div class="muted">
              {t('restore.lease', { from: leaseBefore || t('restore.noLease'), to: lease || t('restore.noLease') })}
            </div>
          )}
        </td>
        {excerpts.map((text, i) => (
          <td key={i} class="id">
            <Concealed isSecret={isSecret && text !== ''}>{text}</Concealed>{' '}
            <span class="muted">({t('bytes', { count: sides[i]!.length })})</span>
            {i === 0 && before !== undefined && before.value === undefined && <div>{t('import.notCompared')}</div>}
          </td>
        ))}
      </tr>
      {hasDifference && (
        <tr>
          <td colSpan={3}>
            {difference === undefined ? (
              <Loading />
            ) : (
              <Concealed isSecret={isSecret}>
                <DiffPages pages={difference.pages} />
              </Concealed>
            )}
          </td>
        </tr>
      )}
    </>
  );
}
