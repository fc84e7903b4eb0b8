import type { HttpRequest } from '@kontiki/daemon/http';
import type { Status } from '@kontiki/grpc';
import { election, errors, lock, rpc } from '@kontiki/proto';
import type { ClientGate } from '../membership/client-gate.js';

/** The services of applications. Operators need the others to inspect and repair a member. */
const DATA_METHODS: ReadonlySet<string> = new Set(
  [
    rpc.KVDefinition,
    rpc.WatchDefinition,
    rpc.LeaseDefinition,
    lock.LockDefinition,
    election.ElectionDefinition,
  ].flatMap(({ methods }) => Object.values(methods).map(({ path }) => path)),
);

/** The console marks its calls with this header. A browser's WebSocket has no headers, so there it is a query parameter. */
const CONSOLE_MARK = 'kontiki-console';

/** Sends the gateway's clients to other members while those serve in this member's place. */
export class TurnedAwayCalls {
  readonly #gate: Pick<ClientGate, 'state' | 'refusal' | 'onChange'>;
  readonly #troubleOf: () => Error | undefined;
  readonly #open = new Set<(status: Status) => void>();

  /** @param troubleOf  the error of a member that is out of service, which names the cause more exactly than the gate */
  constructor(gate: Pick<ClientGate, 'state' | 'refusal' | 'onChange'>, troubleOf: () => Error | undefined) {
    this.#gate = gate;
    this.#troubleOf = troubleOf;
    gate.onChange(() => {
      const { status } = this;
      if (status !== undefined) for (const end of [...this.#open]) end(status);
    });
  }

  /** What such calls get now; `undefined` if they are served. */
  get status(): Status | undefined {
    const { state, refusal } = this.#gate;
    if (state !== 'others_serve') return undefined;
    const details = this.#troubleOf()?.message ?? `etcdserver: ${refusal}; use another member`;
    return { code: errors.GrpcCode.Unavailable, details };
  }

  /** @param method  the gRPC path */
  includes(method: string, { headers, query }: Pick<HttpRequest, 'headers' | 'query'>): boolean {
    return DATA_METHODS.has(method) && headers[CONSOLE_MARK] === undefined && !query.has(CONSOLE_MARK);
  }

  /** Calls `end` if the member begins to turn calls away. @returns must be called when the call has ended */
  track(end: (status: Status) => void): () => void {
    this.#open.add(end);
    return () => void this.#open.delete(end);
  }
}
