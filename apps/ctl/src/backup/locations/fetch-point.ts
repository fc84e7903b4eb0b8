import type { Invocation } from '../../command-line/command.js';
import { openProgress } from '../../process/progress.js';
import { BackupReader, type ReaderOptions } from '../read/backup-reader.js';
import { openPoint, type PointOptions, type RestorePoint } from '../read/restore-point.js';
import { chainOf, pointOf } from './open.js';

/** Reads the files of the point that the flags name. */
export async function fetchPoint(
  { flags, host }: Invocation,
  { usersFrom, onPlan }: Pick<PointOptions, 'usersFrom' | 'onPlan'>,
  backup: ReaderOptions,
): Promise<RestorePoint> {
  const point = pointOf(flags, 'at');
  const bar = await openProgress(host, 'read');
  let [doneBytes, totalBytes] = [0, 0];
  const onRead = (bytes: number): void => {
    doneBytes += bytes;
    bar.update(Math.min(doneBytes, totalBytes), totalBytes);
  };
  return openPoint(new BackupReader({ ...backup, onRead }), {
    point,
    chain: chainOf(flags),
    usersFrom,
    onPlan: (position, bytes) => {
      onPlan?.(position, bytes);
      [doneBytes, totalBytes] = [0, bytes];
    },
  }).finally(() => bar.close());
}
