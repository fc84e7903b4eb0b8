import { hexId, KONTIKI_VERSION } from '@kontiki/cluster';
import { type HttpHandler, onlyGet } from '@kontiki/daemon/http';
import type { Lifetime } from '@kontiki/daemon/tls';
import type { Parts } from '../member-parts.js';
import { type Candidacy, parseCandidacy } from '../membership/candidacy.js';

/** What only the member itself can tell about its state. */
export interface MemberStatus {
  /** `0.1.0`; for a member of etcd `etcd 3.6.1`. */
  readonly version: string;
  /** The size of the database; `undefined` for a member of etcd. */
  readonly sizeBytes?: number;
  readonly usedBytes?: number;
  /** How many committed entries each member lacks, by its hexadecimal id. Only the leader knows them: empty on others. */
  readonly lags: Readonly<Record<string, number>>;
  /** The kinds of its own trouble; absent if it has none. */
  readonly trouble?: readonly string[];
  /** Present while it waits for space, which the trouble `low_space` alone does not tell. */
  readonly isDiskFull?: true;
  /** The certificate or CA that ends first; absent without TLS. */
  readonly expiry?: Expiry;
  /** Absent if it would be empty. */
  readonly candidacy?: Candidacy;
  /** Absent for etcd, and for releases without prefix quotas. */
  readonly enforcesQuotas?: true;
  /** Absent for etcd, and for releases that ignore the limit in an entry that adds a learner. */
  readonly maxLearners?: number;
}

type Expiry = Omit<Lifetime, 'key'>;

/** The path is not one of etcd, whose members respond with 404. */
export const STATUS_PATH = '/members/status';

export function memberStatusOf(
  member: Parts<'consensus' | 'database' | 'trouble' | 'quota' | 'candidacies' | 'membership'>,
  lifetimes: readonly Lifetime[] = [],
): MemberStatus {
  // If a certificate ends with its CA, the CA is reported, because its warning begins earlier.
  const [first] = lifetimes.toSorted(
    (a, b) => a.untilMs - b.untilMs || Number(b.kind !== 'certificate') - Number(a.kind !== 'certificate'),
  );
  const { commit, followers } = member.consensus.raft();
  const candidacy = member.candidacies.own;
  return {
    version: KONTIKI_VERSION,
    enforcesQuotas: true,
    maxLearners: member.membership.maxLearners,
    sizeBytes: member.database.sizeBytes(),
    usedBytes: member.database.sizeInUseBytes(),
    lags: Object.fromEntries(followers.map(({ id, match }) => [hexId(id), Math.max(0, commit - match)])),
    ...(member.trouble.any && { trouble: member.trouble.kinds }),
    ...(member.quota.isDiskFull() && { isDiskFull: true }),
    ...(first && { expiry: expiryOf(first) }),
    ...(Object.keys(candidacy).length > 0 && { candidacy }),
  };
}

/** Handles `/members/status`, with which each member can show the state of all. */
export function statusHandler(clusterId: bigint, status: () => MemberStatus): HttpHandler {
  return onlyGet(() => ({
    status: 200,
    headers: { 'Content-Type': 'application/json', 'X-Etcd-Cluster-ID': hexId(clusterId) },
    body: JSON.stringify(status()),
  }));
}

/** @returns `undefined` if it is not the response of {@link statusHandler} */
export function parseStatus({
  version,
  sizeBytes,
  usedBytes,
  lags,
  trouble,
  isDiskFull,
  expiry,
  candidacy,
  enforcesQuotas,
  maxLearners,
}: Readonly<Record<string, unknown>>): MemberStatus | undefined {
  if (typeof version !== 'string' || !isCount(sizeBytes) || !isCount(usedBytes)) return undefined;
  if (typeof lags !== 'object' || lags === null || !Object.values(lags).every(isCount)) return undefined;
  const status = {
    version,
    sizeBytes,
    usedBytes,
    lags: lags as Readonly<Record<string, number>>,
    ...(enforcesQuotas === true && { enforcesQuotas: true as const }),
    ...(isCount(maxLearners) && { maxLearners }),
    ...(isDiskFull === true && { isDiskFull: true as const }),
    ...(isExpiry(expiry) && { expiry: expiryOf(expiry) }),
    ...(candidacy !== undefined && { candidacy: parseCandidacy(candidacy) }),
  };
  if (trouble === undefined) return status;
  return Array.isArray(trouble) && trouble.every((kind) => typeof kind === 'string')
    ? { ...status, trouble }
    : undefined;
}

function expiryOf({ kind, name, fromMs, untilMs }: Expiry): Expiry {
  return { kind, name, fromMs, untilMs };
}

function isExpiry(value: unknown): value is Expiry {
  const { kind, name, fromMs, untilMs } = (value ?? {}) as Readonly<Record<string, unknown>>;
  return typeof kind === 'string' && typeof name === 'string' && [fromMs, untilMs].every(Number.isSafeInteger);
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
