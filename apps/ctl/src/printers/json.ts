import { type auth, kontiki, type kv, type rpc } from '@kontiki/proto';
import { formatTime } from '../backup/format-time.js';
import type { RevisionRange } from '../backup/restorable.js';
import { type GoValue, omitEmpty, writeGoJson } from '../formats/go/json.js';
import type { Host } from '../process/host.js';
import { clientsObject } from './client-lines.js';
import { quotaObjects } from './quota-rows.js';
import type { PrinterOptions, Renderers, Results } from './results.js';

type Json = { readonly [name: string]: GoValue | undefined };
type WithHeader = { readonly header: rpc.ResponseHeader | undefined };

/** One line of JSON with the names and numbers that etcdctl gives them. */
export function jsonRenderers({ stdout }: Host, { isHex }: PrinterOptions): Renderers {
  const write = (value: GoValue): void => {
    writeGoJson(value, (piece) => stdout.write(piece));
    stdout.write('\n');
  };
  const headOnly = ({ response }: { readonly response: WithHeader }): void => write(withHeader(response));
  const membership = (
    response: WithHeader & { readonly members: readonly rpc.Member[] },
    member?: rpc.Member,
  ): void => {
    if (isHex) {
      const added = member === undefined ? {} : { member: hexMember(member) };
      return write({ header: hexHeader(response.header), ...added, members: response.members.map(hexMember) });
    }
    const added = member === undefined ? undefined : memberJson(member);
    write(withHeader(response, { member: added, members: response.members.map(memberJson) }));
  };
  const endpoints =
    <Response>(name: string, json: (response: Response) => GoValue) =>
    (all: readonly { readonly endpoint: string; readonly response: Response }[]): void =>
      write(
        all.length === 0 ? null : all.map(({ endpoint, response }) => ({ Endpoint: endpoint, [name]: json(response) })),
      );
  const downgrade = ({ response }: Results['downgradeEnable']): void =>
    write(withHeader(response, { version: response.version }));

  return {
    put: ({ response }) => write(putJson(response)),
    get: ({ response }) => write(rangeJson(response)),
    delete: ({ response }) => write(deleteJson(response)),
    txn: ({ response }) => write(txnJson(response)),
    watch: ({ response }) =>
      write({
        Header: response.header === undefined ? null : headerJson(response.header),
        Events: response.events.length === 0 ? null : response.events.map(eventJson),
        CompactRevision: response.compactRevision,
        Canceled: response.canceled,
        Created: response.created,
        CancelReason: response.cancelReason,
      }),
    leaseGrant: ({ response: { header, ID, TTL, error } }) => write({ ...leaseHeader(header), ID, TTL, Error: error }),
    leaseRevoke: headOnly,
    leaseKeepAlive: ({ response: { header, ID, TTL } }) => write({ ...leaseHeader(header), ID, TTL }),
    leaseTimeToLive: ({ response: { header, ID, TTL, grantedTTL, keys } }) =>
      write({
        ...leaseHeader(header),
        id: ID,
        ttl: TTL,
        'granted-ttl': grantedTTL,
        keys: keys.length === 0 ? null : keys,
      }),
    leases: ({ response: { header, leases } }) =>
      write({ ...leaseHeader(header), leases: leases.map(({ ID }) => ({ id: ID })) }),
    memberAdd: ({ response }) => membership(response, response.member),
    memberRemove: ({ response }) => membership(response),
    memberUpdate: ({ response }) => membership(response),
    memberPromote: ({ response }) => membership(response),
    memberList: ({ response }) => membership(response),
    rebuilds: ({ response }) =>
      write(
        response.rebuilds.map(({ name, ID, replacementID, peerURLs, phase }) => ({
          name,
          ID: ID.toString(16),
          replacementID: replacementID.toString(16),
          peerURLs,
          phase: Object.keys(kontiki.Rebuild_Phase)[phase] ?? phase,
        })),
      ),
    quotaList: ({ response: { quotas, notEnforcedBy } }) => write({ quotas: quotaObjects(quotas), notEnforcedBy }),
    clients: ({ report }) => write(clientsObject(report)),
    quotaChange: (result) => write({ ...result }),
    usage: ({ response: { header, entries, windowMs }, quotas }) =>
      write({
        revision: header?.revision ?? 0,
        windowMs,
        entries: entries.map(({ kind, key, current, history, written }) => ({
          kind: Object.keys(kontiki.UsageEntry_Kind)[kind] ?? kind,
          key,
          current: { ...current },
          history: { ...history },
          written: { ...written },
        })),
        ...(quotas && { quotas: quotaObjects(quotas) }),
      }),
    endpointHealth: (all) =>
      write(
        all.map(({ endpoint, isHealthy, took, error }) => ({
          endpoint,
          health: isHealthy,
          took,
          ...omitEmpty({ error }),
        })),
      ),
    endpointStatus: endpoints('Status', statusJson),
    endpointHashKv: endpoints('HashKV', hashJson),
    snapshotStatus: ({ hash, revision, totalKeys, totalSize, version }) =>
      write({ hash, revision, totalKey: totalKeys, totalSize, version }),
    fileHash: ({ hash, hashRevision, compactRevision }) => write({ hash, hashRevision, compactRevision }),
    verification: ({ findings, format, files, sizeBytes, member }) =>
      write({
        sound: findings.length === 0,
        format,
        files,
        size: sizeBytes,
        ...(member && {
          ...member,
          id: member.id.toString(16),
          clusterId: member.clusterId.toString(16),
          voters: member.voters.map((id) => id.toString(16)),
        }),
        findings: findings.map((finding) => ({ ...finding })),
      }),
    backup: ({ clusterId, ranges, keysOnly, gaps, fulls, bytes, isEndUnknown }) =>
      write({
        clusterId,
        restorable: ranges.map(revisionsJson),
        keysOnly: keysOnly.map(revisionsJson),
        gaps: gaps.map(revisionsJson),
        fullSnapshots: fulls.map(({ name, chain, revision, timeMs, bytes: size }) => {
          return { file: name, revision, time: formatTime(timeMs), size, chain };
        }),
        totalSize: bytes,
        ...(isEndUnknown && { isEndUnknown }),
      }),
    moveLeader: headOnly,
    downgradeValidate: downgrade,
    downgradeEnable: downgrade,
    downgradeCancel: downgrade,
    alarm: ({ response }) =>
      write(
        withHeader(response, { alarms: response.alarms.map(({ memberID, alarm }) => omitEmpty({ memberID, alarm })) }),
      ),
    authStatus: ({ response }) =>
      write(withHeader(response, { enabled: response.enabled, authRevision: response.authRevision })),
    roleAdd: headOnly,
    roleGet: ({ response }) => write(withHeader(response, { perm: response.perm.map(permissionJson) })),
    roleDelete: headOnly,
    roleList: ({ response }) => write(withHeader(response, { roles: response.roles })),
    roleGrantPermission: headOnly,
    roleRevokePermission: headOnly,
    userAdd: headOnly,
    userGet: ({ response }) => write(withHeader(response, { roles: response.roles })),
    userList: ({ response }) => write(withHeader(response, { users: response.users })),
    userChangePassword: headOnly,
    userGrantRole: headOnly,
    userRevokeRole: headOnly,
    userDelete: headOnly,
  };
}

