import type { JSX } from 'preact';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';

/** Stands beside the keys until one is chosen, and says what the keyboard can do here. */
export function NoSelection(): JSX.Element {
  const isReadOnly = useSession().newKeyPrefix === undefined;
  const keys: readonly (readonly [string, string])[] = [
    ['/', t('help.search')],
    ...(isReadOnly ? [] : [['n', t('help.new')] as const]),
    ['?', t('help.all')],
  ];
  return (
    <div class="muted hint">
      <p>{t('selection.none')}</p>
      <dl class="shortcuts">
        {keys.map(([key, meaning]) => (
          <div key={key}>
            <dt>
              <kbd>{key}</kbd>
            </dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
