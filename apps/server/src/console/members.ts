import { hexId, type Member } from '@kontiki/cluster';
import { type HttpHandler, onlyGet } from '@kontiki/daemon/http';
import type { Clock } from '@kontiki/std';
import type { MemberStatus } from '../peers/status.js';
import { jsonResponse } from './response.js';

export interface ConsoleMembersPorts {
  readonly memberId: bigint;
  readonly clock: Pick<Clock, 'monotonic'>;
  /** All members, this one included. */
  members(): readonly Pick<Member, 'id' | 'name' | 'isLearner' | 'peerUrls'>[];
  isConnected(id: bigint): boolean;
  /** The active ones. One of the whole cluster has the id 0. */
  alarms(): readonly { readonly memberId: bigint; readonly name: string }[];
  /** The status of this member. */
  status(): MemberStatus;
  /** The status of another one. Must settle; rejects if it does not respond. */
  statusOf(peerUrls: readonly string[]): Promise<MemberStatus>;
}

/** A member as this one sees it. What is `undefined` is not known. */
interface ConsoleMember extends Omit<MemberStatus, 'lags' | 'version'>, Pick<Member, 'name' | 'isLearner'> {
  readonly isConnected: boolean;
  readonly version?: string;
  /** Committed entries that it lacks. */
  readonly lag?: number;
  /** Those that it has raised. Those of the whole cluster, or of a former member, are with this member. */
  readonly alarms?: readonly string[];
}

/** Responses are shared for so long: a client cannot make this member send more requests to the others. */
const MAX_AGE_MS = 1000;

/**
 * `/console/members.json`: the state of all members by their hexadecimal id, whichever of them the client asks. It needs no
 * login, as there is none without a quorum.
 */
export function consoleMembersHandler(ports: ConsoleMembersPorts): HttpHandler {
  let latest: { readonly atMs: number; readonly members: Promise<string> } | undefined;
  return onlyGet(async () => {
    const now = ports.clock.monotonic();
    if (latest === undefined || now - latest.atMs >= MAX_AGE_MS)
      latest = { atMs: now, members: readMembers(ports).then((members) => JSON.stringify(members)) };
    return jsonResponse(200, await latest.members);
  });
}

async function readMembers(ports: ConsoleMembersPorts): Promise<Readonly<Record<string, ConsoleMember>>> {
  const alarms = ports.alarms();
  const ids = new Set(ports.members().map(({ id }) => id));
  const read = await Promise.all(
    ports.members().map(async ({ id, name, isLearner, peerUrls }) => {
      const isThis = id === ports.memberId;
      const isConnected = isThis || ports.isConnected(id);
      const status = isThis
        ? ports.status()
        : isConnected
          ? await ports.statusOf(peerUrls).catch(() => undefined)
          : undefined;
      const own = alarms
        .filter(({ memberId }) => (ids.has(memberId) ? memberId === id : isThis))
        .map((each) => each.name);
      return { id: hexId(id), name, isLearner, isConnected, status, ...(own.length > 0 && { alarms: own }) };
    }),
  );
  // Only one of them leads, except for a moment after an election.
  const lags: MemberStatus['lags'] = Object.assign({}, ...read.map(({ status }) => status?.lags));
  return Object.fromEntries(
    read.map(({ id, status, ...member }): [string, ConsoleMember] => {
      const { lags: _, ...known } = status ?? { lags: {} };
      const lag = lags[id];
      return [id, { ...member, ...known, ...(lag !== undefined && { lag }) }];
    }),
  );
}
