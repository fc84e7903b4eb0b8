import { X509Certificate } from 'node:crypto';
import { resolve, sep } from 'node:path';
import { rootCertificates } from 'node:tls';
import { rpc } from '@kontiki/proto';
import { folderPathOf } from '../../administration/administrator.js';
import { checkConnections } from '../../administration/cert-check/check-connections.js';
import { checkFile, checkPath, fileRemedies } from '../../administration/cert-check/check-files.js';
import { checkFolder } from '../../administration/cert-check/check-folder.js';
import { type Asked, checkClientUrl, checkPeerUrl, readCaller } from '../../administration/cert-check/check-members.js';
import { Report } from '../../administration/cert-check/report.js';
import { CONNECTION_FLAGS, refuseFlags, spanOf, usagesOf } from '../../administration/flag-values.js';
import { error } from '../../certificates/diagnose.js';
import { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { type Invocation, inheritedFlags, type Run } from '../../command-line/command.js';
import { applyEnvironment } from '../../command-line/environment.js';
import { openTunnel } from '../../deploy/run/tunnel.js';
import { parseHost } from '../../formats/member-address.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { Log } from '../../process/log.js';
import { endpointsOf } from '../../session/discovery.js';
import { endpointUrl } from '../../session/endpoint-url.js';
import { Session } from '../../session/session.js';
import { credentialsOf, limitsOf, readTls, tlsFlagsOf } from '../../session/settings.js';

export const check: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const report = new Report(spanOf(flags, 'within', 0));
  if (args.length > 0) {
    await checkArguments(invocation, report);
  } else {
    refuseFlags(flags, ['host', 'usage'], 'it is about the files of the arguments');
    if (meansFolder(invocation)) {
      refuseFlags(flags, ['cluster'], 'all members of the folder are checked');
      const folder = await ClusterFolder.open(folderPathOf(invocation));
      await using _tunnel = await openTunnel(invocation, folder);
      await checkFolder(invocation, folder, report);
    } else {
      refuseFlags(flags, ['ssh', 'ssh-user'], 'it needs the cluster folder of --dir');
      await checkEndpoints(invocation, report);
    }
  }
  report.print(host, flags.text('write-out') === 'json');
  if (report.errorCount > 0) throw new Exit(ExitCode.Error);
};

/** Whether nothing names another cluster than the one of the folder. */
function meansFolder({ flags, host: { env } }: Invocation): boolean {
  if (flags.isSet('dir')) return true;
  const path = flags.text('dir');
  if (!ClusterFolder.exists(path) || CONNECTION_FLAGS.some((name) => flags.isSet(name))) return false;
  const caFile = env['ETCDCTL_CACERT'];
  return caFile ? resolve(caFile).startsWith(resolve(path) + sep) : !env['ETCDCTL_ENDPOINTS'];
}

async function checkArguments({ args, flags, host }: Invocation, report: Report): Promise<void> {
  const unused = [
    ...CONNECTION_FLAGS.filter((name) => name !== 'cacert' && name !== 'key'),
    'dir',
    'cluster',
    'ssh',
    'ssh-user',
  ];
  refuseFlags(flags, unused, 'only the files of the arguments are checked');
  if (args.some((path) => /^https?:\/\//.test(path))) throw badArguments('name a running member with --endpoints');
  const given = {
    keyFile: flags.text('key') || undefined,
    caFile: flags.text('cacert') || undefined,
    defaultCaFile: host.env['ETCDCTL_CACERT'],
    hosts: flags.list('host').map(parseHost),
    usages: usagesOf(flags, 'usage'),
  };
  for (const path of args) await checkPath(report, path, given);
}

async function checkEndpoints(invocation: Invocation, report: Report): Promise<void> {
  const { flags, host, command } = invocation;
  applyEnvironment(flags, inheritedFlags(command), host.env, [], new Log(host.stderr));
  const endpoints = await endpointsOf(flags, host.stderr);
  const { cert: certFile, key: keyFile, ca: caFile } = tlsFlagsOf(flags);
  if ((certFile === '') !== (keyFile === '')) throw badArguments('--cert and --key belong together');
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
  const asksCluster = flags.isOn('cluster') && answers.some((each) => each?.answer.kind === 'accepted');
  const hadErrors = report.errorCount > 0;
  const members = await (asksCluster ? listMembers(invocation, urls) : Promise.resolve([])).catch((cause: Error) => {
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

async function listMembers(invocation: Invocation, endpoints: readonly string[]): Promise<readonly rpc.Member[]> {
  const { flags } = invocation;
  const tls = readTls({ ...tlsFlagsOf(flags), isInsecure: false });
  const settings = { ...limitsOf(flags), endpoints, tls, credentials: await credentialsOf(invocation) };
  await using session = await Session.open(settings, new Log({ write: () => {} }));
  const limited = { timeoutMs: flags.number('command-timeout') };
  return (await session.call(rpc.ClusterDefinition.methods.memberList, {}, limited)).members;
}
