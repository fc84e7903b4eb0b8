import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { readSnapshot } from '../../api/snapshot.js';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { saveFile } from '../../ui/save-file.js';
import { sizeText } from '../../ui/size-text.js';
import { Problem, useTask } from '../../ui/task.js';

/** The task that downloads a snapshot of this member. The file is offered only when it is complete. */
export function Snapshot({ mayBeStale }: { readonly mayBeStale: boolean }): JSX.Element {
  const { gateway, settings } = useSession();
  const task = useTask([mayBeStale]);
  const [status, setStatus] = useState<string>();
  const running = useRef(new AbortController());
  useEffect(() => () => running.current.abort(), []);
  const withWarning = (text: string): string => (mayBeStale ? `${text} ${t('snapshot.stale')}` : text);
  const download = (): Promise<void> =>
    task.run(async () => {
      running.current = new AbortController();
      setStatus(t('snapshot.preparing'));
      const onProgress = (bytes: number, total: number): void =>
        setStatus(t('cluster.ofQuota', { size: sizeText(bytes), quota: sizeText(total) }));
      const parts = await readSnapshot(gateway, running.current.signal, onProgress, { mayBeStale }).finally(() =>
        setStatus(undefined),
      );
      if (parts === undefined) return;
      const file = `${settings.member}-${new Date().toISOString().replace(/[-:]|\.\d+/g, '')}.db`;
      saveFile(file, parts);
      setStatus(withWarning(t('snapshot.saved', { file })));
    });
  return (
    <li>
      <button type="button" onClick={task.isBusy ? () => running.current.abort() : download}>
        {t(task.isBusy ? 'search.stop' : 'snapshot')}
      </button>
      {task.error === undefined || task.isBusy ? (
        <span class="muted" role="status">
          {status ?? withWarning(t('snapshot.purpose'))}
        </span>
      ) : (
        <Problem error={task.error} />
      )}
    </li>
  );
}
