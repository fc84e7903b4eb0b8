import { ETCD_VERSION, storageVersionOf } from '@kontiki/cluster';
import { RpcError } from '@kontiki/daemon/grpc';
import { BinaryWriter, errors, rpc } from '@kontiki/proto';
import { SnapshotResponseTag } from '@kontiki/proto/tags';
import { header } from '@kontiki/rules';
import { type Clock, EMPTY, formatDuration, type Logger, Semaphore } from '@kontiki/std';
import { checkAlarm } from '../../../admission/mixed-cluster.js';
import { ServerError } from '../../../errors.js';
import type { Parts } from '../../../member-parts.js';
import { Downgrades } from '../../../membership/downgrades.js';
import type { RangeScheduler } from '../../../reads/range-scheduler.js';
import { copyShared } from '../../../storage/copy-shared.js';
import { type Call, type OutgoingMessage, type Service, service } from '../../service.js';
import type { ServingStatus } from '../health.js';
import { SnapshotQueue } from './snapshot-queue.js';

export interface MaintenanceOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scheduler: Pick<RangeScheduler, 'run'>;
  /** Set to not serving during a defragmentation; `undefined` if health checks do not report it. */
  readonly status?: ServingStatus | undefined;
  /** How many snapshots clients get at a time. Default: any number. */
  readonly maxSnapshots?: number;
  /** Whether more snapshots fit than `maxSnapshots`. Default: no. */
  hasSpareMemory?(): boolean;
  /** Resolves when no compaction is running. Default: at once. */
  compacted?(): Promise<void>;
  /** The limits that clients can reach, and their usage. */
  limits(): rpc.Limit[];
  /** Whether the TLS files on disk would keep the member from starting again. */
  hasInvalidCertificateFiles?(): boolean;
}

/** Size of one message of a snapshot. Most clients accept up to 4 MB, and larger messages are not faster. */
const CHUNK_BYTES = 256 * 1024;
/** Each hash has 2 MiB of buffers, and more at a time would only share the main thread. */
const MAX_HASHES = 2;

export function maintenanceService(
  member: Parts<
    | 'consensus'
    | 'store'
    | 'auth'
    | 'membership'
    | 'alarms'
    | 'database'
    | 'snapshots'
    | 'quota'
    | 'trouble'
    | 'members'
  >,
  {
    clock,
    logger,
    scheduler,
    status,
    limits,
    compacted,
    hasInvalidCertificateFiles,
    maxSnapshots = Number.POSITIVE_INFINITY,
    hasSpareMemory,
  }: MaintenanceOptions,
): Service {
  const downgrades = new Downgrades({
    membership: member.membership,
    readBarrier: () => member.consensus.readBarrier(),
    setDowngrade: (downgrade) => member.consensus.setDowngrade(downgrade),
  });
  const snapshots = new SnapshotQueue(maxSnapshots, clock, logger, hasSpareMemory);
  const hashes = new Semaphore(MAX_HASHES);
  const hashFor = <T>(call: Call, compute: () => Promise<T>): Promise<T> =>
    hashes.run(async () => {
      if (call.cancelled) throw new RpcError(errors.GrpcCode.Canceled, 'context canceled');
      return compute();
    });
  return service(rpc.MaintenanceDefinition, {
    async alarm(request, call) {
      checkAlarm(request);
      const reply = await member.consensus.alarm(request, call);
      return { ...reply, header: header(member.consensus, reply.header?.revision) };
    },

    status() {
      const raft = member.consensus.raft();
      return {
        header: header(member.consensus),
        version: ETCD_VERSION,
        dbSize: member.database.sizeBytes(),
        leader: raft.leader,
        raftIndex: raft.commit,
        raftTerm: raft.term,
        raftAppliedIndex: raft.applied,
        errors: [...statusErrors(member), ...(hasInvalidCertificateFiles?.() ? ['invalid_certificate_files'] : [])],
        dbSizeInUse: member.database.sizeInUseBytes(),
        isLearner: member.consensus.isLearner,
        storageVersion: storageVersionOf(member.membership.clusterVersion),
        dbSizeQuota: member.quota.limitBytes ?? 0,
        downgradeInfo: member.membership.downgrade,
        limits: limits(),
      };
    },

    async defragment() {
      const startedMs = clock.monotonic();
      logger.info('starting defragment', { 'current-db-size-bytes': member.database.sizeBytes() });
      try {
        // Otherwise the versions that a compaction has not removed yet would keep their space.
        if (compacted !== undefined) await member.quota.unlessDiskFull(compacted);
        // Not before: the compaction may wait for a slow client.
        if (status !== undefined) status.isServing = false;
        await member.quota.unlessDiskFull(() => member.database.defragment());
      } catch (error) {
        logger.warn('failed to defragment', { error });
        throw error;
      } finally {
        if (status !== undefined) status.isServing = true;
      }
      const took = formatDuration(clock.monotonic() - startedMs);
      logger.info('finished defragment', { 'current-db-size-bytes': member.database.sizeBytes(), took });
      return { header: undefined };
    },

    async downgrade({ action, version: target }) {
      const version = await downgradeStep(downgrades, action, target);
      return { header: header(member.consensus), version };
    },

    async moveLeader({ targetID }) {
      await member.members.moveLeader(targetID);
      return { header: undefined };
    },

    /** Sends a bbolt file in chunks and then its SHA-256, as etcd's tools expect. */
    snapshot: (stream) =>
      snapshots.run(stream, async (write) => {
        const startedMs = clock.monotonic();
        const snapshot = await member.snapshots.export();
        const storageVersion = storageVersionOf(member.membership.clusterVersion);
        const fields = { 'total-bytes': snapshot.sizeBytes, 'storage-version': storageVersion };
        logger.info('sending database snapshot to client', fields);
        try {
          let remainingBytes = snapshot.sizeBytes;
          const send = async (blob: Uint8Array): Promise<void> => {
            if (member.auth.enabled) stream.admission.mustStill('root', undefined);
            await write(new SnapshotChunk(remainingBytes, blob, storageVersion));
          };
          for await (const bytes of snapshot.chunks) {
            for (let at = 0; at < bytes.length && !stream.cancelled; at += CHUNK_BYTES) {
              const chunk = bytes.subarray(at, at + CHUNK_BYTES);
              remainingBytes -= chunk.length;
              await send(chunk);
            }
            if (stream.cancelled) return;
          }
          await send(snapshot.sha256());
          const took = formatDuration(clock.monotonic() - startedMs);
          logger.info('successfully sent database snapshot to client', { ...fields, took });
        } finally {
          await snapshot.release();
        }
      }),

    async hash(_request, call) {
      return { header: header(member.consensus), hash: await hashFor(call, () => member.database.hash()) };
    },

    async hashKV(request, call) {
      const { hash, compactRevision, hashRevision } = await hashFor(call, () =>
        scheduler.run(call.client, (pause) => member.store.hash(request.revision, { pause })),
      );
      return { header: header(member.consensus), hash, compactRevision, hashRevision };
    },
  });
}

