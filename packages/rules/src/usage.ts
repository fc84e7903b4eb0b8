import { type KeyRange, prefix } from '@kontiki/mvcc';
import type { kontiki } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';

/** The keys whose usage a request asks for. It begins at `\0` at the earliest, as the permission for all keys does. */
export function measuredRange(request: kontiki.MeasureUsageRequest): KeyRange {
  const { start, end } = prefix(toLatin1(request.prefix));
  const [, , first] = [start, toLatin1(request.from), '\0'].sort();
  return { start: first!, end, single: false };
}
