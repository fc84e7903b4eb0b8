/*
 * What `cluster restore` asks the members, before and after it replaces their data.
 */
import { existsSync } from 'node:fs';
import { readPasswordFile } from '@kontiki/daemon/flags';
import { shellWord } from '@kontiki/diagnosis/shell';
import { rpc } from '@kontiki/proto';
import type { ClusterFolder } from '../../cluster-folder/cluster-folder.js';
import { ADMIN } from '../../cluster-folder/names.js';
import type { Invocation } from '../../command-line/command.js';
import { failedWith } from '../../session/error-kinds.js';
import type { Found, Service } from '../plan/model.js';
import type { RestoreRecord } from '../plan/restore-model.js';
import { storedRevision } from '../remote/member-data.js';
import type { RemoteShell } from '../remote/remote-shell.js';
import type { TunnelledCluster } from './tunnelled-cluster.js';

const { status, hashKV } = rpc.MaintenanceDefinition.methods;
const RETRY_MS = 500;

/** @returns undefined if the member has no data, or cannot tell */
export async function revisionOf(
  service: Service,
  shell: RemoteShell,
  { facts }: Found,
  cluster: TunnelledCluster,
): Promise<number | undefined> {
  const { data, state } = facts.get(service.name)!;
  if (data === undefined) return undefined;
  if (state === 'stopped' || state === 'crashed') return storedRevision(shell, service);
  try {
    await using admin = await cluster.connect(service.name);
    return (await admin.call(status, {})).header!.revision;
  } catch {
    // A member that has had no quorum since its start serves nobody. The plan shows that its revision is unknown.
    return undefined;
  }
}

/** Returns when all members serve the restored data, with equal hashes. @throws Error */
export async function compareMembers(
  { host, flags }: Invocation,
  cluster: TunnelledCluster,
  names: readonly string[],
  record: RestoreRecord,
): Promise<void> {
  const deadline = host.now() + flags.number('wait');
  for (;;) {
    // Clients may already write and compact, so a member can be ahead of the others for a moment.
    const problem = await differenceOf(cluster, names, record, flags.number('wait')).catch((cause: Error) => {
      if (!failedWith(cause, 'needs-login')) return cause.message;
      throw new Error(
        `the restored data does not admit the folder's certificate as root (${cause.message}). Restore another point`,
        { cause },
      );
    });
    if (problem === undefined) return;
    if (host.now() > deadline) throw new Error(`${problem}. Run \`kontikictl doctor\``);
    await host.sleep(RETRY_MS);
  }
}

async function differenceOf(
  cluster: TunnelledCluster,
  names: readonly string[],
  record: RestoreRecord,
  timeoutMs: number,
): Promise<string | undefined> {
  let first: rpc.HashKVResponse | undefined;
  for (const name of names) {
    await using admin = await cluster.connect(name);
    const { header } = await admin.call(rpc.KVDefinition.methods.range, { key: Uint8Array.of(0), countOnly: true });
    if (header!.clusterId.toString(16) !== record.clusterId || header!.revision < record.revision) {
      return `${name} does not serve the restored data`;
    }
    const own = await admin.call(hashKV, { revision: first?.hashRevision ?? 0 }, timeoutMs);
    first ??= own;
    if (own.hash !== first.hash || own.compactRevision !== first.compactRevision) {
      return `${name} and ${names[0]} have different data at revision ${first.hashRevision}`;
    }
  }
  return undefined;
}

/** The certificate has just been used as root. @returns a sentence if root's password is not the folder's */
export async function tryPassword(
  folder: ClusterFolder,
  cluster: TunnelledCluster,
  name: string,
): Promise<readonly string[]> {
  const file = folder.at(ADMIN, 'password');
  if (!existsSync(file)) return [];
  await using admin = await cluster.connect(name);
  try {
    await admin.call(rpc.AuthDefinition.methods.authenticate, { name: 'root', password: await readPasswordFile(file) });
    return [];
  } catch (error) {
    if (!failedWith(error, 'wrong-credentials')) throw error;
    const remedy = `. ${shellWord(folder.at(ADMIN, 'env'))} && kontikictl user passwd root --interactive=false < ${shellWord(file)}`;
    return [`Warning: root has another password than ${file}. To set that one, run: ${remedy}`];
  }
}
