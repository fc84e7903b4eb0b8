import type { JSX } from 'preact';
import { t } from '../i18n/index.js';
import { useSession } from '../session/session.js';

const SHOWN_DIGITS = 8;

/** Enough of a cluster's id to tell it from others. */
export function shortId(clusterId: string): string {
  return clusterId.slice(0, SHOWN_DIGITS);
}

/** Says which cluster the page shows. Tunnels give all clusters the same host, and copied settings the same id. */
export function ClusterLabel(): JSX.Element {
  const { member, version, clusterId } = useSession().settings;
  const hue = Number.parseInt(shortId(clusterId), 16) % 360;
  return (
    <span
      class="cluster-label"
      style={{ borderColor: `oklch(65% 0.17 ${hue})` }}
      title={`${t('cluster')} ${clusterId} · Kontiki ${version}`}
    >
      <strong>{location.host}</strong>
      <span class="muted">
        {t('cluster')} {shortId(clusterId)} · {t('member.name')} {member}
      </span>
    </span>
  );
}
