import { auth, type kv, type rpc } from '@kontiki/proto';
import { prefixEnd } from '../formats/prefix-end.js';
import { forCell, toText } from '../formats/text.js';
import type { Host } from '../process/host.js';
import { writeStored } from '../process/write-stored.js';
import { backupLines } from './backup-lines.js';
import { clientLines } from './client-lines.js';
import { quotaRows } from './quota-rows.js';
import type { PrinterOptions, Renderers } from './results.js';
import { fileHashRows, hashRows, memberRows, type Rows, rebuildRows, snapshotRows, statusRows } from './rows.js';
import { usageRows } from './usage-rows.js';
import { verificationLines } from './verification-lines.js';

const OPEN_END = '\0';
const { READ, WRITE, READWRITE } = auth.Permission_Type;
const HEX_DIGITS = Buffer.from('0123456789abcdef');
/** `\x` in the upper half of a word. */
const HEX_ESCAPE = 0x5c78_0000;
const ALARM_NAMES = ['NONE', 'NOSPACE', 'CORRUPT'];

/** Lines for people and for scripts that read line by line. */
export function simpleRenderers({ stdout, stderr }: Host, { isHex }: PrinterOptions): Renderers {
  const line = (text: string): void => stdout.write(`${text}\n`);
  const stored = (bytes: Uint8Array): void => {
    writeStored(stdout, isHex ? hexBytes(bytes) : bytes);
    stdout.write('\n');
  };
  const pair = ({ key, value }: kv.KeyValue, isValueOnly = false): void => {
    if (!isValueOnly) stored(key);
    stored(value);
  };
  const list = ({ rows }: Rows): void => {
    for (const row of rows) line(row.join(', '));
  };
  /** Figures are aligned. The last cell is a name, of any length. */
  const columns = ({ header, rows }: Rows): void => {
    const all = [header.map((title) => title.toUpperCase()), ...rows];
    const widths = header.slice(0, -1).map((_, at) => Math.max(...all.map((row) => row[at]!.length)));
    for (const row of all) line(row.map((cell, at) => forCell(cell).padStart(widths[at] ?? 0)).join('  '));
  };

  const renderers = {
    put: ({ response: { prevKv } }) => {
      line('OK');
      if (prevKv !== undefined) pair(prevKv);
    },
    get: ({ response, isValueOnly }) => {
      for (const each of response.kvs) pair(each, isValueOnly);
    },
    delete: ({ response }) => {
      line(String(response.deleted));
      for (const each of response.prevKvs) pair(each);
    },
    txn: ({ response: { succeeded, responses } }) => {
      line(succeeded ? 'SUCCESS' : 'FAILURE');
      for (const { response } of responses) {
        line('');
        if (response?.$case === 'responsePut') renderers.put({ response: response.value });
        if (response?.$case === 'responseRange') renderers.get({ response: response.value });
        if (response?.$case === 'responseDeleteRange') renderers.delete({ response: response.value });
      }
    },
    watch: ({ response }) => {
      for (const { type, kv: current, prevKv } of response.events) {
        line(type === 0 ? 'PUT' : 'DELETE');
        if (prevKv !== undefined) pair(prevKv);
        if (current !== undefined) pair(current);
      }
    },
    leaseGrant: ({ response: { ID, TTL } }) => line(`lease ${leaseText(ID)} granted with TTL(${TTL}s)`),
    leaseRevoke: ({ id }) => line(`lease ${leaseText(id)} revoked`),
    leaseKeepAlive: ({ response: { ID, TTL } }) => line(`lease ${leaseText(ID)} keepalived with TTL(${TTL})`),
    leaseTimeToLive: ({ response: { ID, TTL, grantedTTL, keys }, hasKeys }) => {
      if (grantedTTL === 0 && TTL === -1) return line(`lease ${leaseText(ID)} already expired`);
      const attached = hasKeys ? `, attached keys([${keys.map(toText).join(' ')}])` : '';
      line(`lease ${leaseText(ID)} granted with TTL(${grantedTTL}s), remaining(${TTL}s)${attached}`);
    },
    leases: ({ response: { leases } }) => {
      line(`found ${leases.length} leases`);
      for (const { ID } of leases) line(leaseText(ID));
    },
    memberAdd: ({ response: { member, header } }) =>
      line(
        `Member ${idText(member?.ID)} added${member?.isLearner ? ' as learner' : ''} to cluster ${clusterText(header)}`,
      ),
    memberRemove: ({ id, response }) =>
      line(`Member ${idText(id)} removed from cluster ${clusterText(response.header)}`),
    memberUpdate: ({ id, response }) => line(`Member ${idText(id)} updated in cluster ${clusterText(response.header)}`),
    memberPromote: ({ id, response }) =>
      line(`Member ${idText(id)} promoted in cluster ${clusterText(response.header)}`),
    memberList: ({ response }) => list(memberRows(response)),
    endpointHealth: (all) => {
      for (const { endpoint, took, error } of all) {
        if (error === '') line(`${endpoint} is healthy: successfully committed proposal: took = ${took}`);
        else stderr.write(`${endpoint} is unhealthy: failed to commit proposal: ${error}\n`);
      }
    },
    endpointStatus: (all) => list(statusRows(all)),
    endpointHashKv: (all) => list(hashRows(all)),
    snapshotStatus: (status) => list(snapshotRows(status)),
    fileHash: (hash) => list(fileHashRows(hash)),
    clients: ({ report, nowMs }) => {
      for (const text of clientLines(report, nowMs)) line(text);
    },
    usage: ({ response, quotas }) => {
      columns(usageRows(response));
      if (quotas === undefined) return;
      line('');
      columns(quotaRows(quotas));
    },
    quotaList: ({ response }) => columns(quotaRows(response.quotas)),
    quotaChange: ({ prefix, change }) => line(`Quota of ${toText(prefix)} ${change}`),
    rebuilds: ({ response }) => list(rebuildRows(response)),
    verification: (result) => verificationLines(result).forEach(line),
    backup: (listing) => backupLines(listing).forEach(line),
    moveLeader: ({ from, to }) => line(`Leadership transferred from ${from.toString(16)} to ${to.toString(16)}`),
    downgradeValidate: ({ response }) => line(`Downgrade validate success, cluster version ${response.version}`),
    downgradeEnable: ({ response }) => line(`Downgrade enable success, cluster version ${response.version}`),
    downgradeCancel: ({ response }) => line(`Downgrade cancel success, cluster version ${response.version}`),
    alarm: ({ response }) => {
      for (const { memberID, alarm } of response.alarms)
        line(`memberID:${memberID}  alarm:${ALARM_NAMES[alarm] ?? alarm}`);
    },
    authStatus: ({ response: { enabled, authRevision } }) =>
      line(`Authentication Status: ${enabled}\nAuthRevision: ${authRevision}`),
    roleAdd: ({ name }) => line(`Role ${name} created`),
    roleGet: ({ name, response: { perm } }) => {
      const isRoot = name === 'root' && perm.length === 0;
      const ranges = (...types: readonly number[]): string => {
        if (isRoot) return '\t[, <open ended>\n';
        return perm.flatMap((each) => (types.includes(each.permType) ? [`\t${rangeText(each)}\n`] : [])).join('');
      };
      stdout.write(`Role ${name}\nKV Read:\n${ranges(READ, READWRITE)}KV Write:\n${ranges(WRITE, READWRITE)}`);
    },
    roleDelete: ({ name }) => line(`Role ${name} deleted`),
    roleList: ({ response }) => response.roles.forEach(line),
    roleGrantPermission: ({ name }) => line(`Role ${name} updated`),
    roleRevokePermission: ({ name, key, rangeEnd }) => {
      const end = rangeEnd === OPEN_END ? '<open ended>' : `${rangeEnd})`;
      const what = rangeEnd === '' ? `key ${key}` : `range [${key}, ${end}`;
      line(`Permission of ${what} is revoked from role ${name}`);
    },
    userAdd: ({ name }) => line(`User ${name} created`),
    userGet: ({ name, response }) => line(`User: ${name}\nRoles:${response.roles.map((role) => ` ${role}`).join('')}`),
    userList: ({ response }) => response.users.forEach(line),
    userChangePassword: () => line('Password updated'),
    userGrantRole: ({ user, role }) => line(`Role ${role} is granted to user ${user}`),
    userRevokeRole: ({ user, role }) => line(`Role ${role} is revoked from user ${user}`),
    userDelete: ({ name }) => line(`User ${name} deleted`),
  } satisfies Renderers;
  return renderers;
}

/** `\x61\x62` */
function hexBytes(bytes: Uint8Array): Uint8Array {
  const hex = Buffer.allocUnsafe(4 * bytes.length);
  const view = new DataView(hex.buffer, hex.byteOffset, hex.length);
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at]!;
    view.setUint32(4 * at, HEX_ESCAPE | (HEX_DIGITS[byte >> 4]! << 8) | HEX_DIGITS[byte & 15]!);
  }
  return hex;
}

export function leaseText(id: bigint): string {
  return id.toString(16).padStart(16, '0');
}

function idText(id = 0n): string {
  return id.toString(16).padStart(16);
}

function clusterText(header: rpc.ResponseHeader | undefined): string {
  return idText(header?.clusterId);
}

function rangeText({ key, rangeEnd }: auth.Permission): string {
  const from = toText(key);
  const end = toText(rangeEnd);
  if (end === '') return from;
  const range = end === OPEN_END ? `[${from}, <open ended>` : `[${from}, ${end})`;
  return from !== '' && toText(prefixEnd(key)) === end ? `${range} (prefix ${from})` : range;
}
