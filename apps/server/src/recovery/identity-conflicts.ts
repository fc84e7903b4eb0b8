import { hexId, type PeerProfile } from '@kontiki/cluster';
import type { Clock, Logger } from '@kontiki/std';

/** A peer that is still running retries well within this time. */
export const MAX_AGE_MS = 5000;
const LOG_INTERVAL_MS = 60_000;
/** The sender of a request chooses its URL, so their number needs a limit. */
const MAX_PEERS = 32;

const MESSAGE =
  'rejected a peer that has another cluster identity: one side was created again or restored without the other. ' +
  'Either side may have the data that you need, so delete nothing. Run "kontikictl doctor" with the endpoints of both sides';

export interface IdentityConflict extends PeerProfile {
  readonly peerUrl: string;
}

interface Sighting {
  readonly conflict: IdentityConflict;
  readonly seenMs: number;
  readonly loggedMs: number;
}

/** The machines with another cluster identity that this member has been in contact with in the last seconds. */
export class IdentityConflicts {
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #logger: Logger;
  /** By peer URL, the oldest first. */
  readonly #sightings = new Map<string, Sighting>();

  constructor(clock: Pick<Clock, 'monotonic'>, logger: Logger) {
    this.#clock = clock;
    this.#logger = logger;
  }

  record(conflict: IdentityConflict, own: PeerProfile): void {
    const { peerUrl } = conflict;
    const seenMs = this.#clock.monotonic();
    const loggedMs = this.#sightings.get(peerUrl)?.loggedMs ?? Number.NEGATIVE_INFINITY;
    const isLogDue = seenMs - loggedMs >= LOG_INTERVAL_MS;
    this.#sightings.delete(peerUrl);
    this.#sightings.set(peerUrl, { conflict, seenMs, loggedMs: isLogDue ? seenMs : loggedMs });
    if (this.#sightings.size > MAX_PEERS) this.#sightings.delete(this.#sightings.keys().next().value!);
    if (!isLogDue) return;
    this.#logger.warn(MESSAGE, {
      'remote-peer-id': hexId(conflict.id),
      'remote-peer-url': peerUrl,
      'remote-identity': conflict.identity,
      'remote-revision': conflict.revision,
      'remote-keys': conflict.keys,
      'local-identity': own.identity,
      'local-revision': own.revision,
      'local-keys': own.keys,
    });
  }

  list(): readonly IdentityConflict[] {
    const sinceMs = this.#clock.monotonic() - MAX_AGE_MS;
    return [...this.#sightings.values()].flatMap(({ conflict, seenMs }) => (seenMs > sinceMs ? conflict : []));
  }
}
