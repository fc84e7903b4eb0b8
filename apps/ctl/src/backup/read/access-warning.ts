import type { Catalog } from '../catalog.js';
import { lastPollOf } from '../format/index-record.js';
import { formatTime } from '../format-time.js';
import { hashOfNoUsers } from '../restorable.js';

const EFFECT =
  'deleted users and their certificates, old passwords and revoked permissions work again, and newer users are missing. ' +
  'Before clients connect, check `auth status`, `user list` and `role list`, and repeat each revocation';

/**
 * Says which changes of access a restore takes back; `undefined` for a cluster that has never had users.
 *
 * @param usersHash  of the restored state
 */
export function accessWarningOf({ records }: Catalog, usersHash: string): string | undefined {
  // A snapshot may be stored after changes that are later than it.
  const last = records
    .filter(({ chain }) => chain === records.at(-1)!.chain)
    .map(lastPollOf)
    .reduce((a, b) => (b.number >= a.number ? b : a));
  if (last.usersHash !== usersHash) {
    return `users, roles or authentication have changed since this point. The restore takes that back: ${EFFECT}`;
  }
  if (usersHash === hashOfNoUsers()) return undefined;
  return `the backup ends at ${formatTime(last.timeMs)}. If access was changed after that, ${EFFECT}`;
}
