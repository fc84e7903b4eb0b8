import { X509Certificate } from 'node:crypto';
import { rootCertificates } from 'node:tls';
import { rpc } from '@kontiki/proto';
import { error } from '../../certificates/diagnose.js';
import type { Flags } from '../../command-line/flag.js';
import type { Host } from '../../process/host.js';
import { Log } from '../../process/log.js';
import { endpointUrl } from '../../session/endpoint-url.js';
import { Session } from '../../session/session.js';
import type { Settings } from '../../session/settings.js';
import { checkConnections } from './check-connections.js';
import { checkFile, checkPath, fileRemedies } from './check-files.js';
import { type Asked, checkClientUrl, checkPeerUrl, readCaller } from './check-members.js';
import type { Report } from './report.js';

export interface EndpointCheck {
  readonly endpoints: readonly string[];
  /** The caller's files; each is empty if it has none. */
  readonly files: { readonly certFile: string; readonly keyFile: string; readonly caFile: string };
  /** Whether the other members of their cluster are checked too. */
  readonly includesCluster: boolean;
  /** For the timeouts. */
  readonly flags: Flags;
  readonly host: Pick<Host, 'sleep'>;
  /** How the list of members is asked for. It may ask the user for a password. */
  settingsFor(endpoints: readonly string[]): Promise<Settings>;
}

/** Checks the certificates of running members, without a cluster folder. */
export async function checkEndpoints(report: Report, options: EndpointCheck): Promise<void> {
  const { endpoints, flags, host } = options;
  const { certFile, keyFile, caFile } = options.files;
  // The members may trust another CA for clients than the one that has signed their own certificates.
  if (certFile !== '') await checkFile(report, { certFile, keyFile, caFile: undefined, hosts: [], usages: ['client'] });
  const read = await readCaller(flags, { certFile, keyFile, caFile });
  if (caFile !== '' && read.trusted === undefined) await checkPath(report, caFile, NOTHING_GIVEN);
  const caller = caFile === '' ? { ...read, trusted: rootCertificates.map((pem) => new X509Certificate(pem)) } : read;
  const remedies = fileRemedies(undefined, caFile || undefined);
  const checked = new Set<string>();
  const checkUrls = (urls: readonly string[], checkUrl: typeof checkClientUrl | typeof checkPeerUrl) =>
    Promise.all(
      urls.map(async (url) => {
        if (checked.has(url)) return undefined;
        checked.add(url);
        if (url.startsWith('https://'))
          return report.attempt<unknown>(url, () => checkUrl(report, url, caller, remedies));
        return report.add(url, error('it is no https URL, so it has no certificate to check', 'encrypt it with TLS'));
      }),
    );
  const running: string[] = [];
  const checkEndpoint: typeof checkClientUrl = async (_, url) => {
    const asked = await checkClientUrl(report, url, caller, remedies);
    if (asked.metrics !== undefined) running.push(url);
    return asked;
  };
  const urls = endpoints.map((each) => endpointUrl(each, true));
  const answers = (await checkUrls(urls, checkEndpoint)) as readonly (Asked | undefined)[];
  if (certFile !== '' && caFile !== '' && answers.some((each) => each?.answer.kind === 'rejected')) {
    await checkFile(report, { certFile, keyFile, caFile, hosts: [], usages: ['client'] });
  }
  const asksCluster = options.includesCluster && answers.some((each) => each?.answer.kind === 'accepted');
  const hadErrors = report.errorCount > 0;
  const members = await (asksCluster ? listMembers(options, urls) : Promise.resolve([])).catch((cause: Error) => {
    const remedy = hadErrors
      ? 'mend the other problems'
      : 'log in with --user, or name all members and add --cluster=false';
    report.add(urls.join(), error(`the other members are not known: ${cause.message}`, remedy));
    return [];
  });
  await Promise.all([
    checkUrls(
      members.flatMap(({ clientURLs }) => clientURLs),
      checkEndpoint,
    ),
    checkUrls(
      members.flatMap(({ peerURLs }) => peerURLs),
      checkPeerUrl,
    ),
  ]);
  const named = running.map((clientUrl) => {
    const member = members.find(({ clientURLs }) => clientURLs.includes(clientUrl));
    return { name: member?.name ?? clientUrl, clientUrl, isListed: member !== undefined };
  });
  await checkConnections(report, named, { caller, host, addHost: remedies.renew(' --add-host ADDRESS') });
}

const NOTHING_GIVEN = { keyFile: undefined, caFile: undefined, defaultCaFile: undefined, hosts: [], usages: [] };

async function listMembers(
  { flags, settingsFor }: EndpointCheck,
  endpoints: readonly string[],
): Promise<readonly rpc.Member[]> {
  await using session = await Session.open(await settingsFor(endpoints), new Log({ write: () => {} }));
  const limited = { timeoutMs: flags.number('command-timeout') };
  return (await session.call(rpc.ClusterDefinition.methods.memberList, {}, limited)).members;
}
