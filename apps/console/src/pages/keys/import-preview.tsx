import { type Change, type ImportPlan, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { Choice } from '../../ui/choice.js';
import { OneLine } from '../../ui/one-line.js';
import { Scroller } from '../../ui/scroller.js';
import { excerptsOf } from '../../values/excerpts.js';

/** What overwrites something comes first. */
const KINDS = ['changed', 'new', 'equal'] as const;
const PAGE_ROWS = 50;

/** The keys of a file with their values, by what the import does with them. */
export function ImportPreview({ plan: { changes, counts } }: { readonly plan: ImportPlan }): JSX.Element {
  const [kind, setKind] = useState(KINDS.find((each) => counts[each] > 0) ?? 'new');
  const [first, setFirst] = useState(0);
  const rows = useMemo(() => changes.filter((change) => change.kind === kind), [changes, kind]);
  const end = Math.min(first + PAGE_ROWS, rows.length);
  return (
    <>
      <div class="bar">
        <Choice
          label={t('view')}
          options={KINDS.map((each) => [each, t(`import.${each}`, { count: counts[each] })] as const)}
          value={kind}
          onChange={(next) => {
            setKind(next);
            setFirst(0);
          }}
        />
        <span class="space" />
        {rows.length > PAGE_ROWS && (
          <>
            <span class="muted">{t('rows.shown', { first: first + 1, last: end, count: rows.length })}</span>
            <button type="button" onClick={() => setFirst(first - PAGE_ROWS)} disabled={first === 0}>
              {t('rows.previous')}
            </button>
            <button type="button" onClick={() => setFirst(end)} disabled={end === rows.length}>
              {t('rows.next')}
            </button>
          </>
        )}
      </div>
      {rows.length > 0 && (
        <Scroller key={`${kind} ${first}`} label={t('keys')} isTall>
          <table class="preview">
            <thead>
              <tr>
                <th scope="col">{t('key')}</th>
                {kind === 'changed' && <th scope="col">{t('time.now')}</th>}
                <th scope="col">{t('import.inFile')}</th>
              </tr>
            </thead>
            <tbody>
              {rows.slice(first, end).map((change) => (
                <Row key={change.key} change={change} />
              ))}
            </tbody>
          </table>
        </Scroller>
      )}
    </>
  );
}

function Row({ change: { key, value, before } }: { readonly change: Change }): JSX.Element {
  const lengths = before === undefined ? [value.length] : [before.length, value.length];
  return (
    <tr>
      <td class="id">
        <OneLine text={showKey(key)} />
      </td>
      {excerptsOf(before === undefined ? [value] : [before.start, value]).map((text, i) => (
        <td key={i} class="id">
          {text} <span class="muted">({t('bytes', { count: lengths[i]! })})</span>
        </td>
      ))}
    </tr>
  );
}
