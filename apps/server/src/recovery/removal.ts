import {
  awaitRebuild,
  isAddedAnew,
  type Membership,
  parseInitialCluster,
  type ReplacementPorts,
  removalOf,
} from '@kontiki/cluster';
import { type DataDirPaths, MemberRemovedError, recordRejoin, setRemovalMark } from '@kontiki/datadir';
import type { RejoinReadiness } from '../membership/rebuilds.js';
import type { MemberFiles, RecoveryContext } from './context.js';

const REQUEST_MS = 2000;
/** Time between two questions of a member that knows no other one. */
const INQUIRY_MS = 5000;
/** Space beyond the data: a segment of the log. */
const RESERVE_BYTES = 64 * 2 ** 20;
/** Only a force raises the revision above those that clients have seen from the other member. */
const UNDO =
  'If another member was forced by mistake, or this one has writes that it lacks, keep this data: stop that one for good, ' +
  'and force the member with the latest writes (docs/guides/lose-the-quorum.md)';

/** Peer URLs of the other members. One that has not applied their entries yet only has those of its flags. */
function othersOf(
  { options }: RecoveryContext,
  { memberId, knownMembers }: MemberFiles,
  membership: Membership,
): readonly (readonly string[])[] {
  const members = new Map([...knownMembers, ...membership.list()].map(({ id, peerUrls }) => [id, peerUrls]));
  const isListed = members.delete(memberId) || membership.isRemoved(memberId);
  const initial = parseInitialCluster(options.clustering.initialCluster);
  if (isListed || 'problem' in initial) return [...members.values()];
  const flagged = [...initial.value].filter(([name]) => name !== options.member.name);
  return [...members.values(), ...flagged.map(([, urls]) => urls.map(({ text }) => text))];
}

/** Asks the other members once. False if none that responds knows of a removal. */
export async function isRemovedByOthers(
  context: RecoveryContext,
  storage: MemberFiles,
  membership: Membership,
): Promise<boolean> {
  const { remote } = context.dependencies;
  const removals = await Promise.all(
    othersOf(context, storage, membership).map((urls) =>
      remote.removal(urls, storage.memberId, REQUEST_MS).catch(() => undefined),
    ),
  );
  return removals.some((removal) => removal !== undefined && removal.state !== 'member');
}

/**
 * A member learns of its removal from its log, or from the peers that it dials. One that was restarted before it had
 * applied its own addition may know no peer, and nobody dials a removed member. So it asks, until it has that entry.
 */
export function inquireAboutRemoval(
  context: RecoveryContext,
  storage: MemberFiles,
  membership: Membership,
  removed: () => void,
): void {
  const { clock } = context.dependencies;
  const { memberId } = storage;
  const isListed = (): boolean => membership.member(memberId) !== undefined || membership.isRemoved(memberId);
  if (storage.isNew || isListed()) return;
  let isAsking = true;
  const end = (): void => {
    isAsking = false;
    timer.cancel();
  };
  const ask = async (): Promise<void> => {
    if (!(await isRemovedByOthers(context, storage, membership)) || !isAsking) return;
    end();
    removed();
  };
  const timer = clock.every(INQUIRY_MS, () => {
    if (isListed()) end();
    else void ask();
  });
  context.onStop(async () => end());
}

/**
 * Finds out what becomes of this member after its removal. If it is to join again, that is recorded in its directory,
 * and the next start does it.
 * @param isProven  whether a member with this one's identity has said so. That is recorded too, unless it joins again
 * @returns the error with which the member stops
 */
export async function removalError(
  context: RecoveryContext,
  storage: MemberFiles,
  membership: Membership,
  isProven: () => boolean = () => false,
): Promise<MemberRemovedError> {
  const { options, dependencies, onStop } = context;
  const { memberId, clusterId, dataDir } = storage;
  const { rejoins } = options.clustering;
  if (context.trouble.has('files_lost')) return new MemberRemovedError();
  const { clock, remote, fileSystem } = dependencies;
  const stopping = new AbortController();
  const ports: ReplacementPorts = {
    id: memberId,
    others: othersOf(context, storage, membership),
    removalAt: (urls) => remote.removal(urls, memberId, REQUEST_MS),
    membersOf: (urls) => remote.members(urls, REQUEST_MS),
    clock,
    logger: dependencies.logger('cluster/removal'),
    signal: stopping.signal,
  };
  let recording: Promise<void> | undefined;
  // The lock of the directory is released later.
  onStop(async () => {
    stopping.abort();
    await recording?.catch(() => {});
  });
  let peerUrls = rejoins === false ? undefined : await awaitRebuild(removalOf(membership, memberId), ports);
  if (peerUrls === undefined && rejoins === true && (await isAddedAnew(options.advertise.peerUrls, ports))) {
    peerUrls = options.advertise.peerUrls;
  }
  if (peerUrls === undefined && !isProven()) return new MemberRemovedError();
  stopping.signal.throwIfAborted();
  if (peerUrls === undefined) {
    // On a full disk, it must still exit as a removed member.
    recording = setRemovalMark(fileSystem, dataDir.snap).catch(() => {});
    await recording;
    return new MemberRemovedError(false, UNDO);
  }
  const rejoin = { clusterId, removedId: memberId, peerUrls, others: ports.others };
  recording = recordRejoin(fileSystem, dataDir, rejoin, clock.now());
  await recording;
  return new MemberRemovedError(true);
}

/** @param sizeBytes  of the database that this member would receive */
export async function rejoinReadiness(
  { options, trouble, dependencies: { fileSystem } }: RecoveryContext,
  { snap, wal }: DataDirPaths,
  sizeBytes: number,
): Promise<RejoinReadiness> {
  if (options.clustering.rejoins === false || trouble.has('files_lost')) return { rejoins: false };
  // The old data is kept, and a snapshot is received as a file before it becomes a database.
  for (const [directory, neededBytes] of [
    [snap, 2 * sizeBytes + RESERVE_BYTES],
    [wal, RESERVE_BYTES],
  ] as const) {
    const availableBytes = (await fileSystem.availableBytes?.(directory)) ?? Number.POSITIVE_INFINITY;
    if (availableBytes >= neededBytes) continue;
    const mebibytes = (bytes: number): number => Math.ceil(bytes / 2 ** 20);
    const obstacle =
      `the member needs ${mebibytes(neededBytes)} MiB beside its old data, but the disk of ${directory} has ` +
      `${mebibytes(availableBytes)} MiB free: make room, or stop the member and move its data to another disk first`;
    return { rejoins: true, obstacle };
  }
  return { rejoins: true };
}
