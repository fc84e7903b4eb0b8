import { checkEndpoints } from '../../administration/cert-check/check-endpoints.js';
import { checkPath } from '../../administration/cert-check/check-files.js';
import { checkFolder } from '../../administration/cert-check/check-folder.js';
import { Report } from '../../administration/cert-check/report.js';
import { CONNECTION_FLAGS, refuseFlags, spanOf, usagesOf } from '../../administration/flag-values.js';
import { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { type Invocation, inheritedFlags, type Run } from '../../command-line/command.js';
import { applyEnvironment } from '../../command-line/environment.js';
import { isInside } from '../../files/is-inside.js';
import { parseHost } from '../../formats/member-address.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { Log } from '../../process/log.js';
import { endpointsOf } from '../../session/discovery.js';
import { credentialsOf, limitsOf, readTls, tlsFlagsOf } from '../../session/settings.js';
import { folderPathOf, loadedFolder } from '../chosen-folder.js';
import { openTunnel } from '../tunnel.js';

export const check: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const report = new Report(spanOf(flags, 'within', 0));
  if (args.length > 0) {
    await checkArguments(invocation, report);
  } else {
    refuseFlags(flags, ['host', 'usage'], 'it is about the files of the arguments');
    if (await meansFolder(invocation)) {
      refuseFlags(flags, ['cluster'], 'all members of the folder are checked');
      const folder = await ClusterFolder.open(await folderPathOf(invocation));
      await using _tunnel = await openTunnel(invocation, folder);
      await checkFolder(invocation, folder, report);
    } else {
      refuseFlags(flags, ['ssh', 'ssh-user'], 'it needs the cluster folder of --dir');
      await checkRunning(invocation, report);
    }
  }
  report.print(host, flags.text('write-out') === 'json');
  if (report.errorCount > 0) throw new Exit(ExitCode.Error);
};

/** Whether nothing names another cluster than the one of the folder. */
async function meansFolder(invocation: Invocation): Promise<boolean> {
  const {
    flags,
    host: { env },
  } = invocation;
  if (flags.isSet('dir')) return true;
  if (CONNECTION_FLAGS.some((name) => flags.isSet(name))) return false;
  const path = flags.text('dir');
  if (!ClusterFolder.exists(path)) return !flags.isOn('cluster') && (await loadedFolder(invocation)) !== undefined;
  const caFile = env['ETCDCTL_CACERT'];
  return caFile ? isInside(caFile, path) : !env['ETCDCTL_ENDPOINTS'];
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

async function checkRunning(invocation: Invocation, report: Report): Promise<void> {
  const { flags, host, command } = invocation;
  applyEnvironment(flags, inheritedFlags(command), host.env, [], new Log(host.stderr));
  const endpoints = await endpointsOf(flags, host.stderr);
  const { cert: certFile, key: keyFile, ca: caFile } = tlsFlagsOf(flags);
  if ((certFile === '') !== (keyFile === '')) throw badArguments('--cert and --key belong together');
  await checkEndpoints(report, {
    endpoints,
    files: { certFile, keyFile, caFile },
    includesCluster: flags.isOn('cluster'),
    flags,
    host,
    async settingsFor(urls) {
      const tls = readTls({ ...tlsFlagsOf(flags), isInsecure: false });
      return { ...limitsOf(flags), endpoints: urls, tls, credentials: await credentialsOf(invocation) };
    },
  });
}
