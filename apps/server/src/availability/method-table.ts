/**
 * What each method needs of a member. A method without a row is a compile error, and a service without rows fails at the
 * start.
 */
import { election, health, kontiki, lock, rpc, type ServiceDefinition } from '@kontiki/proto';
import { assert } from '@kontiki/std';

export interface MethodRow {
  /** Operators need the other methods to inspect and repair a member, also while applications are sent elsewhere. */
  readonly isForApplications?: boolean;
  /** A learner's state may be outdated, so it serves few of etcd's methods. A read replica serves all. */
  readonly onLearner?: boolean;
  /**
   * Which damage of the member's data it tolerates.
   * - `any`: it returns no keys, and helps to find or to rebuild the member.
   * - `lost_files`: a snapshot rescues them, and ends by itself if they are corrupt.
   * - `corruption`: with lost files it would wait forever, even on the only voter.
   */
  readonly tolerates?: 'nothing' | 'any' | 'lost_files' | 'corruption';
  /** It makes the database larger, and so waits while an emergency compaction makes room. */
  readonly grows?: boolean;
  /**
   * It may be authorized by this member's copy of the users and roles. Other methods pass a read barrier first, even
   * while authentication seems to be off, because the member may have missed a change.
   */
  readonly isAdmittedLocally?: boolean;
  /** It waits while a snapshot of the leader is loaded. A small member waits for running scans, so none may begin. */
  readonly readsKeys?: boolean;
  /** A stream whose client waits for changes, and cannot tell a member that has stopped from a quiet cluster. */
  readonly isWatch?: boolean;
  /** A late renewal loses a lease, and a late health check a member, although both are little work. */
  readonly isUrgent?: boolean;
}

/** All rows get the same properties, so that V8 reads them quickly on every call. */
const DEFAULTS: Required<MethodRow> = {
  isForApplications: false,
  onLearner: false,
  tolerates: 'nothing',
  grows: false,
  isAdmittedLocally: false,
  readsKeys: false,
  isWatch: false,
  isUrgent: false,
};

/** It reads the local copy. A linearizable request is authorized again after its own read barrier. */
const READ: MethodRow = { isForApplications: true, isAdmittedLocally: true };
/** The entry names the caller and the auth revision, and every member checks both when it applies the entry. */
const WRITE: MethodRow = { isForApplications: true, isAdmittedLocally: true, readsKeys: true };
/** It calls other methods on behalf of its caller, and their rows apply to those calls. */
const DELEGATES: MethodRow = { isForApplications: true, onLearner: true, isAdmittedLocally: true };
/** It concerns only this member or needs no permission, and must work without a quorum. */
const INSPECT: MethodRow = { tolerates: 'any', isAdmittedLocally: true };
const REPAIR: MethodRow = { tolerates: 'any' };
/** It passes the barrier itself, after the check that reports an unhealthy cluster instead of a timeout. */
const RESIZE: MethodRow = { ...REPAIR, isAdmittedLocally: true };
const MANAGE: MethodRow = {};
/** Kontiki's own services, which learners serve too. */
const EXTENSION: MethodRow = { onLearner: true };
const SCAN: MethodRow = { ...EXTENSION, isAdmittedLocally: true, readsKeys: true };
const HEALTH: MethodRow = { ...INSPECT, onLearner: true };

const ROWS: ReadonlyMap<string, MethodRow> = new Map([
  ...rows(rpc.KVDefinition, {
    // On a learner the handler refuses a linearizable request, after the caller is authorized.
    range: { ...READ, readsKeys: true, onLearner: true },
    rangeStream: { ...READ, readsKeys: true },
    put: { ...WRITE, grows: true },
    deleteRange: WRITE,
    txn: { ...WRITE, grows: true },
    compact: { isForApplications: true, readsKeys: true },
  }),
  ...rows(rpc.WatchDefinition, { watch: { ...READ, isWatch: true } }),
  ...rows(rpc.LeaseDefinition, {
    leaseGrant: { isForApplications: true, grows: true },
    leaseRevoke: { isForApplications: true },
    // The leader refuses a renewal that was admitted with other users and roles than its own.
    leaseKeepAlive: { isForApplications: true, isAdmittedLocally: true, isUrgent: true },
    leaseTimeToLive: READ,
    leaseLeases: { ...READ, readsKeys: true },
  }),
  ...rows(lock.LockDefinition, { lock: DELEGATES, unlock: DELEGATES }),
  ...rows(election.ElectionDefinition, {
    campaign: DELEGATES,
    proclaim: DELEGATES,
    leader: DELEGATES,
    observe: { ...DELEGATES, isWatch: true },
    resign: DELEGATES,
  }),
  ...rows(rpc.ClusterDefinition, {
    memberList: INSPECT,
    memberAdd: RESIZE,
    memberRemove: RESIZE,
    memberUpdate: REPAIR,
    memberPromote: REPAIR,
  }),
  ...rows(rpc.MaintenanceDefinition, {
    alarm: REPAIR,
    status: { ...INSPECT, onLearner: true },
    defragment: { ...INSPECT, tolerates: 'corruption' },
    hash: INSPECT,
    hashKV: { ...INSPECT, readsKeys: true },
    snapshot: { ...INSPECT, tolerates: 'lost_files', onLearner: true },
    moveLeader: REPAIR,
    downgrade: REPAIR,
  }),
  ...rows(rpc.AuthDefinition, {
    authenticate: INSPECT,
    authStatus: INSPECT,
    authEnable: MANAGE,
    authDisable: MANAGE,
    userAdd: MANAGE,
    userGet: MANAGE,
    userList: MANAGE,
    userDelete: MANAGE,
    userChangePassword: MANAGE,
    userGrantRole: MANAGE,
    userRevokeRole: MANAGE,
    roleAdd: MANAGE,
    roleGet: MANAGE,
    roleList: MANAGE,
    roleDelete: MANAGE,
    roleGrantPermission: MANAGE,
    roleRevokePermission: MANAGE,
  }),
  ...rows(health.HealthDefinition, { check: { ...HEALTH, isUrgent: true }, list: HEALTH, watch: HEALTH }),
  ...rows(kontiki.RebuildsDefinition, { start: { ...EXTENSION, ...REPAIR }, list: { ...EXTENSION, ...REPAIR } }),
  ...rows(kontiki.UsageDefinition, { measure: SCAN }),
  ...rows(kontiki.QuotasDefinition, {
    set: EXTENSION,
    delete: EXTENSION,
    list: { ...EXTENSION, isAdmittedLocally: true },
  }),
  ...rows(kontiki.ClientsDefinition, { list: SCAN, authors: EXTENSION }),
]);

function rows<Definition extends ServiceDefinition>(
  { methods }: Definition,
  byName: { readonly [Name in keyof Definition['methods']]: MethodRow },
): readonly (readonly [path: string, row: MethodRow])[] {
  return Object.entries(methods).map(([name, { path }]) => [path, { ...DEFAULTS, ...byName[name] }]);
}

/** @param path  of a gRPC method */
export function rowOf(path: string): MethodRow {
  const row = ROWS.get(path);
  assert(row !== undefined, `the method ${path} has no row in the table of availability`);
  return row;
}
