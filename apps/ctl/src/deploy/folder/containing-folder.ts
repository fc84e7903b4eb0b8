import { dirname } from 'node:path';
import { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { endpointUrl } from '../../session/endpoint-url.js';

/** The cluster folder that contains the certificate, if an endpoint is one of its members. */
export async function folderOf(certFile: string, endpoints: readonly string[]): Promise<ClusterFolder | undefined> {
  if (certFile === '') return undefined;
  // The files may have been copied out of their folder.
  const folder = await ClusterFolder.open(dirname(dirname(certFile))).catch(() => undefined);
  const urls = endpoints.map((each) => endpointUrl(each, true));
  return folder?.state.members.some(({ clientUrl }) => urls.includes(clientUrl)) ? folder : undefined;
}
