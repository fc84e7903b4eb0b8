import {
  createIdentity,
  type IdentityReport,
  identityToPropose,
  type Membership,
  UNKNOWN_ORIGIN,
} from '@kontiki/cluster';
import { NO_NODE } from '@kontiki/raft';
import { messageOf } from '@kontiki/std';
import type { Consensus } from '../consensus/consensus.js';
import type { RecoveryContext } from './context.js';

const INTERVAL_MS = 2000;
const REQUEST_TIMEOUT_MS = 2000;

interface Identified {
  readonly consensus: Consensus;
  readonly membership: Membership;
}

export function identityReportOf({ consensus, membership }: Identified): IdentityReport {
  const { id: memberId, leader, term, applied } = consensus.raft();
  return { identity: membership.identity, memberId, leader, term, applied };
}

/**
 * Gets the cluster's identity whenever this member lacks it: after an upgrade, a move from etcd, or a snapshot from a
 * leader that has none. See docs/decisions/README.md#cluster-identity.
 */
export function acquireIdentity({ options, dependencies, onStop }: RecoveryContext, member: Identified): void {
  const { clock, random, remote } = dependencies;
  const { consensus, membership } = member;
  const { memberId } = consensus;
  // One for all attempts, because a proposal that has timed out may still be committed.
  const candidate = createIdentity(UNKNOWN_ORIGIN, random);
  const otherIds = (): readonly bigint[] => membership.list().flatMap(({ id }) => (id === memberId ? [] : id));

  /** From the first attempt in a term. Under load, a distant member might never reach the current index. */
  let start: IdentityReport | undefined;

  const attempt = async (): Promise<void> => {
    const term = consensus.term();
    if (start?.term !== term) {
      await consensus.readBarrier();
      const report = identityReportOf(member);
      if (report.term !== term || report.leader === NO_NODE) return;
      start = report;
    }
    const own = start;
    const leads = own.leader === memberId;
    const reports = await Promise.all(
      (leads ? otherIds() : [own.leader]).map(async (id) => {
        const urls = membership.member(id)?.peerUrls ?? [];
        // It is down, or does not know identities. The next attempt asks again.
        return [id, await remote.identity(urls, REQUEST_TIMEOUT_MS).catch(() => undefined)] as const;
      }),
    );
    const peers = new Map([...otherIds().map((id) => [id, undefined] as const), ...reports]);
    const identity = identityToPropose(own, peers, candidate);
    if (identity === undefined || membership.identity !== undefined) return;
    const attributes = { name: options.member.name, clientUrls: [...options.advertise.clientUrls] };
    await consensus.setIdentity(attributes, identity, leads ? term : undefined);
  };

  let isBusy = false;
  let isStopped = false;
  const timer = clock.every(INTERVAL_MS, () => {
    const isPublished = (membership.member(memberId)?.clientUrls.length ?? 0) > 0;
    if (isBusy || membership.identity !== undefined || !isPublished || !consensus.hasLeader) return;
    isBusy = true;
    attempt()
      .catch((error: unknown) => {
        if (isStopped) return;
        dependencies
          .logger('cluster')
          .info('failed to get the cluster identity; retrying', { error: messageOf(error) });
      })
      .finally(() => {
        isBusy = false;
      });
  });
  onStop(async () => {
    isStopped = true;
    timer.cancel();
  });
}
