import { type Change, type ImportPlan, showKey } from '@kontiki/transfer';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { Choice } from '../../ui/choice.js';
import { OneLine } from '../../ui/one-line.js';
import { usePages } from '../../ui/pager.js';
import { Scroller } from '../../ui/scroller.js';
import { excerptsOf } from '../../values/excerpts.js';

/** What overwrites something comes first. */
const KINDS = ['changed', 'new', 'equal'] as const;

/** The keys of a file with their values, by what the import does with them. */
export function ImportPreview({ plan: { changes, counts } }: { readonly plan: ImportPlan }): JSX.Element {
  const [kind, setKind] = useState(KINDS.find((each) => counts[each] > 0) ?? 'new');
  const rows = useMemo(() => changes.filter((change) => change.kind === kind), [changes, kind]);
  const [page, pager, rewind] = usePages(rows);
  return (
    <>
      <div class="bar">
        <Choice
          label={t('view')}
          options={KINDS.map((each) => [each, t(`import.${each}`, { count: counts[each] })] as const)}
          value={kind}
          onChange={(next) => {
            setKind(next);
            rewind();
          }}
        />
        {pager}
      </div>
      {rows.length > 0 && (
        <Scroller key={page[0]?.key} label={t('keys')} isTall>
          <table class="preview">
            <thead>
              <tr>
                <th scope="col">{t('key')}</th>
                {kind === 'changed' && <th scope="col">{t('time.now')}</th>}
                <th scope="col">{t('import.inFile')}</th>
              </tr>
            </thead>
            <tbody>
              {page.map((change) => (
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
