import { readCorruptionMark, setCorruptionMark } from '@kontiki/datadir';
import type { StartContext } from '../context/start-context.js';
import type { MemberStorage } from './open-storage.js';

/** Makes the trouble `corruption` last beyond a restart. */
export async function keepCorruptionMark(context: StartContext, { dataDir }: MemberStorage): Promise<void> {
  const { trouble, dependencies, onStop } = context;
  const { fileSystem, logger } = dependencies;
  const reason = await readCorruptionMark(fileSystem, dataDir.snap);
  if (reason !== undefined) trouble.begin('corruption', reason);
  let saved = Promise.resolve();
  let isStopped = false;
  const save = (): void => {
    if (isStopped) return;
    saved = saved
      .then(() => setCorruptionMark(fileSystem, dataDir.snap, trouble.reasonOf('corruption')))
      .catch((error: unknown) => {
        logger('storage/database').warn('cannot record whether the data is corrupt', { error: String(error) });
      });
  };
  if (trouble.has('corruption')) save();
  trouble.onChange((kind) => kind === 'corruption' && save());
  onStop(() => {
    isStopped = true;
    return saved;
  });
}
