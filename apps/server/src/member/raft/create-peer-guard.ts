import { clusterId, isRestoredOrigin, type Membership, type PeerRole, UNKNOWN_ORIGIN } from '@kontiki/cluster';
import { hasBeenLed, restoredIndexOf } from '@kontiki/datadir';
import type { RaftDriver } from '@kontiki/raft';
import type { Leadership } from '../../consensus/leadership.js';
import { otherNamedMembers } from '../../membership/check-settings.js';
import { countKeys } from '../../observability/key-count.js';
import type { PeerRequestError } from '../../peers/peer-request-error.js';
import { IdentityConflicts } from '../../recovery/identity-conflicts.js';
import { LoneRestore } from '../../recovery/lone-restore.js';
import { PeerGuard, type PeerGuardOptions } from '../../recovery/peer-guard.js';
import type { StartContext } from '../context/start-context.js';
import type { MemberTables } from '../files/load-tables.js';
import type { MemberStorage } from '../files/open-storage.js';

const PROBE_TIMEOUT_MS = 2000;

interface PeerGuardParts extends Pick<PeerGuardOptions, 'reconnect' | 'refuse'> {
  readonly storage: MemberStorage;
  readonly tables: MemberTables;
  readonly leadership: Leadership;
  readonly isLoneFounder: () => boolean;
  readonly driver: () => Pick<RaftDriver<unknown>, 'applied' | 'backlog'>;
}

/** Gives the guard its facts about this member. Must be called before raft starts. */
export function createPeerGuard(context: StartContext, parts: PeerGuardParts): PeerGuard {
  const { clock, logger, initialRootPassword, sha1 } = context.dependencies;
  const { storage, tables, leadership, driver, reconnect, refuse } = parts;
  const { memberId: id, log } = storage;
  const { membership, store } = tables;
  const isFounder = storage.origin !== undefined;
  const origin = storage.origin ?? (hasBeenLed(log) ? UNKNOWN_ORIGIN : undefined);
  const restoredIndex = isFounder ? restoredIndexOf(log) : undefined;
  const lastChangeIndex = log.entries.findLast(({ kind }) => kind !== 'normal')?.index ?? 0;
  const role = (): PeerRole =>
    leadership.isLeader ? 'leader' : membership.member(id)?.isLearner === false ? 'voter' : 'learner';
  const isRestoredAlone = (): boolean => isRestoredOrigin(origin) && membership.list().length === 1;
  const guard = new PeerGuard({
    ...{ membership, reconnect, refuse, clock },
    loneRestore: isRestoredAlone() ? createLoneRestore(context, id, membership) : undefined,
    hasInitialVoters: () =>
      clusterId(
        membership.voters().map((voter) => voter.id),
        sha1,
      ) === storage.clusterId,
    conflicts: new IdentityConflicts(clock, logger('peers')),
    // On its way through the log, a member that joins can pass an identity that the cluster has dropped.
    identity: () => (isFounder || membership.member(id)?.clientUrls.length ? membership.identity : undefined),
    facts() {
      const { applied, backlog } = driver();
      return {
        ...{ id, origin, role: role(), revision: store.revision, keys: countKeys(store) },
        cofounders:
          applied.value === restoredIndex || isRestoredAlone() ? membership.list().map((member) => member.id) : [],
        hasClientWrite: hasClientWrite(tables, initialRootPassword !== undefined),
        isLoneFounder: parts.isLoneFounder(),
        leadsAlone:
          leadership.isLeader && membership.voters().length === 1 && backlog === 0 && applied.value >= lastChangeIndex,
      };
    },
  });
  leadership.onChange(() => guard.recheck());
  membership.onChange(() => guard.recheck());
  let presented = guard.identity;
  membership.onIdentity(() => {
    if (guard.identity === presented) return;
    presented = guard.identity;
    logger('cluster').info('stored the identity of the cluster', { 'cluster-identity': presented });
    guard.recheck();
    // A restarted member meets its peers before it has replayed its log. The commit must include the applied index.
    queueMicrotask(() => void storage.backend.commit({ sync: true }).catch(context.fail));
  });
  return guard;
}

/** @returns `undefined` if the member has published its client URLs before */
function createLoneRestore(
  { options, dependencies: { clock, logger, remote, silentSteps } }: StartContext,
  id: bigint,
  membership: Membership,
): LoneRestore | undefined {
  const isUnpublished = (): boolean => membership.member(id)?.clientUrls.length === 0;
  if (!isUnpublished()) return undefined;
  return new LoneRestore({
    ...{ clock, isUnpublished, logger: logger('cluster') },
    silentSteps: silentSteps?.() ?? 0,
    named: otherNamedMembers(options),
    // Equal ids prove nothing: all machines that are restored with the default flags have the same ones.
    responds: (urls) =>
      remote.members(urls, PROBE_TIMEOUT_MS).then(
        () => true,
        (error: PeerRequestError) => error.code === 'REMOTE_OTHER_CLUSTER',
      ),
  });
}

/**
 * Tracks whether this member has founded its cluster alone and without data, and has never added a member. No other
 * member of that cluster can exist, so raft gets no messages. Must be called before raft starts.
 */
export function trackLoneFounder({ log, origin }: MemberStorage, membership: Membership): () => boolean {
  // A member that has joined has no origin, and the log of a restored one begins with a snapshot.
  let isAlone =
    origin !== undefined &&
    log.snapshot === undefined &&
    log.entries.every(({ index, kind }) => index === 1 || kind === 'normal');
  membership.onChange(() => {
    isAlone &&= membership.list().length <= 1;
  });
  return () => isAlone;
}

/** @param createsRoot  whether the member creates the user and the role root by itself */
function hasClientWrite({ store, leases, auth }: MemberTables, createsRoot: boolean): boolean {
  if (store.revision > 1 || leases.size > 0) return true;
  return [...auth.users(), ...auth.roles()].some(({ name }) => !createsRoot || name !== 'root');
}
