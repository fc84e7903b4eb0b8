import type { Membership } from '@kontiki/cluster';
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
        logger.warn('failed to publish local member to cluster through raft', { error: reported });
      },
    });
    logger.info('published local member to cluster through raft', {
      'local-member-attributes': { name, clientURLs: clientUrls },
    });
  } catch (error) {
    if (!signal.aborted) throw error;
  }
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
