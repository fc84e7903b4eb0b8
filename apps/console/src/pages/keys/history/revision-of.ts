import { type Revisions, revisionAt } from '@kontiki/transfer';

const TIME =
  /^(?:(\d{4}-\d\d-\d\d)(?:[T ]+|$))?(?:(\d\d?):(\d\d)(?::(\d\d)(?:\.\d+)?)? ?(?:([AP])M|(Z|[+-]\d\d:\d\d))?)?$/;

/**
 * The revision that the user means with a number, or with a time. A time without a zone is local, and one without a
 * date is within the last 24 hours. Of a period, as the console prints it for an estimate, the end counts.
 *
 * @returns the id of a text if there is no such revision
 */
export function revisionOf(
  text: string,
  revisions: Revisions,
  now: Date,
): number | 'time.invalid' | 'time.future' | 'time.tooOld' {
  const typed = text
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/^(~|.* – )/, '')
    .toUpperCase();
  let revision: number | undefined = Number(typed);
  if (!/^\d+$/.test(typed)) {
    const date = parseTime(typed, now);
    if (date === undefined) return 'time.invalid';
    if (date > now) return 'time.future';
    revision = revisionAt(revisions, date);
  }
  if (revision === undefined || revision < revisions.oldest) return 'time.tooOld';
  return revision > revisions.newest ? 'time.future' : revision;
}

function parseTime(text: string, now: Date): Date | undefined {
  const [whole, day, hour = '0', minute = '00', second = '00', half, zone = ''] = TIME.exec(text) ?? [];
  if (!whole || (half !== undefined && Number(hour) > 12) || (zone !== '' && day === undefined)) return undefined;
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (half === 'P' ? 12 : 0);
  const today = new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
  const date = new Date(`${day ?? today}T${String(hours).padStart(2, '0')}:${minute}:${second}${zone}`);
  // JavaScript reads February 30 as a day of March.
  if (Number.isNaN(date.getTime()) || !new Date(day ?? today).toISOString().startsWith(day ?? today)) return undefined;
  if (day === undefined && date > now) date.setDate(date.getDate() - 1);
  return date;
}
