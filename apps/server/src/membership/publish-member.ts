import { hexId, type Member, type Membership } from '@kontiki/cluster';
import { withReason } from '@kontiki/daemon/log';
import { type Backoff, type Clock, type Logger, type Random, retry } from '@kontiki/std';

export interface MemberAttributes {
  readonly name: string;
  readonly clientUrls: readonly string[];
}

export interface PublicationOptions extends MemberAttributes {
  readonly memberId: bigint;
  readonly membership: Membership;
  /** Proposes the attributes. Rejects if they may not have been applied. */
  propose(name: string, clientUrls: readonly string[]): Promise<unknown>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Aborted when the member stops. */
  readonly signal: AbortSignal;
}

const BACKOFF: Backoff = { firstMs: 100, maxMs: 1000 };

/**
 * Proposes the name and client URLs of this member until they are applied. Resolves then, or when the signal aborts.
 *
 * A joining member waits until it has applied its own addition, which can take minutes if it first receives a snapshot.
 * A learner cannot be promoted before it has published its name, so it is never promoted while it restores state.
 */
export async function publishMember(options: PublicationOptions): Promise<void> {
  const { memberId, membership, name, clientUrls, clock, random, logger, signal } = options;
  let reported = '';
  try {
    await untilMember(membership, memberId, signal);
    await retry(() => options.propose(name, clientUrls), {
      clock,
      random,
      backoff: BACKOFF,
      signal,
      onFailure(error) {
        // Repeated several times a second, so each error is logged once.
        if (String(error) === reported) return;
        reported = String(error);
        logger.warn(
          'failed to publish local member to cluster through raft',
          withReason('not-serving', { error: reported }),
        );
      },
    });
    logger.info('published local member to cluster through raft', {
      'local-member-attributes': { name, clientURLs: clientUrls },
    });
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

export interface RepublicationOptions {
  readonly membership: Membership;
  /** The members of which the database had no client URLs when this member started. */
  readonly unpublished: readonly Member[];
  /** Asks a member for its list of members. Rejects if it does not respond. */
  membersOf(member: Member): Promise<readonly (MemberAttributes & { readonly id: bigint })[]>;
  /** Resolves when everything that was committed before the call is applied on this member. */
  readBarrier(): Promise<void>;
  propose(name: string, clientUrls: readonly string[], id: bigint): Promise<unknown>;
  readonly logger: Logger;
}

/**
 * Publishes again what other members have published and this member has lost: etcd 3.5 did not store it in its database, from which etcd 3.6 and
 * earlier releases of Kontiki took their members. Only the member itself is believed, and nothing that is known is replaced.
 */
export async function republishLostAttributes(options: RepublicationOptions): Promise<void> {
  const { membership, logger } = options;
  const isLost = (id: bigint): boolean => membership.member(id)?.clientUrls.length === 0;
  const republish = async (member: Member): Promise<void> => {
    if (!isLost(member.id)) return;
    const own = (await options.membersOf(member)).find(({ id }) => id === member.id);
    if (own === undefined || own.clientUrls.length === 0) return;
    // It may only just have started.
    await options.readBarrier();
    if (!isLost(member.id)) return;
    await options.propose(own.name, own.clientUrls, member.id);
    logger.info('published the attributes of a member again, which the database had lost', {
      'member-id': hexId(member.id),
      attributes: { name: own.name, clientURLs: own.clientUrls },
    });
  };
  // A member that does not respond publishes itself when it starts; after other failures the next start tries again.
  await Promise.allSettled(options.unpublished.map(republish));
}

/** Resolves when the applied membership contains this member. @throws the signal's reason */
function untilMember(membership: Membership, id: bigint, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const check = (): void => {
      if (membership.member(id) !== undefined) resolve();
    };
    membership.onChange(check);
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
    check();
  });
}
