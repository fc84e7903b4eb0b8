import { CALLBACK, check, checkOptions, type KindsOf, SIGNAL, TEXT } from '../../arguments.js';
import { canceled } from '../../async/cancellation.js';
import { LinkedAbortController } from '../../async/linked-abort-controller.js';
import { Outage } from '../../calls/outage.js';
import { type EtcdError, isEtcdError } from '../../errors.js';
import type { Namespace } from '../../kv/namespace.js';
import { type DurationWithUnit, TTL } from '../../values/duration.js';
import { checkNamed } from '../base/named.js';
import { retryUntilAnswered } from '../base/retry-until-answered.js';
import { election, type Leadership } from './election.js';

/** Options of {@link whileLeader}. */
export interface WhileLeaderOptions {
  /** The value that observers of the election receive. */
  readonly value?: string | undefined;
  /** Time until another process continues after a crash. Default 15 s. */
  readonly ttl?: DurationWithUnit | undefined;
  /** Ends the election with `CANCELED`, after the task has ended. */
  readonly signal?: AbortSignal | undefined;
}

const OPTIONS: KindsOf<WhileLeaderOptions> = { value: TEXT, ttl: TTL, signal: SIGNAL };

/**
 * Runs a task in one of many processes, the leader. If the leader loses its lease, the signal of the task aborts, and
 * the next process starts the task. The former leader becomes a candidate again. The task must end soon after its
 * signal aborts: until then, two processes may run it, so its writes should be conditional on the {@link Leadership}.
 *
 * @returns the result of the task, if it ends by itself; then the next process starts it
 * @throws the error of the task while it is the leader
 */
export async function whileLeader<T>(
  client: Namespace,
  name: string,
  task: (signal: AbortSignal, leadership: Leadership) => T | PromiseLike<T>,
  options: WhileLeaderOptions = {},
): Promise<T> {
  checkNamed(client, name);
  check('task', task, CALLBACK);
  checkOptions(options, OPTIONS);
  const { value = '', ttl, signal } = options;
  const candidates = election(client, name);
  const end = new LinkedAbortController(signal);
  const outage = new Outage(client.connection.calls, `finish the task of ${name} as its leader`);
  try {
    for (;;) {
      const leadership = await retryUntilAnswered(client.connection.calls, end.signal, () =>
        candidates.campaign(value, { ttl, signal }).catch((error: unknown) => {
          // Lost while waiting: queues again.
          if (!isEtcdError(error, 'LEASE_LOST', 'LEASE_NOT_FOUND')) throw error;
          client.connection.calls.retries.report(error);
          return undefined;
        }),
      );
      if (leadership === undefined) continue;
      const term = new LinkedAbortController(signal, leadership.signal);
      let unnoticedLoss: EtcdError | undefined;
      try {
        const result = await task(withPropertiesOf(leadership, term.signal), leadership);
        if (!term.signal.aborted) {
          unnoticedLoss = await leadership.queuedKey.verify();
          if (unnoticedLoss === undefined) return result;
        }
      } catch (error) {
        // Errors after the signal has aborted are expected.
        if (!term.signal.aborted) throw error;
      } finally {
        term.unlink();
        await leadership.resign();
      }
      if (signal?.aborted) throw canceled(signal);
      // The task itself may be the cause, and then loses every term.
      if (unnoticedLoss !== undefined) await outage.retryAfter(unnoticedLoss, end.signal);
    }
  } finally {
    end.unlink();
  }
}

/** A task that is written like the body of `withLock`, as `({ signal, guard }) => …`, gets what it names. */
function withPropertiesOf(leadership: Leadership, signal: AbortSignal): AbortSignal {
  return Object.defineProperties(signal, {
    signal: { value: signal },
    guard: { get: () => leadership.guard },
    fencingToken: { get: () => leadership.fencingToken },
    isHeld: { get: () => leadership.isHeld },
  });
}
