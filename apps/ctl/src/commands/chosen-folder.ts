/*
 * Decides which cluster folder a command uses. The `env` of a folder names it by the path of its certificate.
 */
import { PeerCertificate, readCertificates } from '@kontiki/daemon/tls';
import { shellWord } from '@kontiki/diagnosis/shell';
import { CONNECTION_FLAGS, refuseFlags } from '../administration/flag-values.js';
import { isSameAuthority } from '../certificates/chain.js';
import { ClusterFolder } from '../cluster-folder/cluster-folder.js';
import { ADMIN, DEFAULT_FOLDER } from '../cluster-folder/names.js';
import { type Invocation, inheritedFlags } from '../command-line/command.js';
import { applyEnvironment, variableOf } from '../command-line/environment.js';
import { hostOf } from '../formats/member-address.js';
import { badArguments } from '../process/exit.js';
import { Log } from '../process/log.js';
import { endpointUrl } from '../session/endpoint-url.js';

/**
 * The path of the folder that `--dir`, the loaded `env` or the working directory names, in this order. It gives the same
 * result before and after the variables are applied to the flags.
 *
 * A command without a `--dir` flag ignores a folder of another cluster in the working directory.
 *
 * @returns undefined if there is none. The path of `--dir` is returned even if it is no cluster folder
 * @throws Exit if `--dir` or the working directory names another cluster than the endpoints do
 */
export async function chosenFolder(invocation: Invocation): Promise<string | undefined> {
  const { flags } = invocation;
  const isGiven = flags.isSet('dir');
  const path = isGiven ? flags.text('dir') : DEFAULT_FOLDER;
  const [named, loaded] = [await openIfPossible(path), await loadedFolder(invocation)];
  // The caller reports why a folder cannot be opened.
  if (named === undefined) return isGiven || ClusterFolder.exists(path) ? path : loaded?.path;
  if (await loaded?.isSame(named)) return path;

  const endpoints = givenEndpoints(invocation);
  if (loaded === undefined && endpoints.length === 0) return path;
  if (endpoints.some((url) => hasMemberAt(named, url))) {
    const isCopy = loaded !== undefined && endpoints.some((url) => hasMemberAt(loaded, url));
    return isCopy && !isGiven ? loaded.path : path;
  }
  if (loaded === undefined && (await hasOtherAddress(named, endpoints, given(invocation, 'cacert')))) return path;
  if (flags.find('dir') === undefined) return loaded?.path;

  const source = isGiven ? `--dir ${path}` : `the folder ${path} in the working directory`;
  const other =
    loaded === undefined ? `the endpoints ${endpoints.map(withoutLogin).join()}` : `the loaded env of ${loaded.path}`;
  const keep =
    loaded === undefined
      ? ''
      : ` To use ${loaded.path}, ${isGiven ? 'write' : 'add'} \`--dir ${shellWord(loaded.path)}\`.`;
  throw badArguments(
    `${source} and ${other} name different clusters. To use ${path}, first run \`. ${shellWord(named.at(ADMIN, 'env'))}\`.${keep}`,
  );
}

/** The folder that contains the client certificate. The files may have been copied out of it. */
export async function loadedFolder(invocation: Invocation): Promise<ClusterFolder | undefined> {
  const certFile = given(invocation, 'cert');
  return certFile === '' ? undefined : ClusterFolder.containing(certFile);
}

/** For a command that logs in as the folder's administrator. Of the other variables, only the limits count. */
export function applyFolderFlags({ flags, command, host }: Invocation): void {
  refuseFlags(flags, CONNECTION_FLAGS, `this command reaches the members of --dir as its ${ADMIN}`);
  applyEnvironment(flags, inheritedFlags(command), host.env, [], new Log(host.stderr));
}

/** {@link chosenFolder} for a command that logs in as the folder's administrator. */
export async function folderPathOf(invocation: Invocation): Promise<string> {
  applyFolderFlags(invocation);
  return (await chosenFolder(invocation)) ?? DEFAULT_FOLDER;
}

/** For a command that changes it. */
export async function openFolder(invocation: Invocation): Promise<ClusterFolder> {
  return ClusterFolder.openToChange(await folderPathOf(invocation));
}

function openIfPossible(path: string): Promise<ClusterFolder | undefined> {
  return ClusterFolder.open(path).catch(() => undefined);
}

/** The text of a global flag or of its variable, without the default. */
function given({ flags, host }: Invocation, name: string): string {
  return flags.isSet(name) ? flags.text(name) : (host.env[variableOf(flags.find(name)!)] ?? '');
}

function givenEndpoints(invocation: Invocation): readonly string[] {
  const { flags } = invocation;
  const texts = flags.isSet('endpoints') ? flags.list('endpoints') : given(invocation, 'endpoints').split(',');
  return texts.flatMap((text) => (text.trim() === '' ? [] : [endpointUrl(text.trim(), true)]));
}

function hasMemberAt(folder: ClusterFolder, url: string): boolean {
  return folder.state.members.some(({ clientUrl }) => endpointUrl(clientUrl, true) === url);
}

/** Whether a client with this CA file would accept a member of the folder at an endpoint, as at a load balancer. */
async function hasOtherAddress(folder: ClusterFolder, endpoints: readonly string[], caFile: string): Promise<boolean> {
  // A file that cannot be read shows nothing.
  const read = (file: string) => readCertificates(file).catch(() => []);
  const authorities = [...(await folder.authorities()).values()].map((chain) => chain[0]!);
  if (!(await read(caFile)).some((each) => authorities.some((ca) => isSameAuthority(ca, each)))) return false;
  const hosts = endpoints.filter((url) => URL.canParse(url)).map(hostOf);
  for (const { name } of folder.state.members) {
    const [certificate] = await read(folder.holder(name, 'member').certFile);
    if (certificate !== undefined && hosts.some((host) => new PeerCertificate(certificate).isFor(host))) return true;
  }
  return false;
}

function withoutLogin(url: string): string {
  return url.replace(/\/\/[^/]*@/, '//');
}