const { VALIDATE, ENABLE, CANCEL } = rpc.DowngradeRequest_DowngradeAction;

/** @returns the cluster version */
async function downgradeStep(downgrades: Downgrades, action: number, target: string): Promise<string> {
  if (action === VALIDATE) return downgrades.validate(target);
  if (action === ENABLE) return downgrades.enable(target);
  if (action === CANCEL) return downgrades.cancel();
  throw new ServerError('UnknownMethod');
}

/** An encoded SnapshotResponse. Its fields are in the order of their numbers, which the JSON gateway keeps. */
class SnapshotChunk implements OutgoingMessage {
  readonly byteLength: number;
  readonly #head: Uint8Array;
  readonly #blob: Uint8Array;
  readonly #tail: Uint8Array;

  /** @param storageVersion  tells which servers can restore the snapshot */
  constructor(remainingBytes: number, blob: Uint8Array, storageVersion: string) {
    const empty = { header: undefined, remainingBytes: 0, blob: EMPTY, version: '' };
    const writer = rpc.SnapshotResponse.encode({ ...empty, remainingBytes }, new BinaryWriter());
    this.#head = writer.tag(SnapshotResponseTag.blob).uint32(blob.length).finish();
    this.#blob = blob;
    this.#tail = rpc.SnapshotResponse.encode({ ...empty, version: storageVersion }, new BinaryWriter()).finish();
    this.byteLength = this.#head.length + blob.length + this.#tail.length;
  }

  writeTo(into: Uint8Array, at: number): void {
    into.set(this.#head, at);
    copyShared(this.#blob, into, at + this.#head.length);
    into.set(this.#tail, at + this.#head.length + this.#blob.length);
  }
}

/** As etcd writes them: its error's text, then each alarm in protobuf's text form. Then the member's own trouble. */
function statusErrors(member: Parts<'consensus' | 'alarms' | 'trouble'>): string[] {
  const texts = member.consensus.hasLeader ? [] : ['etcdserver: no leader'];
  for (const { memberID, alarm } of member.alarms.list(0)) {
    const kind = Object.entries(rpc.AlarmType).find(([, value]) => value === alarm)?.[0] ?? String(alarm);
    // A member of id 0 is left out, as zero fields are in that form.
    texts.push(`${memberID === 0n ? '' : `memberID:${memberID} `}alarm:${kind}`);
  }
  return [...texts, ...member.trouble.kinds.map((kind) => `trouble:${kind}`)];
}
