import type { RpcError } from '@kontiki/daemon/grpc';
import type { Clock, Logger } from '@kontiki/std';
import { costOfLease } from '../../apply/quota.js';
import type { Parts } from '../../member-parts.js';
import type { Holding } from '../../memory/holdings.js';
import { measuredRoomBytes } from '../../memory/policy.js';
import { estimatedBytes, THRESHOLDS } from '../../memory/states.js';
import { tooManyHoldings } from '../errors.js';
import { holdsTooMuch, type Resource, type Supply } from './heavy-users.js';
import type { QuotaTable } from './quota-table.js';

const WARNING_INTERVAL_MS = 60_000;
/** The end of a lease adds a record to the database before any space is freed. */
const REVOCATION_BYTES = 24;

const HELD_BYTES: Readonly<Record<Resource, (holding: Holding) => number>> = {
  memory: ({ memoryBytes }) => memoryBytes,
  database: ({ leases }) => leases * costOfLease(),
};

type Member = Parts<'holdings' | 'auth' | 'leases' | 'memory' | 'quota' | 'database'>;

interface UserGateOptions {
  readonly table: QuotaTable;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Refuses the new leases and watches of heavy users. It acts only while there are quotas and authentication. */
export class UserGate {
  readonly #holdings: Member['holdings'];
  readonly #options: UserGateOptions;
  readonly #memory: Supply | undefined;
  readonly #database: Supply | undefined;
  readonly #warnedMs = new WeakMap<Holding, number>();

  constructor({ holdings, auth, leases, memory, quota, database }: Member, options: UserGateOptions) {
    this.#holdings = holdings;
    this.#options = options;
    if (memory !== undefined) {
      const supply = this.#supply('memory', memory.stored.budgetBytes, () => {
        const { stored } = memory;
        const estimated = THRESHOLDS.full * stored.budgetBytes - estimatedBytes(stored) - holdings.localBytes;
        return Math.min(estimated, measuredRoomBytes(stored, memory.poll()));
      });
      this.#memory = { ...supply, spareBytes: () => memory.poll().spareBytes };
    }
    const { limitBytes } = quota;
    if (limitBytes !== undefined) {
      const roomBytes = (): number => limitBytes - database.sizeBytes() - leases.size * REVOCATION_BYTES;
      this.#database = this.#supply('database', limitBytes, roomBytes);
    }
    let followsLeases = false;
    const update = (): void => {
      holdings.isEnabled = auth.enabled && options.table.accounts.length > 0;
      if (!holdings.isEnabled || followsLeases) return;
      followsLeases = true;
      leases.onRemoved((id) => holdings.removeLease(id));
    };
    // The table has subscribed earlier, so it is up to date by then.
    auth.onChange(update);
    update();
  }

  leaseRefusal(user: string | undefined): RpcError | undefined {
    return this.#refusal(user, this.#database) ?? this.#refusal(user, this.#memory);
  }

  watchRefusal(user: string | undefined): RpcError | undefined {
    return this.#refusal(user, this.#memory);
  }

  #refusal(user: string | undefined, supply: Supply | undefined): RpcError | undefined {
    if (!this.#holdings.isEnabled || user === undefined || supply === undefined) return undefined;
    const holding = this.#holdings.of(user);
    if (holding === undefined || !holdsTooMuch(HELD_BYTES[supply.resource](holding), supply)) return undefined;
    const error = tooManyHoldings(holding, supply.resource);
    const { clock, logger } = this.#options;
    if (clock.monotonic() >= (this.#warnedMs.get(holding) ?? Number.NEGATIVE_INFINITY) + WARNING_INTERVAL_MS) {
      this.#warnedMs.set(holding, clock.monotonic());
      logger.warn('refused a lease or watch of a user who holds too many', { user, error: error.message });
    }
    return error;
  }

  #supply(resource: Resource, limitBytes: number, roomBytes: () => number): Supply {
    const heaviestBytes = (): number => {
      let most = 0;
      for (const holding of this.#holdings.all()) most = Math.max(most, HELD_BYTES[resource](holding));
      return most;
    };
    return { resource, limitBytes, roomBytes, heaviestBytes };
  }
}
