const EXPIRY_WARNING_MS = 30 * 86_400_000;
/** Every client needs the renewed CA, which takes planning. */
const CA_EXPIRY_WARNING_MS = 180 * 86_400_000;

export interface Alarm {
  /** `0` if it concerns the whole cluster. */
  readonly memberId: string;
  readonly name: string;
}

export interface Expiry {
  /** `certificate`, `intermediate`, `ca`, or `client` for the certificate of a connected client. */
  readonly kind: string;
  readonly name: string;
  readonly fromMs: number;
  readonly untilMs: number;
}

interface MemberHealth {
  readonly isLearner: boolean;
  readonly isStarted: boolean;
  readonly isConnected: boolean;
  readonly trouble: readonly string[];
}

export interface Health<Member extends MemberHealth> {
  readonly level: 'good' | 'warning' | 'bad';
  readonly voters: number;
  /** Voters that are connected, and how many of them are a majority. */
  readonly connected: number;
  readonly needed: number;
  /** How many more voters can fail. */
  readonly spare: number;
  readonly isQuorumLost: boolean;
  readonly disconnected: readonly Member[];
  readonly unstarted: readonly Member[];
  readonly troubles: readonly { readonly member: Member; readonly kind: Member['trouble'][number] }[];
}

/** Decides whether a cluster works, and which members need attention. */
export function assessHealth<Member extends MemberHealth>(
  members: readonly Member[],
  { hasLeader = true, hasAlarm = false }: { readonly hasLeader?: boolean; readonly hasAlarm?: boolean } = {},
): Health<Member> {
  const voters = members.filter(({ isLearner }) => !isLearner);
  const connected = voters.filter(({ isConnected }) => isConnected).length;
  const needed = Math.floor(voters.length / 2) + 1;
  const isQuorumLost = voters.length > 0 && connected < needed;
  const missing = members.filter(({ isConnected }) => !isConnected);
  const troubles = members.flatMap((member) => member.trouble.map((kind) => ({ member, kind })));
  return {
    level: isQuorumLost || !hasLeader || hasAlarm ? 'bad' : missing.length + troubles.length > 0 ? 'warning' : 'good',
    voters: voters.length,
    connected,
    needed,
    spare: Math.max(0, connected - needed),
    isQuorumLost,
    disconnected: missing.filter(({ isStarted }) => isStarted),
    unstarted: missing.filter(({ isStarted }) => !isStarted),
    troubles,
  };
}

/**
 * A certificate is `due` in its last 30 days, and a CA in its last 180, but neither before the last quarter of its
 * lifetime. Until then, one with less than 30 days left is `short-lived`.
 */
export function expiryStateOf(
  { kind, fromMs, untilMs }: Expiry,
  nowMs: number,
): 'valid' | 'short-lived' | 'due' | 'expired' {
  const leftMs = untilMs - nowMs;
  if (leftMs < 0) return 'expired';
  const warningMs = kind === 'ca' || kind === 'intermediate' ? CA_EXPIRY_WARNING_MS : EXPIRY_WARNING_MS;
  if (leftMs < Math.min(warningMs, (untilMs - fromMs) / 4)) return 'due';
  return leftMs < EXPIRY_WARNING_MS ? 'short-lived' : 'valid';
}

/**
 * Reads an alarm from the errors of a status. Unlike a call for the alarms, that needs no quorum and is not audited.
 * @param error  `memberID:77 alarm:NOSPACE`; without the id if it concerns the whole cluster
 */
export function parseAlarm(error: string): readonly Alarm[] {
  const [, id = '0', name] = /^(?:memberID:(\d+) +)?alarm:(\w+)/.exec(error) ?? [];
  return name === undefined ? [] : [{ memberId: BigInt(id).toString(16), name }];
}
