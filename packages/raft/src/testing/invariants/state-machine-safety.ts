import { assert } from '@kontiki/std';
import type { LogIndex } from '../../types.js';
import type { Invariant, MemberView } from './invariant.js';

/** Members that have applied up to the same index are in the same state (§5.4.3, figure 3). */
export class StateMachineSafety implements Invariant {
  readonly name = 'state machine safety';
  readonly #digests: Map<LogIndex, number> = new Map();

  check(members: readonly MemberView[]): void {
    for (const { id, applied, digest } of members) this.see(id, applied, digest);
  }

  /** Can be called after every single entry. */
  see(id: bigint, applied: LogIndex, digest: number): void {
    const other = this.#digests.getOrInsert(applied, digest);
    assert(other === digest, `the state of ${id} at index ${applied} differs from that of other members`);
  }
}