function withHeader({ header }: WithHeader, fields: Json = {}): Json {
  return omitEmpty({ header: header && headerJson(header), ...fields });
}

function headerJson({ clusterId, memberId, revision, raftTerm }: rpc.ResponseHeader): Json {
  return omitEmpty({ cluster_id: clusterId, member_id: memberId, revision, raft_term: raftTerm });
}

/** Responses about leases have the fields of the header among their own. */
function leaseHeader(header: rpc.ResponseHeader | undefined): Json {
  return header === undefined ? {} : headerJson(header);
}

function hexHeader(header: rpc.ResponseHeader | undefined): GoValue {
  if (header === undefined) return null;
  const { clusterId, memberId, revision, raftTerm } = header;
  const ids = { cluster_id: clusterId.toString(16), member_id: memberId.toString(16) };
  return { ...ids, ...omitEmpty({ revision, raft_term: raftTerm }) };
}

function memberJson({ ID, name, peerURLs, clientURLs, isLearner }: rpc.Member): Json {
  return omitEmpty({ ID, name, peerURLs, clientURLs, isLearner });
}

function hexMember(member: rpc.Member): Json {
  return { ...memberJson(member), ID: member.ID.toString(16) };
}

function pairJson({ key, createRevision, modRevision, version, value, lease }: kv.KeyValue): Json {
  const revisions = { create_revision: createRevision, mod_revision: modRevision, version };
  return omitEmpty({ key, ...revisions, value, lease });
}

