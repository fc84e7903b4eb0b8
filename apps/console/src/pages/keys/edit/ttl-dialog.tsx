import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { KeyValue } from '../../../api/range-response.js';
import { t } from '../../../i18n/index.js';
import { useSession } from '../../../session/session.js';
import { Confirm } from '../../../ui/confirm.js';
import { TimeLeft } from '../../../ui/time-left.js';
import { keyLabel } from '../../../values/key-label.js';
import { parseTtl } from './parse-ttl.js';

interface TtlDialogProps {
  /** Follows changes. Of a deleted key, its last state. */
  readonly kv: KeyValue;
  readonly isDeleted: boolean;
  readonly onChanged: () => void;
  readonly onClose: () => void;
}

/** A key that is written all the time gets so many attempts. */
const MAX_ATTEMPTS = 10;

/** Gives a key a lease of its own, or none. Its value and the other keys of its present lease stay as they are. */
export function TtlDialog({ kv, isDeleted, onChanged, onClose }: TtlDialogProps): JSX.Element {
  const { keys } = useSession();
  const [ttl, setTtl] = useState('');
  const [firstCreated] = useState(kv.createRevision);
  const run = async (): Promise<void> => {
    const ttlSeconds = parseTtl(ttl);
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      const { kv: current } = await keys.get(kv.key);
      if (current === undefined) throw new Error(t('ttl.deleted'));
      if (current.createRevision !== kv.createRevision || current.lease !== kv.lease) break;
      if (ttlSeconds === 0 && current.lease === '') return;
      const { key, value, modRevision: expected } = current;
      if ((await keys.put({ key, value, expected, ttlSeconds })) !== undefined) return onChanged();
    }
    throw new Error(t('key.changedMeanwhile'));
  };
  const isRemoval = ttl.trim() === '' && kv.lease !== '';
  return (
    <Confirm
      title={t('ttl.change').replace('…', '')}
      action={t(isRemoval ? 'ttl.remove' : 'save')}
      run={run}
      onClose={onClose}
    >
      <p>
        <strong class="key-name">{keyLabel(kv.key)}</strong>
      </p>
      {(isDeleted || kv.createRevision !== firstCreated) && (
        <p class="note" role="alert">
          {t(isDeleted ? 'ttl.deleted' : 'ttl.recreated')}
        </p>
      )}
      <p>
        {t('ttl.now')} {kv.lease === '' ? t('key.ttlHint') : <TimeLeft key={kv.lease} lease={kv.lease} />}
      </p>
      <label class="field">
        {t('key.ttl')}
        <input
          inputMode="numeric"
          placeholder={t('key.ttlHint')}
          value={ttl}
          onInput={({ currentTarget }) => setTtl(currentTarget.value)}
        />
      </label>
      <p class="muted">{t('ttl.explained')}</p>
      {kv.lease !== '' && <p class="note">{t('ttl.leavesLease', { lease: kv.lease })}</p>}
    </Confirm>
  );
}
