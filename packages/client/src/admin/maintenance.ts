import { rpc } from '@kontiki/proto';
import { COUNT, check, checkOptions, checkProperties, NAME, oneOf, required, TEXT } from '../arguments.js';
import { type CallExecutor, REQUEST_OPTIONS, type RequestOptions } from '../calls/call-executor.js';
import { EtcdError } from '../errors.js';
import { MEMBER_ID, type MemberId } from '../values/ids.js';
import { withJsonIds } from '../values/json-ids.js';
import { callRead, callWrite, MEMBER_OPTIONS, type MemberOptions } from './invoke.js';
import { type SnapshotOptions, snapshot } from './snapshot.js';

const { methods } = rpc.MaintenanceDefinition;

/** Status of a member. */
export interface MemberStatus {
  readonly id: MemberId;
  readonly version: string;
  /** `undefined` if the member knows no leader. */
  readonly leader: MemberId | undefined;
  readonly isLearner: boolean;
  readonly revision: number;
  readonly raftTerm: number;
  /** The committed and the applied index. */
  readonly raftIndex: number;
  readonly raftAppliedIndex: number;
  /** Size of the database file, and the part in use. */
  readonly dbBytes: number;
  readonly dbBytesInUse: number;
  /** Human-readable problems: alarms, no leader. */
  readonly errors: readonly string[];
}

/** An alarm stays active until {@link Maintenance.disarm}. */
export interface Alarm {
  /** `NOSPACE`: writes are rejected. `CORRUPT`: members have different data. */
  readonly type: 'NOSPACE' | 'CORRUPT';
  readonly member: MemberId;
}

/** Checksum of a member's history. Equal on all members. */
export interface HashKv {
  readonly hash: number;
  /** The last revision that is included. */
  readonly revision: number;
  /** Hashes are comparable only if this is equal too. */
  readonly compactRevision: number;
}

const ALARM_TYPE = oneOf('NOSPACE', 'CORRUPT');

/** Status, alarms, snapshots and maintenance of members. */
export class Maintenance {
  readonly #calls: CallExecutor;
  readonly #endpoints: () => readonly string[];

  /** @internal */
  constructor(calls: CallExecutor, endpoints: () => readonly string[]) {
    this.#calls = calls;
    this.#endpoints = endpoints;
  }

  /** Status of one member. Call it for each `endpoint`. */
  async status(options?: MemberOptions): Promise<MemberStatus> {
    const status = await callRead(this.#calls, methods.status, {}, options);
    return withJsonIds({
      id: status.header!.memberId as MemberId,
      version: status.version,
      leader: status.leader === 0n ? undefined : (status.leader as MemberId),
      isLearner: status.isLearner,
      revision: status.header!.revision,
      raftTerm: status.raftTerm,
      raftIndex: status.raftIndex,
      raftAppliedIndex: status.raftAppliedIndex,
      dbBytes: status.dbSize,
      dbBytesInUse: status.dbSizeInUse,
      errors: status.errors,
    });
  }

  /** Active alarms. */
  async alarms(options?: RequestOptions): Promise<readonly Alarm[]> {
    const { alarms } = await callRead(this.#calls, methods.alarm, { action: Actions.GET }, options);
    return alarms.map(({ memberID, alarm }) =>
      withJsonIds<Alarm>({
        type: alarm === rpc.AlarmType.NOSPACE ? 'NOSPACE' : 'CORRUPT',
        member: memberID as MemberId,
      }),
    );
  }

  /** Clears an alarm after its cause was removed. */
  async disarm(alarm: Alarm, options?: RequestOptions): Promise<void> {
    checkProperties<Alarm>(alarm, { type: required(ALARM_TYPE), member: required(MEMBER_ID) }, 'alarm');
    const { type, member } = alarm;
    const request = { action: Actions.DEACTIVATE, memberID: member, alarm: rpc.AlarmType[type] };
    await callWrite(this.#calls, methods.alarm, request, options);
  }

  /** Returns unused space to the file system. The member may not respond meanwhile. Default timeout: 10 min. */
  async defragment(endpoint: string, options?: RequestOptions): Promise<void> {
    check('endpoint', endpoint, NAME);
    if (options !== undefined) checkOptions(options, REQUEST_OPTIONS);
    await callWrite(this.#calls, methods.defragment, {}, { timeout: '10m', ...options, endpoint });
  }

  /** Hash of a member's data up to `revision`, or the latest. */
  async hashKv(given: { readonly revision?: number | undefined } & MemberOptions = {}): Promise<HashKv> {
    checkOptions(given, { ...MEMBER_OPTIONS, revision: COUNT });
    const { revision = 0, ...options } = given;
    const answer = await callRead(this.#calls, methods.hashKV, { revision }, options);
    // Older servers do not return it.
    return { hash: answer.hash, revision: answer.hashRevision || revision, compactRevision: answer.compactRevision };
  }

  /**
   * The database of a member, as a file for `etcdutl snapshot restore`.
   *
   * @example
   * await pipeline(client.maintenance.snapshot(), createWriteStream('backup.db'));
   */
  snapshot(options: SnapshotOptions = {}): ReadableStream<Uint8Array> {
    return snapshot(this.#calls, options);
  }

  /** Transfers leadership. @throws EtcdError `NO_LEADER` if none of the endpoints is the leader */
  async moveLeader(to: MemberId, options?: RequestOptions): Promise<void> {
    check('to', to, MEMBER_ID);
    if (options !== undefined) checkOptions(options, REQUEST_OPTIONS);
    const endpoint = await this.#findLeader(options);
    await callWrite(this.#calls, methods.moveLeader, { targetID: to }, { ...options, endpoint });
  }

  /** Asks all endpoints at once, because some may not answer. */
  async #findLeader(options: RequestOptions = {}): Promise<string> {
    const found = new AbortController();
    const signals = options.signal === undefined ? [found.signal] : [found.signal, options.signal];
    const noLeader = new EtcdError('NO_LEADER', 'only the leader can do this, and none of the endpoints is it');
    const ask = async (endpoint: string): Promise<string> => {
      const { id, leader } = await this.status({ ...options, endpoint, signal: AbortSignal.any(signals) });
      if (id !== leader) throw noLeader;
      return endpoint;
    };
    try {
      return await Promise.any(this.#endpoints().map(ask));
    } catch (error) {
      throw (error as AggregateError).errors.find((each) => each !== noLeader) ?? noLeader;
    } finally {
      found.abort();
    }
  }

  /**
   * Validates, enables or cancels a downgrade of the cluster to an earlier version.
   *
   * @param version  such as `3.5`
   * @returns the cluster version
   */
  async downgrade(action: 'validate' | 'enable' | 'cancel', version = '', options?: RequestOptions): Promise<string> {
    check('action', action, oneOf(...Object.keys(DOWNGRADES)));
    check('version', version, TEXT);
    const request = { action: DOWNGRADES[action], version };
    return (await callWrite(this.#calls, methods.downgrade, request, options)).version;
  }
}

const Actions = rpc.AlarmRequest_AlarmAction;
const { VALIDATE, ENABLE, CANCEL } = rpc.DowngradeRequest_DowngradeAction;
const DOWNGRADES = { validate: VALIDATE, enable: ENABLE, cancel: CANCEL } as const;
