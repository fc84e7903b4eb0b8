import { numberFieldBytes, putNumberField, rpc } from '@kontiki/proto';
import { RangeResponseTag, ResponseHeaderTag } from '@kontiki/proto/tags';
import { EMPTY } from '@kontiki/std';

/** The member that sends a response. */
export interface HeaderSource {
  readonly clusterId: bigint;
  readonly memberId: bigint;
  /** The current raft term. */
  term(): number;
  /** The current revision. */
  revision(): number;
}

/** @param revision default, and for 0: the current one */
export function header(source: HeaderSource, revision = 0): rpc.ResponseHeader {
  return {
    clusterId: source.clusterId,
    memberId: source.memberId,
    revision: revision === 0 ? source.revision() : revision,
    raftTerm: source.term(),
  };
}

/** The header of responses without a revision, for the cluster API. */
export function clusterHeader(source: HeaderSource): rpc.ResponseHeader {
  return { clusterId: source.clusterId, memberId: source.memberId, revision: 0, raftTerm: source.term() };
}

/** Encodes the header as the first field of a response, with its constant parts encoded once. */
export class HeaderField {
  readonly #source: HeaderSource;
  /** Cluster and member. */
  readonly #identity: Uint8Array;
  #latest: Uint8Array = EMPTY;
  #revision = -1;
  #term = -1;

  constructor(source: HeaderSource) {
    this.#source = source;
    const { clusterId, memberId } = source;
    this.#identity = rpc.ResponseHeader.encode({ clusterId, memberId, revision: 0, raftTerm: 0 }).finish();
  }

  /** The revision for the header: the given one, or the current one by default and for 0. */
  shown(revision = 0): number {
    return revision === 0 ? this.#source.revision() : revision;
  }

  /** Length of {@link write} for this revision. Valid until the term changes. */
  byteLength(revision: number): number {
    return 2 + this.#identity.length + numberFieldBytes(revision) + numberFieldBytes(this.#source.term());
  }

  /** Writes tag, length and header. @returns their end */
  write(revision: number, into: Uint8Array, start: number): number {
    const term = this.#source.term();
    const identity = this.#identity;
    // The header has the same tag in all responses.
    into[start] = RangeResponseTag.header;
    into[start + 1] = identity.length + numberFieldBytes(revision) + numberFieldBytes(term);
    into.set(identity, start + 2);
    const at = putNumberField(into, start + 2 + identity.length, ResponseHeaderTag.revision, revision);
    return putNumberField(into, at, ResponseHeaderTag.raftTerm, term);
  }

  /** Returns tag, length and header as a shared, immutable array. */
  encode(revision?: number): Uint8Array {
    const shown = this.shown(revision);
    const term = this.#source.term();
    if (shown !== this.#revision || term !== this.#term) {
      // Exact size: a view of a larger buffer would cost more than the encoding.
      this.#latest = new Uint8Array(this.byteLength(shown));
      this.write(shown, this.#latest, 0);
      this.#revision = shown;
      this.#term = term;
    }
    return this.#latest;
  }
}
