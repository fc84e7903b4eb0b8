import { type EndpointUrl, isSecure } from '@kontiki/daemon/flags';
import type { ServerOptions } from './options.js';

const LOOPBACK = /^(?:localhost|127\.[\d.]+|::1)$/;

/** The weakest protection among the addresses that other machines can reach; `local` if there is no such address. */
type Exposure = 'local' | 'plaintext' | 'tls' | 'mutual-tls';

/** The effective settings that the production checklist covers. They contain no secrets and no file names. */
export interface ReportedSettings {
  readonly unsafeNoFsync: boolean;
  readonly forceNewCluster: boolean;
  readonly clientExposure: Exposure;
  readonly peerExposure: Exposure;
  readonly autoCompaction: boolean;
  readonly emergencyCompaction: boolean;
  readonly heartbeatMs: number;
  readonly electionMs: number;
  readonly advertisedPeerUrls: readonly string[];
}

export function reportedSettingsOf(options: ServerOptions): ReportedSettings {
  const { member, clustering, listening, tls, compaction, advertise } = options;
  return {
    unsafeNoFsync: !member.sync,
    forceNewCluster: clustering.forceNewCluster,
    clientExposure: exposureOf([...listening.clientUrls, ...listening.clientHttpUrls], tls.client.trustedCaFile),
    peerExposure: exposureOf(listening.peerUrls, tls.peer.trustedCaFile),
    autoCompaction: compaction.policy.mode !== 'off',
    emergencyCompaction: compaction.emergencyRetention !== undefined,
    heartbeatMs: member.heartbeatMs,
    electionMs: member.electionMs,
    advertisedPeerUrls: advertise.peerUrls,
  };
}

function exposureOf(urls: readonly EndpointUrl[], trustedCaFile: string | undefined): Exposure {
  const exposed = urls.filter((url) => url.kind === 'tcp' && !LOOPBACK.test(url.host));
  if (exposed.length === 0) return 'local';
  if (!exposed.every(isSecure)) return 'plaintext';
  return trustedCaFile === undefined ? 'tls' : 'mutual-tls';
}
