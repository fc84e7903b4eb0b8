import { isRestoredOrigin, type Membership } from '@kontiki/cluster';
import { otherNamedMembers } from '../membership/check-settings.js';
import type { MemberFiles, RecoveryContext } from './context.js';

/** A member that was restored alone listens for at least twice as long before it serves. */
const INTERVAL_MS = 1000;
const REQUEST_MS = 2000;

/**
 * While this member serves alone after a restore, it calls the members that its flags name, as their leader would. They
 * may be restored alone next, and cannot find this one by themselves: kubeadm's flags name only the earlier machines.
 */
export function announceLoneRestore(
  { options, dependencies: { clock, remote }, onStop }: RecoveryContext,
  { memberId, origin }: MemberFiles,
  membership: Membership,
): void {
  const named = otherNamedMembers(options);
  if (!isRestoredOrigin(origin) || named.length === 0) return;
  const calling = new Set<readonly string[]>();
  const timer = clock.every(INTERVAL_MS, () => {
    if (membership.list().length > 1) return timer.cancel();
    if (!membership.member(memberId)?.clientUrls.length) return;
    for (const urls of named.filter((each) => !calling.has(each))) {
      calling.add(urls);
      void remote
        .announceRestoredAlone(urls, options.advertise.peerUrls[0]!, REQUEST_MS)
        // Usually nothing runs there.
        .catch(() => {})
        .finally(() => calling.delete(urls));
    }
  });
  onStop(async () => timer.cancel());
}
