import { errors } from '@kontiki/proto';
import type { ServerOptions } from './options.js';

/** Unary calls of all connections that wait for their response, and proposals that wait to be applied. */
export const MAX_OPEN_CALLS = 65_536;
/** Committed entries that may wait to be applied before new requests are rejected, as in etcd. */
export const MAX_UNAPPLIED_ENTRIES = 5000;

/** A limit that clients can reach, or of which they know by this that there is none. */
export interface ClientLimit {
  /** The flag that raises it, without dashes; a name if no flag does. */
  readonly name: string;
  readonly isFlag: boolean;
  /** `undefined`: there is no limit. */
  readonly value: number | undefined;
  /**
   * What clients get above it. The text does not contain the value, because client libraries compare it. `undefined` if
   * there is no error: client libraries wait until they may open another call.
   */
  readonly error: string | undefined;
}

export function clientLimitsOf({ limits, clustering }: Pick<ServerOptions, 'limits' | 'clustering'>): ClientLimit[] {
  const limit = (name: string, value: number | undefined, error?: errors.ErrorName, isFlag = true): ClientLimit => ({
    name,
    isFlag,
    value,
    error: error && errors.rpcError(error).message,
  });
  return [
    limit('max-request-bytes', limits.maxRequestBytes, 'RequestTooLarge'),
    limit('max-txn-ops', limits.maxTxnOps, 'TooManyOps'),
    limit('quota-backend-bytes', limits.quotaBackendBytes, 'NoSpace'),
    limit('max-learners', clustering.maxLearners, 'TooManyLearners'),
    limit('max-concurrent-streams', limits.maxConcurrentStreams),
    limit('open-calls', MAX_OPEN_CALLS, 'RequestTooManyRequests', false),
    limit('unapplied-entries', MAX_UNAPPLIED_ENTRIES, 'RequestTooManyRequests', false),
    limit('leases', undefined, undefined, false),
    limit('watchers', undefined, undefined, false),
  ];
}

/** The trailer of each error that a limit causes, by the text of the error: `--max-txn-ops=128`. */
export function limitTrailersOf(
  limits: readonly ClientLimit[],
): ReadonlyMap<string, Readonly<Record<'kontiki-limit', string>>> {
  const texts = new Map<string, string[]>();
  for (const { name, isFlag, value, error } of limits) {
    if (error === undefined) continue;
    const shown = `${isFlag ? '--' : ''}${name}=${value}`;
    texts.getOrInsert(error, []).push(shown);
  }
  return new Map([...texts].map(([error, shown]) => [error, { 'kontiki-limit': shown.join(', ') }]));
}