function eventJson({ type, kv: current, prevKv }: kv.Event): Json {
  return omitEmpty({ type, kv: current && pairJson(current), prev_kv: prevKv && pairJson(prevKv) });
}

function putJson(response: rpc.PutResponse): Json {
  return withHeader(response, { prev_kv: response.prevKv && pairJson(response.prevKv) });
}

function rangeJson(response: rpc.RangeResponse): Json {
  return withHeader(response, { kvs: response.kvs.map(pairJson), more: response.more, count: response.count });
}

function deleteJson(response: rpc.DeleteRangeResponse): Json {
  return withHeader(response, { deleted: response.deleted, prev_kvs: response.prevKvs.map(pairJson) });
}

function txnJson(response: rpc.TxnResponse): Json {
  const responses = response.responses.map((each) => ({ Response: operationJson(each) }));
  return withHeader(response, { succeeded: response.succeeded, responses });
}

function operationJson({ response }: rpc.ResponseOp): Json {
  switch (response?.$case) {
    case 'responseRange':
      return { response_range: rangeJson(response.value) };
    case 'responsePut':
      return { response_put: putJson(response.value) };
    case 'responseDeleteRange':
      return { response_delete_range: deleteJson(response.value) };
    case 'responseTxn':
      return { response_txn: txnJson(response.value) };
    default:
      return {};
  }
}

function statusJson(response: rpc.StatusResponse): Json {
  const { downgradeInfo, header: _, ...fields } = response;
  const { version, dbSize, leader, raftIndex, raftTerm, raftAppliedIndex, errors } = fields;
  const { dbSizeInUse, isLearner, storageVersion, dbSizeQuota, limits } = fields;
  return withHeader(response, {
    ...{ version, dbSize, leader, raftIndex, raftTerm, raftAppliedIndex, errors },
    ...{ dbSizeInUse, isLearner, storageVersion, dbSizeQuota },
    downgradeInfo:
      downgradeInfo && omitEmpty({ enabled: downgradeInfo.enabled, targetVersion: downgradeInfo.targetVersion }),
    limits: limits.map(({ name, value, used }) => ({ name, value, used })),
  });
}

function hashJson(response: rpc.HashKVResponse): Json {
  const { hash, compactRevision, hashRevision } = response;
  return withHeader(response, { hash, compact_revision: compactRevision, hash_revision: hashRevision });
}

function permissionJson({ permType, key, rangeEnd }: auth.Permission): Json {
  return omitEmpty({ permType, key, range_end: rangeEnd });
}

function revisionsJson({ firstRevision, lastRevision, firstTimeMs, lastTimeMs, chain }: RevisionRange): Json {
  return { firstRevision, lastRevision, firstTime: formatTime(firstTimeMs), lastTime: formatTime(lastTimeMs), chain };
}
