import { hexId } from '@kontiki/cluster';
import { withReason } from '@kontiki/daemon/log';
import { MvccError } from '@kontiki/mvcc';
import type { Clock, Logger } from '@kontiki/std';
import { compareHashes, type HashComparison, type MemberHash } from './compare-hashes.js';

/** Hash of the key history of this member. */
export interface LocalHash {
  readonly hash: number;
  readonly compactRevision: number;
  /** Last revision that the hash covers. */
  readonly hashRevision: number;
}

/** Hash of the key history of another member. */
export interface PeerHash {
  readonly hash: number;
  readonly compactRevision: number;
  /** That member's current revision. */
  readonly revision: number;
  /** Hexadecimal id of the member that responded, if it tells. */
  readonly member?: string;
}

export interface DataComparerPorts {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly memberId: bigint;
  /** The other members, including learners. */
  peers(): readonly bigint[];
  /** All voters, which may include this member. */
  voters(): readonly bigint[];
  /** Hashes the history of this member. @param revision  0 for the current one */
  hash(revision: number, options?: { readonly asCompaction: boolean }): Promise<LocalHash>;
  /**
   * Requests the hash from another member. Must settle; rejects if the member does not respond or cannot hash that
   * revision.
   */
  peerHash(id: bigint, revision: number): Promise<PeerHash>;
  /** Whether another member says of itself that its data is corrupt. Must resolve; false if it does not respond. */
  isKnownCorrupt(id: bigint): Promise<boolean>;
  /** Resolves when every entry committed before this call is applied on this member; rejects without a leader. */
  barrier(): Promise<void>;
  /** Whether a key exists at a revision; true if that revision is compacted. */
  hasKeys(revision: number): boolean;
  /** This member's current revision. */
  revision(): number;
}

/** Result of comparing the hashes of one revision. */
export interface Comparison extends HashComparison {
  readonly revision: number;
  /** Members that were left out because they know that they are corrupt. */
  readonly knownCorrupt: readonly bigint[];
  /** Members about which nothing was found out. */
  readonly unknown: readonly bigint[];
}

/** Time after which a request that failed is repeated, and a difference is confirmed. */
export const PAUSE_MS: number = 1000;

type Responses = Map<bigint, PeerHash>;

/** Compares the data of this member with that of the others. Draws no consequences. */
export class DataComparer {
  readonly #ports: DataComparerPorts;
  readonly #endPauses = new Set<() => void>();

  constructor(ports: DataComparerPorts) {
    this.#ports = ports;
  }

  /** Compares one hash, and asks each member once. */
  async compare(own: LocalHash): Promise<Comparison> {
    const responses: Responses = new Map();
    const isEmpty = !this.#ports.hasKeys(own.hashRevision);
    const knownCorrupt = await this.#request(this.#ports.peers(), own.hashRevision, responses, true);
    await this.#equateStored(own, responses);
    if (isEmpty) dropUnstable(own, responses);
    return this.#conclude(own, responses, knownCorrupt, Number.POSITIVE_INFINITY);
  }

  /** Compares the whole history. Needs a leader. @throws if this member cannot hash its own */
  async compareHistory(): Promise<Comparison> {
    const { hash, peers, barrier, revision } = this.#ports;
    const own = await hash(0);
    const isEmpty = !this.#ports.hasKeys(own.hashRevision);
    const responses: Responses = new Map();
    const knownCorrupt = await this.#request(peers(), own.hashRevision, responses, false);
    const missing = peers().filter((id) => !responses.has(id) && !knownCorrupt.includes(id));
    if (missing.length > 0) {
      // A follower is often slightly behind its leader, and one that failed to hash its data now knows that it is corrupt.
      await this.pause();
      knownCorrupt.push(...(await this.#request(missing, own.hashRevision, responses, true)));
    }
    await this.#equateStored(own, responses);
    if (isEmpty) dropUnstable(own, responses);
    // After the barrier, this member has every revision that the others had when they responded.
    await barrier();
    return this.#conclude(own, responses, knownCorrupt, revision());
  }

  pause(): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        timer.cancel();
        this.#endPauses.delete(end);
        resolve();
      };
      const timer = this.#ports.clock.after(PAUSE_MS, end);
      this.#endPauses.add(end);
    });
  }

  /** Ends the current pauses early. */
  endPauses(): void {
    for (const end of this.#endPauses) end();
  }

  /** Adds to `responses`. @returns the members that know that they are corrupt */
  async #request(ids: readonly bigint[], revision: number, responses: Responses, isLast: boolean): Promise<bigint[]> {
    const { isKnownCorrupt, peerHash, logger } = this.#ports;
    const knownCorrupt: bigint[] = [];
    const request = async (id: bigint): Promise<unknown> => {
      if (await isKnownCorrupt(id)) return knownCorrupt.push(id);
      try {
        const hash = await peerHash(id, revision);
        // Just after a replacement, the removed member still responds at this address.
        if (hash.member !== undefined && hash.member !== hexId(id)) throw new Error(`${hash.member} responded`);
        return responses.set(id, hash);
      } catch (error) {
        // A member that is down, slow, or has compacted that revision is not corrupt.
        const fields = { 'remote-member-id': hexId(id), revision, error: String(error) };
        return isLast && logger.warn('cannot compare data with a member', withReason('peer-unavailable', fields));
      }
    };
    await Promise.all(ids.map(request));
    return knownCorrupt;
  }

  /** A member that has compacted at the revision responds with the hash that it stored then, which can be another one. */
  async #equateStored(own: LocalHash, responses: Responses): Promise<void> {
    const differing = [...responses].filter(
      ([, { hash, compactRevision }]) => compactRevision === own.compactRevision && hash !== own.hash,
    );
    if (differing.length === 0) return;
    const stored = await this.#ports.hash(own.hashRevision, { asCompaction: true }).catch((error: unknown) => {
      // This member has compacted meanwhile. The comparison that must confirm the difference has a newer hash.
      if (error instanceof MvccError && error.code === 'COMPACTED') return undefined;
      throw error;
    });
    if (stored?.compactRevision !== own.compactRevision) return;
    for (const [id, response] of differing) {
      if (response.hash === stored.hash) responses.set(id, { ...response, hash: own.hash });
    }
  }

  /** @param lastRevision  a member with a higher one has it from elsewhere than the log */
  #conclude(own: LocalHash, responses: Responses, knownCorrupt: readonly bigint[], lastRevision: number): Comparison {
    const { memberId, peers, voters } = this.#ports;
    // Only those that still are members.
    const others = peers().flatMap((id): MemberHash[] => {
      const response = responses.get(id);
      return response === undefined ? [] : [{ ...response, id, isAhead: response.revision > lastRevision }];
    });
    const comparison = compareHashes({ ...own, id: memberId }, others, voters());
    const unknown = peers().filter((id) => !comparison.compared.includes(id) && !knownCorrupt.includes(id));
    return { ...comparison, revision: own.hashRevision, knownCorrupt, unknown };
  }
}

/**
 * Where no key exists, the hash of etcd includes the versions that its running compaction has not removed yet. So only
 * an equal hash of an etcd says something then.
 */
function dropUnstable(own: LocalHash, responses: Responses): void {
  for (const [id, { member, hash }] of responses) if (member === undefined && hash !== own.hash) responses.delete(id);
}
