import { EXPORT_EXTENSIONS, type ExportOptions, type Selected, showKey } from '@kontiki/transfer';
import { useState } from 'preact/hooks';
import { t } from '../../i18n/index.js';
import { useSession } from '../../session/session.js';
import { saveFile } from '../../ui/save-file.js';
import { type Task, useTask } from '../../ui/task.js';
import type { Exported } from '../../worker/jobs.js';
import { runJob } from '../../worker/run-job.js';

export interface Export extends Omit<Task, 'run' | 'read' | 'clearError'> {
  /** How far it has come; `undefined` before the first one, and after an error. */
  readonly status: string | undefined;
  /** @param selection  default: all keys with the prefix */
  save(options: ExportOptions, selection?: readonly Selected[], signal?: AbortSignal): Promise<void>;
}

/** Exports keys in the worker, and offers the file as a download. @param inputs  as for {@link useTask} */
export function useExport(inputs: readonly unknown[]): Export {
  const { gateway, keys } = useSession();
  const { run, isBusy, error } = useTask(inputs);
  const [exported, setExported] = useState<Exported>();
  return {
    isBusy,
    error,
    status: exported !== undefined ? t(isBusy ? 'export.running' : 'export.done', { ...exported }) : undefined,
    save: (options, selection, signal) =>
      run(async () => {
        setExported(undefined);
        const request = { options, selection, token: gateway.token, isOutdated: keys.isOutdated.peek() };
        const { file } = await runJob('writeFile', request, { signal, onPart: setExported }).catch(
          (failure: unknown) => {
            setExported(undefined);
            throw failure;
          },
        );
        const name = showKey(options.prefix ?? '').replace(/[^\w.-]+/g, '_') || 'keys';
        saveFile(name + EXPORT_EXTENSIONS[options.format ?? 'kontiki'], [file]);
      }),
  };
}
