/*
 * Steps that enable TLS in a cluster that is already running.
 */
import type { Cluster } from '../clusters.js';
import { ctlStep, doing, when } from '../command.js';
import type { Step } from '../finding.js';
import { wrongPeerUrl } from './addresses.js';
import { bestServer } from './text.js';

const PEER_FLAGS = ['--peer-cert-file=CERT_FILE', '--peer-key-file=KEY_FILE', '--peer-trusted-ca-file=CA_FILE'];
const PEER_URLS = ['--listen-peer-urls', '--initial-advertise-peer-urls'];
const CLIENT = {
  flags: ['--cert-file=CERT_FILE', '--key-file=KEY_FILE'],
  secured: ['--listen-client-urls', '--advertise-client-urls'],
};

export const CLIENT_TLS_STEPS: readonly Step[] = [
  when(
    'clients-local',
    'If all clients are local, use a loopback address in --listen-client-urls, and skip the other steps',
  ),
  doing(
    'restart',
    `Restart one member at a time with ${CLIENT.flags.join(' ')}, and with https:// in ${CLIENT.secured.join(' and ')}. From then on, its clients need https:// and the CA certificate`,
    CLIENT,
  ),
];

/** All members get their certificates before any URL changes, because they need them to connect to an https:// URL. */
export function peerTlsSteps(cluster: Cluster): readonly Step[] {
  const { members, running, hasList } = cluster;
  if (!hasList || running.length < members.length) {
    return [{ text: 'Enabling peer TLS needs all members. Run this command again when all of them respond' }];
  }
  // The commands below are made from the stored URLs, and would undo their correction.
  if (members.some((member) => wrongPeerUrl(cluster, member) !== undefined)) {
    return [
      { text: 'Correct the stored peer URLs first, as peer-url-mismatch describes. Then run this command again' },
    ];
  }
  const hasUnverifiedTls = running.some(({ server }) => server.report?.settings?.peerExposure === 'tls');
  const plain = members.filter(({ peerUrls }) => peerUrls.some((url) => url.startsWith('http:')));
  return [
    doing(
      'issue-certificates',
      'Give each member a certificate for its peer address, from one CA, for server and client authentication',
    ),
    hasUnverifiedTls
      ? doing(
          'restart-together',
          `Restart all members together with ${PEER_FLAGS.join(' ')}, and without --peer-auto-tls. Writes pause, because restarted members may reject the old certificates`,
          { flags: PEER_FLAGS, without: ['--peer-auto-tls'] },
        )
      : doing('restart', `Restart one member at a time with ${PEER_FLAGS.join(' ')}, and with unchanged URLs`, {
          flags: PEER_FLAGS,
        }),
    ...plain.flatMap(({ id, label, peerUrls }) => [
      doing(
        'when-healthy',
        ctlStep(`When all members are healthy, store the new peer URL of ${label}`, bestServer(cluster), [
          ...['member', 'update', id],
          `--peer-urls=${[...new Set(peerUrls.map((url) => url.replace(/^http:/, 'https:')))].join()}`,
        ]),
      ),
      doing('restart', `Restart ${label} with https:// in ${PEER_URLS.join(' and ')}`, {
        member: label,
        secured: PEER_URLS,
      }),
    ]),
    when(
      'still-plain',
      'If a member still listens for peers at an http:// URL, remove that URL, and restart the member',
    ),
  ];
}
