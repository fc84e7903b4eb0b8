import { fromLatin1 } from '@kontiki/std';
import type { KeyChange, WrittenTime } from '@kontiki/transfer';
import { forCell, toText } from '../formats/text.js';
import type { Origin } from '../session/origins.js';

/** `42  ~2027-01-04T18:30:05Z  PUT  app/colour  "blue"  by ann` */
export function historyLine({ revision, kind, key, start, size }: KeyChange, origin: Origin | undefined): string {
  const shown = (bytes: string): string => forCell(toText(fromLatin1(bytes)));
  const cells = [revision, timeText(origin?.time), kind === 'deleted' ? 'DELETE' : 'PUT   ', shown(key)];
  const value = shown(start).replaceAll('"', '\\"');
  if (kind !== 'deleted') cells.push(size > start.length ? `"${value}"… (${size} bytes)` : `"${value}"`);
  const { user, from } = origin?.call ?? {};
  if (user || from) cells.push(forCell(user ? `by ${user}` : `from ${from}`));
  return cells.join('  ');
}

/** The key is in base64, as in all JSON of etcd. `time` is the latest time at which the change can have been made. */
export function historyJson({ revision, kind, key, size }: KeyChange, origin: Origin | undefined): string {
  const { time, call } = origin ?? {};
  return JSON.stringify({
    revision,
    type: kind === 'deleted' ? 'DELETE' : 'PUT',
    key: btoa(key),
    size: kind === 'deleted' ? undefined : size,
    time: time?.isUpperBound ? undefined : time?.date,
    earliest: time?.earliest,
    estimated: time === undefined || time.isUpperBound ? undefined : !time.isExact,
    user: call?.user,
    from: call?.from,
  });
}

function timeText(time: WrittenTime | undefined): string {
  const text = (date: Date): string => date.toISOString().replace(/\.\d+/, '');
  if (time === undefined || time.isUpperBound) return 'time unknown';
  return `${time.isExact ? '' : '~'}${time.earliest === undefined ? '' : `${text(time.earliest)}/`}${text(time.date)}`;
}
