import { auth, type kv, type rpc } from '@kontiki/proto';
import { quote, quoteBytes } from '../formats/go/quote.js';
import type { Host } from '../process/host.js';
import type { PrinterOptions, Renderers } from './results.js';
import { leaseText } from './simple.js';

const ALARM_NAMES = ['NONE', 'NOSPACE', 'CORRUPT'];
const PERMISSION_NAMES = Object.keys(auth.Permission_Type);

/** `"Name" : value`, a line each. */
export function fieldsRenderers({ stdout }: Host, { isHex }: PrinterOptions): Renderers {
  const field = (name: string, value: string | number | bigint | boolean): void =>
    stdout.write(`"${name}" : ${value}\n`);
  const stored = (name: string, bytes: Uint8Array): void => {
    stdout.write(`"${name}" : `);
    // Quoted bytes have no control characters, so a terminal gets them, too.
    stdout.writeBytes(quoteBytes(bytes));
    stdout.write('\n');
  };
  const gap = (): void => stdout.write('\n');
  const id = (value: bigint): string => value.toString(isHex ? 16 : 10);
  const lease = (value: bigint): string => (isHex ? leaseText(value) : String(value));

  const head = (header: rpc.ResponseHeader | undefined): void => {
    field('ClusterID', id(header?.clusterId ?? 0n));
    field('MemberID', id(header?.memberId ?? 0n));
    // Calls that have nothing to do with the store have none.
    if (header !== undefined && header.revision > 0) field('Revision', header.revision);
    field('RaftTerm', header?.raftTerm ?? 0);
  };
  const pair = (each: kv.KeyValue, prefix = ''): void => {
    stored(`${prefix}Key`, each.key);
    field(`${prefix}CreateRevision`, each.createRevision);
    field(`${prefix}ModRevision`, each.modRevision);
    field(`${prefix}Version`, each.version);
    stored(`${prefix}Value`, each.value);
    field(`${prefix}Lease`, lease(each.lease));
  };
  const headOnly = ({ response }: { readonly response: { readonly header: rpc.ResponseHeader | undefined } }): void =>
    head(response.header);

  const renderers = {
    put: ({ response }) => {
      head(response.header);
      if (response.prevKv !== undefined) pair(response.prevKv, 'Prev');
    },
    get: ({ response }) => {
      head(response.header);
      for (const each of response.kvs) pair(each);
      field('More', response.more);
      field('Count', response.count);
    },
    delete: ({ response }) => {
      head(response.header);
      field('Deleted', response.deleted);
      for (const each of response.prevKvs) pair(each, 'Prev');
    },
    txn: ({ response: { header, succeeded, responses } }) => {
      head(header);
      field('Succeeded', succeeded);
      for (const { response } of responses) {
        if (response?.$case === 'responsePut') renderers.put({ response: response.value });
        if (response?.$case === 'responseRange') renderers.get({ response: response.value });
        if (response?.$case === 'responseDeleteRange') renderers.delete({ response: response.value });
      }
    },
    watch: ({ response }) => {
      head(response.header);
      for (const { type, kv: current, prevKv } of response.events) {
        field('Type', type === 0 ? 'PUT' : 'DELETE');
        if (prevKv !== undefined) pair(prevKv, 'Prev');
        if (current !== undefined) pair(current);
      }
    },
    leaseGrant: ({ response }) => {
      head(response.header);
      field('ID', lease(response.ID));
      field('TTL', response.TTL);
    },
    leaseRevoke: headOnly,
    leaseKeepAlive: ({ response }) => {
      head(response.header);
      field('ID', lease(response.ID));
      field('TTL', response.TTL);
    },
    leaseTimeToLive: ({ response }) => {
      head(response.header);
      field('ID', lease(response.ID));
      field('TTL', response.TTL);
      field('GrantedTTL', response.grantedTTL);
      for (const key of response.keys) stored('Key', key);
    },
    leases: ({ response }) => {
      head(response.header);
      for (const { ID } of response.leases) field('ID', lease(ID));
    },
    memberList: ({ response }) => {
      head(response.header);
      for (const { ID, name, peerURLs, clientURLs, isLearner } of response.members) {
        field('ID', id(ID));
        field('Name', quote(name));
        for (const url of peerURLs) field('PeerURL', quote(url));
        for (const url of clientURLs) field('ClientURL', quote(url));
        field('IsLearner', isLearner);
        gap();
      }
    },
    endpointHealth: (all) => {
      for (const { endpoint, isHealthy, took, error } of all) {
        field('Endpoint', quote(endpoint));
        field('Health', isHealthy);
        field('Took', took);
        field('Error', error);
        gap();
      }
    },
    endpointStatus: (all) => {
      for (const { endpoint, response } of all) {
        head(response.header);
        field('Version', quote(response.version));
        field('StorageVersion', quote(response.storageVersion));
        field('DBSize', response.dbSize);
        field('DBSizeInUse', response.dbSizeInUse);
        field('DBSizeQuota', response.dbSizeQuota);
        field('Leader', response.leader);
        field('IsLearner', response.isLearner);
        field('RaftIndex', response.raftIndex);
        field('RaftAppliedIndex', response.raftAppliedIndex);
        field('Errors', `[${response.errors.join(' ')}]`);
        field('Endpoint', quote(endpoint));
        field('DowngradeTargetVersion', quote(response.downgradeInfo?.targetVersion ?? ''));
        field('DowngradeEnabled', response.downgradeInfo?.enabled ?? false);
        // Of Kontiki; etcd has none.
        for (const { name, value, used } of response.limits) {
          field('Limit', `${quote(name)} ${value < 0 ? 'none' : value}, used ${used}`);
        }
        gap();
      }
    },
    endpointHashKv: (all) => {
      for (const { endpoint, response } of all) {
        head(response.header);
        field('Endpoint', quote(endpoint));
        field('Hash', response.hash);
        field('HashRevision', response.hashRevision);
        gap();
      }
    },
    snapshotStatus: ({ hash, revision, totalKeys, totalSize, version }) => {
      field('Hash', hash);
      field('Revision', revision);
      field('Keys', totalKeys);
      field('Size', totalSize);
      field('Version', version);
    },
    fileHash: ({ hash, hashRevision, compactRevision }) => {
      field('Hash', hash);
      field('Hash revision', hashRevision);
      field('Compact revision', compactRevision);
    },
    alarm: ({ response }) => {
      head(response.header);
      for (const { memberID, alarm } of response.alarms) {
        field('MemberID', id(memberID));
        field('AlarmType', ALARM_NAMES[alarm] ?? alarm);
        gap();
      }
    },
    roleAdd: headOnly,
    roleGet: ({ response }) => {
      head(response.header);
      for (const { permType, key, rangeEnd } of response.perm) {
        // Two spaces: scripts have learned them.
        field('PermType', ` ${PERMISSION_NAMES[permType] ?? permType}`);
        stored('Key', key);
        stored('RangeEnd', rangeEnd);
      }
    },
    roleDelete: headOnly,
    roleList: ({ response }) => {
      head(response.header);
      stdout.write(`"Roles" :${response.roles.map((role) => ` ${quote(role)}`).join('')}\n`);
    },
    roleGrantPermission: headOnly,
    roleRevokePermission: headOnly,
    userAdd: headOnly,
    userChangePassword: headOnly,
    userGrantRole: headOnly,
    userRevokeRole: headOnly,
    userDelete: headOnly,
  } satisfies Renderers;
  return renderers;
}
