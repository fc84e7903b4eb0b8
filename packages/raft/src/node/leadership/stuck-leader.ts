import { quorum } from '../../membership/guards.js';
import type { RaftStatus } from '../../status.js';
import type { NodeId } from '../../types.js';

/** Checks in one election timeout. */
export const CHECKS_PER_ELECTION = 4;

/**
 * Notices a leader whose own disk keeps the cluster from committing, for example because a follower needs a snapshot that the
 * leader cannot write. Its heartbeats would keep it in office.
 */
export class StuckLeader {
  #position = '';
  #checks = 0;
  /** The other voters that have replied since the last progress. */
  readonly #active = new Set<NodeId>();

  /**
   * @returns true if nothing has moved for two election timeouts, and the other voters can do without this one. Voters that do not reply count
   *   after five: they may be well and cut off from this one only
   */
  check({ id, commit, durable, last, followers, confState }: RaftStatus): boolean {
    const position = `${commit} ${durable}`;
    if (position !== this.#position || durable === last) {
      [this.#position, this.#checks] = [position, 0];
      this.#active.clear();
      return false;
    }
    const others = followers.filter((each) => each.id !== id && !each.learner);
    for (const each of others) if (each.active) this.#active.add(each.id);
    const timeouts = ++this.#checks / CHECKS_PER_ELECTION;
    const able = timeouts >= 5 ? others.length : this.#active.size;
    return timeouts >= 2 && able >= quorum(confState.voters.length) && others.some(({ match }) => match > commit);
  }
}
