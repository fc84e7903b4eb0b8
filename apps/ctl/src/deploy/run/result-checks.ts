/*
 * What the commands ask the members to see whether a change has taken effect.
 */
import { existsSync } from 'node:fs';
import { readPasswordFile } from '@kontiki/daemon/flags';
import { shellWord } from '@kontiki/diagnosis/shell';
import { rpc } from '@kontiki/proto';
import { ADMIN } from '../../cluster-folder/names.js';
import { failedWith } from '../../session/error-kinds.js';
import type { RestoredState } from '../plan/progress.js';
import type { Step } from '../plan/steps.js';
import type { Site } from './site.js';
import type { TunnelledCluster } from './tunnelled-cluster.js';
import { Waiting } from './waiting.js';

const { hashKV } = rpc.MaintenanceDefinition.methods;
const RETRY_MS = 500;

/**
 * Does not wait in a cluster with an etcd member, which promotes no learner, nor one that was added through it.
 * @throws Error if the leader does not promote the learner in time
 */
export async function awaitPromotion(
  { host, folder, cluster, waitMs }: Site,
  { name, id, delayMs }: Step & { readonly kind: 'await-promotion' },
): Promise<void> {
  const promote = `kontikictl member promote ${id.toString(16)}`;
  if ([...(await cluster.usage()).values()].some(({ isEtcd }) => isEtcd)) {
    // An etcd follower forwards this request without the login of a certificate, so it fails there.
    const facts = (await cluster.survey()).cluster;
    const leader = facts?.members.find((each) => each.id === facts.leader)?.name;
    const url = folder.state.members.find((each) => each.name === leader)?.clientUrl ?? 'LEADER_URL';
    const command = `ETCDCTL_ENDPOINTS=${shellWord(url)} ${promote}`;
    host.stdout.write(`etcd does not promote learners. To make ${name} a voter, run: ${command}\n`);
    return;
  }
  const wait = new Waiting(host, delayMs + waitMs);
  for (;;) {
    const members = (await cluster.survey()).cluster?.members;
    const member = members?.find((each) => each.id === id);
    if (member?.isLearner === false) return;
    if (members !== undefined && member === undefined) throw new Error(`${name} has been removed from the cluster`);
    if (wait.isOver) {
      throw new Error(`${name} is still a learner. Run \`kontikictl doctor\`, or promote it with \`${promote}\``);
    }
    wait.report(`${name} to keep up for ${delayMs / 1000} s`);
    await host.sleep(2 * RETRY_MS);
  }
}

/** Returns when all members serve the restored data, with equal hashes. @throws Error */
export async function compareMembers(
  { host, cluster, waitMs }: Site,
  names: readonly string[],
  record: RestoredState,
): Promise<void> {
  const deadline = host.now() + waitMs;
  for (;;) {
    // Clients may already write and compact, so a member can be ahead of the others for a moment.
    const problem = await differenceOf(cluster, names, record, waitMs).catch((cause: Error) => {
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
  record: RestoredState,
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
export async function tryPassword({ folder, cluster }: Site, name: string): Promise<readonly string[]> {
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
