import { hexId, type Member } from '@kontiki/cluster';
import { addressOf } from '@kontiki/daemon/address';
import { type HttpHandler, onlyGet } from '@kontiki/daemon/http';
import type { TlsHandshaker } from '@kontiki/daemon/tls';
import { rpc } from '@kontiki/proto';
import { systemClock } from '@kontiki/std/node';
import { comparableSettingsOf } from '../config/comparable-settings.js';
import { reportedSettingsOf } from '../config/reported-settings.js';
import { selfReportHandler } from '../http/self-report.js';
import type { RecentWarnings } from '../observability/recent-warnings.js';
import { withStates } from '../observability/warning-states.js';
import { PeerCheck, SIMPLE_TOKENS, TOKEN_KEY_PATH } from '../peers/peer-check.js';
import { logFailedLogin } from '../rpc/diagnostics/auth-log.js';
import type { Network, PeerSide } from './open-network.js';
import type { ServingMember } from './serving-member.js';
import type { StartContext } from './start-context.js';

const MAX_AUTHORITIES = 8;

interface Sources {
  readonly warnings: RecentWarnings;
  readonly tokenKeyId: string | undefined;
}

/** Starts the check of the peers. @returns the handler of `/self-report` */
export function openSelfReport(
  { options, logger, onStop }: StartContext,
  { tls }: Network,
  { peerNetwork, routes }: PeerSide,
  { member, gate, rpc: { scheduler, logs, auditLog } }: ServingMember,
  { warnings, tokenKeyId = SIMPLE_TOKENS }: Sources,
): HttpHandler {
  const { consensus, membership, alarms } = member;
  const peers = (): readonly Member[] => membership.list().filter(({ id }) => id !== consensus.memberId);
  const headers = { 'Content-Type': 'text/plain', 'X-Etcd-Cluster-ID': hexId(consensus.clusterId) };
  routes.set(
    TOKEN_KEY_PATH,
    onlyGet(() => ({ status: 200, headers, body: tokenKeyId })),
  );
  const check = new PeerCheck({
    connectedPeers: () => peers().filter(({ id }) => peerNetwork.connectedMs(id) !== undefined),
    isAuthEnabled: () => member.auth.enabled,
    tokenKeyId,
    remote: peerNetwork.remote,
    clock: systemClock,
    logger: logger.named('peers'),
  });
  onStop(async () => check.stop());
  return selfReportHandler({
    member,
    gate,
    scheduler,
    auditLog,
    authorizer: logs.authorizer,
    clock: systemClock,
    refusedPeers: peerNetwork.refusedPeers,
    settings: reportedSettingsOf(options),
    configFile: options.configFile,
    checkPeers: () => check.start(),
    comparableSettings: () => ({
      ...comparableSettingsOf(options),
      'trusted-ca-file': authoritiesOf(tls.client),
      'peer-trusted-ca-file': authoritiesOf(tls.peer),
    }),
    warnings: () =>
      withStates(warnings.list(), {
        isServing: gate.state === 'serving' && consensus.hasLeader,
        hasAlarm: [rpc.AlarmType.NOSPACE, rpc.AlarmType.CORRUPT].some((type) => alarms.list(type).length > 0),
        hasInvalidCertificateFiles: [tls.client, tls.peer].some((side) => side?.hasInvalidFiles),
        trouble: member.trouble.kinds,
        connectedMs: new Map(peers().map(({ id }) => [hexId(id), peerNetwork.connectedMs(id)])),
        peerHasProblem: (id, reason) => check.hasProblem(id, reason),
      }),
    isRootPassword: (name, password, { peer, signal }) =>
      member.users
        .isRootPassword(name, password, addressOf(peer), () => signal.aborted)
        .catch((error: unknown) => {
          logFailedLogin({ name }, peer, error, logger.named('auth'), member.users.exists(name));
          return false;
        }),
  });
}

/** Describes a CA file by its content, which members share even if their paths differ. */
function authoritiesOf(side: TlsHandshaker | undefined): string {
  const all = (side?.lifetimes() ?? []).flatMap(({ kind, name, key }) => (kind === 'ca' ? `${name} (${key})` : []));
  const shown = [...new Set(all)].sort();
  const more = shown.splice(MAX_AUTHORITIES).length;
  return [...shown, ...(more > 0 ? [`${more} more`] : [])].join(', ') || 'not set';
}
