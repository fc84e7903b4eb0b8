import { hexId, KONTIKI_VERSION } from '@kontiki/cluster';
import { type HttpHandler, onlyGet } from '@kontiki/daemon/http';
import type { Parts } from '../member-parts.js';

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
}

/** The path is not one of etcd, whose members respond with 404. */
export const STATUS_PATH = '/members/status';

export function memberStatusOf(member: Parts<'consensus' | 'database' | 'trouble'>): MemberStatus {
  const { commit, followers } = member.consensus.raft();
  return {
    version: KONTIKI_VERSION,
    sizeBytes: member.database.sizeBytes(),
    usedBytes: member.database.sizeInUseBytes(),
    lags: Object.fromEntries(followers.map(({ id, match }) => [hexId(id), Math.max(0, commit - match)])),
    ...(member.trouble.any && { trouble: member.trouble.kinds }),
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
}: Readonly<Record<string, unknown>>): MemberStatus | undefined {
  if (typeof version !== 'string' || !isCount(sizeBytes) || !isCount(usedBytes)) return undefined;
  if (typeof lags !== 'object' || lags === null || !Object.values(lags).every(isCount)) return undefined;
  const status = { version, sizeBytes, usedBytes, lags: lags as Readonly<Record<string, number>> };
  if (trouble === undefined) return status;
  return Array.isArray(trouble) && trouble.every((kind) => typeof kind === 'string')
    ? { ...status, trouble }
    : undefined;
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
