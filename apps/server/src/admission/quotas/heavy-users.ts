/* The rule that decides whose leases and watches a member refuses. docs/reference/quotas.md describes it. */

export type Resource = 'memory' | 'database';

/** A member is close to running out when this share of the limit is left. That is before an emergency compaction. */
const LOW_ROOM_SHARE: Readonly<Record<Resource, number>> = { memory: 0.15, database: 0.25 };
/** A user with a smaller share of the limit is not the cause of a shortage. */
const LIGHT_SHARE = 0.01;
/** The heaviest user may hold this share of the room that is left. */
const HEAVIEST_ROOM_SHARE = 1 / 4;

/** The functions are called only for users who are not light. */
export interface Supply {
  readonly resource: Resource;
  readonly limitBytes: number;
  /** What is left until the member refuses writes. */
  roomBytes(): number;
  /** The most that any user holds. */
  heaviestBytes(): number;
}

export function holdsTooMuch(heldBytes: number, supply: Supply): boolean {
  if (heldBytes < LIGHT_SHARE * supply.limitBytes) return false;
  const roomBytes = supply.roomBytes();
  if (roomBytes > LOW_ROOM_SHARE[supply.resource] * supply.limitBytes) return false;
  // A second leak would use up the room before it overtakes the first.
  if (heldBytes >= roomBytes) return true;
  return heldBytes >= HEAVIEST_ROOM_SHARE * roomBytes && heldBytes >= supply.heaviestBytes();
}
