import type { Membership } from '@kontiki/cluster';

/** The connections to other members. */
export interface PeerLinks {
  /** Updates the URLs if the peer exists. */
  addPeer(id: bigint, urls: readonly string[]): void;
  removePeer(id: bigint): void;
}

/**
 * Adds and removes peer connections when the membership changes.
 * Invariant: every other member has a connection, and no removed member has one.
 */
export class PeerSynchronizer {
  readonly #self: bigint;
  readonly #membership: Membership;
  readonly #links: PeerLinks;
  /** Peer URLs by member id. */
  readonly #connected = new Map<bigint, string>();

  /** @param known  members of the cluster that this member joins, which its log does not contain yet */
  constructor(
    self: bigint,
    membership: Membership,
    links: PeerLinks,
    known: readonly { readonly id: bigint; readonly peerUrls: readonly string[] }[],
  ) {
    this.#self = self;
    this.#membership = membership;
    this.#links = links;
    for (const { id, peerUrls } of known) this.#connect(id, peerUrls);
    this.#update();
    membership.onChange(() => this.#update());
  }

  #update(): void {
    for (const { id, peerUrls } of this.#membership.list()) this.#connect(id, peerUrls);
    for (const id of [...this.#connected.keys()]) {
      // A peer that is not in the membership may be one of `known`, whose entry is not applied yet.
      if (!this.#membership.isRemoved(id)) continue;
      this.#connected.delete(id);
      this.#links.removePeer(id);
    }
  }

  #connect(id: bigint, urls: readonly string[]): void {
    const joined = urls.join();
    if (id === this.#self || this.#connected.get(id) === joined) return;
    this.#connected.set(id, joined);
    this.#links.addPeer(id, urls);
  }
}
