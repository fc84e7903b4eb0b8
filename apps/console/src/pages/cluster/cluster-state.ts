import { type Alarm, assessHealth, type Expiry, parseAlarm } from '@kontiki/diagnosis';
import type { Gateway } from '../../api/gateway.js';

const TROUBLE_KINDS = ['low_space', 'corruption', 'disk_stall', 'low_memory', 'files_lost'] as const;
export type TroubleKind = (typeof TROUBLE_KINDS)[number];

export interface MemberState {
  /** Hexadecimal, as etcdctl shows it. */
  readonly id: string;
  /** Empty until it has started once. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
  readonly isStarted: boolean;
  readonly isLeader: boolean;
  /** The member that serves the page. */
  readonly isThis: boolean;
  /** Whether the member that serves the page is connected to it. */
  readonly isConnected: boolean;
  /** Entries that it lacks; `undefined` if the leader does not respond. */
  readonly lag: number | undefined;
  /** Of its program; `undefined` if it does not respond, as all that follows. */
  readonly version: string | undefined;
  /** Of its database. */
  readonly sizeBytes: number | undefined;
  readonly usedBytes: number | undefined;
  /** What it reports to be wrong with itself. */
  readonly trouble: readonly TroubleKind[];
  /** Those that it has raised, such as `NOSPACE`. */
  readonly alarms: readonly string[];
  /** Its certificate or CA that ends first; absent without TLS. */
  readonly expiry?: Expiry | undefined;
}

export interface ClusterState {
  readonly members: readonly MemberState[];
  readonly alarms: readonly Alarm[];
  readonly term: number;
  readonly revision: number;
  /** The version of etcd that this member is compatible with. */
  readonly version: string;
  readonly sizeBytes: number;
  readonly usedBytes: number;
  /** 0: none. */
  readonly quotaBytes: number;
}

/** Reads the state of the cluster as the member sees it. @throws GatewayError */
export async function readCluster(gateway: Gateway, signal: AbortSignal): Promise<ClusterState> {
  const [list, status, states] = await Promise.all([
    gateway.call<MemberListBody>('cluster/member/list', { linearizable: false }, signal),
    gateway.call<StatusBody>('maintenance/status', {}, signal),
    gateway.file<Readonly<Record<string, StateBody>>>('members.json', signal),
  ]);
  const members = (list.members ?? []).map((member): MemberState => {
    const id = hexOf(member.ID);
    return {
      ...memberOf(id, states[id] ?? {}),
      name: member.name ?? '',
      peerUrls: member.peerURLs ?? [],
      clientUrls: member.clientURLs ?? [],
      isLearner: member.isLearner ?? false,
      isLeader: member.ID === status.leader,
      isThis: member.ID === status.header.member_id,
    };
  });
  // After the loss of its quorum, a member names the last leader until its election timeout.
  const { isQuorumLost } = assessHealth(members);
  return {
    members: members.map((member) => ({ ...member, isLeader: member.isLeader && !isQuorumLost })).sort(byName),
    alarms: (status.errors ?? []).flatMap(parseAlarm),
    term: Number(status.raftTerm ?? 0),
    revision: Number(status.header.revision ?? 0),
    version: status.version ?? '',
    sizeBytes: Number(status.dbSize ?? 0),
    usedBytes: Number(status.dbSizeInUse ?? 0),
    quotaBytes: Number(status.dbSizeQuota ?? 0),
  };
}

/** What the member tells without a login: no addresses, and not who leads. @throws GatewayError */
export async function readConnections(gateway: Gateway, signal: AbortSignal): Promise<readonly MemberState[]> {
  const states = await gateway.file<Readonly<Record<string, StateBody>>>('members.json', signal);
  return Object.entries(states)
    .map(([id, state]) => memberOf(id, state))
    .sort(byName);
}

/**
 * The connected voters that do not respond, if the others are no majority without them. The connection to a machine that
 * has failed stays open for some seconds, so only responses show that the cluster works.
 */
export function unconfirmedOf(members: readonly MemberState[]): readonly MemberState[] {
  const { connected, needed, isQuorumLost } = assessHealth(members);
  const mute = members.filter(
    ({ isLearner, isConnected, version }) => !isLearner && isConnected && version === undefined,
  );
  return !isQuorumLost && connected - mute.length < needed ? mute : [];
}

function memberOf(id: string, state: StateBody): MemberState {
  const { name = '', isLearner = false, isConnected = false, version, sizeBytes, usedBytes, lag, trouble = [] } = state;
  const unknown = { peerUrls: [], clientUrls: [], isLeader: false, isThis: false };
  const kinds = TROUBLE_KINDS.filter((kind) => trouble.includes(kind));
  return {
    ...unknown,
    id,
    name,
    isLearner,
    isStarted: name !== '',
    isConnected,
    lag,
    version,
    sizeBytes,
    usedBytes,
    trouble: kinds,
    alarms: state.alarms ?? [],
    expiry: state.expiry,
  };
}

/** Members without a name, which have never started, are the last ones. */
function byName(a: MemberState, b: MemberState): number {
  if (a.name === '' || b.name === '') return Number(a.name === '') - Number(b.name === '');
  return a.name.localeCompare(b.name, 'en', { numeric: true });
}

/** The id for requests of an id as it is shown. */
export function idOf(hex: string): string {
  return BigInt(`0x${hex}`).toString();
}

export function hexOf(id: string): string {
  return BigInt(id).toString(16);
}

interface MemberListBody {
  readonly members?: readonly {
    readonly ID: string;
    readonly name?: string;
    readonly peerURLs?: readonly string[];
    readonly clientURLs?: readonly string[];
    readonly isLearner?: boolean;
  }[];
}

interface StatusBody {
  readonly header: { readonly member_id: string; readonly revision?: string };
  readonly version?: string;
  readonly leader?: string;
  readonly raftTerm?: string;
  readonly dbSize?: string;
  readonly dbSizeInUse?: string;
  readonly dbSizeQuota?: string;
  readonly errors?: readonly string[];
}

/** Of a member in `members.json`. */
type StateBody = Partial<
  Pick<
    MemberState,
    | 'name'
    | 'isLearner'
    | 'isConnected'
    | 'version'
    | 'sizeBytes'
    | 'usedBytes'
    | 'lag'
    | 'trouble'
    | 'expiry'
    | 'alarms'
  >
>;
