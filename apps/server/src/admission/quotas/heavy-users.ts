/* The rule that decides whose leases and watches a member refuses. docs/reference/quotas.md describes it. */

export type Resource = 'memory' | 'database';

/** A member is close to running out when this share of the limit is left. That is before an emergency compaction. */
const LOW_ROOM_SHARE: Readonly<Record<Resource, number>> = { memory: 0.15, database: 0.25 };
/** A user with a smaller share of the limit is not the cause of a shortage. */
const LIGHT_SHARE = 0.01;
/** A user with this share of the limit is refused even before the member slows down. */
const LARGE_SHARE = 0.05;
/** The heaviest user may hold this share of the room that is left. */
const HEAVIEST_ROOM_SHARE = 1 / 4;

/** The functions are called only for users who are not light. */
export interface Supply {
  readonly resource: Resource;
  readonly limitBytes: number;
  /** What is left until the member refuses writes. */
  roomBytes(): number;
  /** What is left until the member slows down for all clients, if it does so before it refuses writes. */
  spareBytes?(): number;
  /** The most that any user holds. */
  heaviestBytes(): number;
}

export function holdsTooMuch(heldBytes: number, supply: Supply): boolean {
  if (heldBytes < LIGHT_SHARE * supply.limitBytes) return false;
  const lowBytes = LOW_ROOM_SHARE[supply.resource] * supply.limitBytes;
  // A leak stays, so the member would collect garbage continually from then on.
  const isLarge = heldBytes >= LARGE_SHARE * supply.limitBytes;
  if (isLarge && supply.spareBytes !== undefined && supply.spareBytes() <= Math.min(heldBytes, lowBytes)) return true;
  const roomBytes = supply.roomBytes();
  if (roomBytes > lowBytes) return false;
  // A second leak would use up the room before it overtakes the first.
  if (heldBytes >= roomBytes) return true;
  return heldBytes >= HEAVIEST_ROOM_SHARE * roomBytes && heldBytes >= supply.heaviestBytes();
}
