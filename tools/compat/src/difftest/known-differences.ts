/**
 * Differences between correct servers. Each entry has a reason and a predicate on the request and both responses, so
 * that it permits nothing else. A run counts the uses of each.
 *
 * The reference server is etcd 3.7, whose behaviour Kontiki follows, or 3.5 if there is no other. All other differences
 * are defects.
 */
import { rpc } from '@kontiki/proto';
import { fromLatin1 } from '@kontiki/std';
import { type Answer, isRecord, type Tree } from './answer.js';
import { authExceptions } from './known-auth-differences.js';
import type { KnownDifference } from './known-difference.js';
import type { Bytes, Operation, Range } from './operation.js';
import { isPermutation, withoutTies } from './unordered.js';

export const knownDifferences: readonly KnownDifference[] = [
  {
    name: 'sort-option-checked',
    reason: '3.6 refuses an unknown sort order; 3.5 ignores it (unknown sort targets crash it, so none is sent)',
    normalize: ({ operation, left, right }) =>
      (rangesOf(operation).some(hasUnknownOrder) || isRawWithUnknownOrder(operation)) &&
      right.status === 3 &&
      right.details === 'etcdserver: invalid sort option'
        ? { left, right: left }
        : undefined,
  },
  {
    name: 'hash-revision',
    reason: '3.6 adds HashKVResponse.hash_revision, the revision hashed up to',
    normalize: ({ operation, left, right, resolve }) => {
      if (operation.kind !== 'hashKv' || !isRecord(left.message) || !isRecord(right.message)) return undefined;
      const { hashRevision: before, ...leftRest } = left.message;
      const { hashRevision: after, ...rightRest } = right.message;
      const asked = Number(resolve(operation.revision));
      // A negative revision beyond 2^53 is returned rounded; it is invalid anyway.
      const fits = after === (asked === 0 ? currentOf(right) : Math.max(asked, Number.MIN_SAFE_INTEGER));
      return before === 0 && fits
        ? { left: { ...left, message: leftRest }, right: { ...right, message: rightRest } }
        : undefined;
    },
  },
  {
    name: 'hash-revision-beyond-numbers',
    reason: 'etcd returns a negative revision beyond 2^53 unchanged; here it is rounded to a number',
    normalize: ({ operation, left, right, resolve }) =>
      operation.kind === 'hashKv' &&
      resolve(operation.revision) < BigInt(Number.MIN_SAFE_INTEGER) &&
      isRecord(left.message) &&
      left.message['undecodable'] !== undefined &&
      isRecord(right.message) &&
      right.message['hashRevision'] === Number.MIN_SAFE_INTEGER
        ? { left, right: left }
        : undefined,
  },
  {
    name: 'lease-of-keys-only',
    reason: '3.7 omits leases in ranges with keys only; they are returned here, as until 3.6',
    normalize: ({ operation, left, right }) => {
      if (!rangesOf(operation).some(({ keysOnly }) => keysOnly)) return undefined;
      const message = withoutLeases(left.message, right.message);
      return message === right.message ? undefined : { left, right: { ...right, message: message! } };
    },
  },
  {
    name: 'remembered-hash',
    reason:
      'both answer HashKV at the revision of an earlier compaction from memory, but only once that has ended, and if ' +
      'the one before had ended when it began; until then one of them has the present compact revision, or "compacted"',
    normalize: ({ operation, left, right, resolve }) => {
      if (operation.kind !== 'hashKv') return undefined;
      const asked = Number(resolve(operation.revision));
      /** The answer of `other` if it also remembered the hash. */
      const asRemembered = (one: typeof left, other: typeof left): typeof left | undefined => {
        if (!isRecord(one.message)) return undefined;
        const { hash, compactRevision } = one.message;
        if (asked <= 0 || typeof compactRevision !== 'number' || compactRevision >= asked) return undefined;
        if (other.status === 11 && other.details === 'etcdserver: mvcc: required revision has been compacted')
          return one;
        if (!isRecord(other.message) || other.message['compactRevision'] !== asked) return undefined;
        return { ...other, message: { ...other.message, hash: hash!, compactRevision } };
      };
      const [newLeft, newRight] = [asRemembered(right, left), asRemembered(left, right)];
      return (newLeft ?? newRight) && { left: newLeft ?? left, right: newRight ?? right };
    },
  },
  {
    name: 'hash-after-compact-0',
    reason:
      'after a compaction at revision 0, which only an empty store allows, etcd takes HashKV of revision 0 (the current ' +
      'one) for that compaction and answers what it remembers of it until it restarts',
    normalize: ({ operation, left, right, resolve }) => {
      if (operation.kind !== 'hashKv' || !isRecord(left.message) || !isRecord(right.message)) return undefined;
      const never = left.message['compactRevision'] === -1;
      const compacted = right.message['compactRevision'];
      return resolve(operation.revision) === 0n && never && typeof compacted === 'number' && compacted >= 0
        ? { left, right: { ...right, message: left.message } }
        : undefined;
    },
  },
  {
    name: 'status-of-3.6',
    reason: 'Status returns the compatible version, and storageVersion, dbSizeQuota and downgradeInfo since 3.6',
    normalize: ({ operation, left, right }) => {
      if (operation.kind !== 'status' || !isRecord(left.message) || !isRecord(right.message)) return undefined;
      const { version: leftVersion, storageVersion: _, dbSizeQuota: __, ...leftRest } = left.message;
      const { version, storageVersion, dbSizeQuota, downgradeInfo, ...rightRest } = right.message;
      const fits =
        typeof leftVersion === 'string' &&
        leftVersion.startsWith('3.5.') &&
        typeof version === 'string' &&
        version.startsWith('3.7.') &&
        storageVersion === '3.7.0' &&
        dbSizeQuota === 2 * 1024 ** 3 &&
        isRecord(downgradeInfo) &&
        downgradeInfo['enabled'] === false;
      return fits ? { left: { ...left, message: leftRest }, right: { ...right, message: rightRest } } : undefined;
    },
  },
  {
    name: 'progress-after-compaction',
    reason:
      'once a compaction has cancelled a watcher, etcd ignores progress requests of its stream; here the progress of ' +
      'the remaining watchers is reported',
    normalize: ({ operation, left, right }) => {
      if (operation.kind !== 'progress' || !isRecord(left.message) || !isRecord(right.message)) return undefined;
      const silent = listOf(left, 'revisions')?.length === 0;
      return silent && left.message['overtaken'] === true && right.message['overtaken'] === true
        ? { left, right: left }
        : undefined;
    },
  },
  {
    name: 'unmarshal-text',
    reason: 'the error for an undecodable message depends on the protobuf library',
    normalize: ({ operation, left, right }) => {
      const prefix =
        operation.kind === 'raw'
          ? 'grpc: error unmarshalling request: '
          : 'grpc: failed to unmarshal the received message: ';
      const both = [left, right].every((answer) => answer.status === 13 && answer.details.startsWith(prefix));
      return (operation.kind === 'raw' || operation.kind === 'rawStream') && both ? { left, right: left } : undefined;
    },
  },
  {
    name: 'unknown-method-text-of-grpc-js',
    reason: 'with KONTIKI_GRPC_ENGINE=grpc-js, that library answers unknown methods itself, with the same code',
    normalize: ({ operation, left, right }) =>
      process.env['KONTIKI_GRPC_ENGINE'] === 'grpc-js' &&
      operation.kind === 'raw' &&
      left.status === 12 &&
      /^(unknown (method|service)|malformed method name)/.test(left.details) &&
      right.details === `The server does not implement the method ${operation.path}`
        ? { left, right: { ...right, details: left.details } }
        : undefined,
  },
  {
    name: 'text-format-spaces',
    reason: 'protobuf for Go puts one or two spaces between the fields of a message as text, differently in each build',
    normalize: ({ operation, left, right }) => {
      const errors = listOf(left, 'errors');
      if (operation.kind !== 'status' || errors === undefined || !isRecord(left.message)) return undefined;
      const single = errors.map((text) => String(text).replaceAll('  ', ' '));
      return { left: { ...left, message: { ...left.message, errors: single } }, right };
    },
  },
  {
    name: 'varint-overflow',
    reason: 'a varint with more than 64 bits is refused; gogo/protobuf drops the additional bits',
    normalize: ({ operation, left, right }) =>
      (operation.kind === 'raw' || operation.kind === 'rawStream') &&
      hasVarintBeyond64(operation.bytes) &&
      right.status === 13 &&
      right.details.endsWith('varint of more than 64 bits')
        ? { left, right: left }
        : undefined,
  },
  {
    name: 'tag-beyond-32-bits',
    reason: 'a tag with more than 32 bits is refused; gogo/protobuf truncates it',
    normalize: ({ operation, left, right }) => {
      const raw = operation.kind === 'raw' || operation.kind === 'rawStream';
      const tag = /: no field has tag (\d+)$/.exec(right.details)?.[1];
      return raw && right.status === 13 && Number(tag) >= 2 ** 32 ? { left, right: left } : undefined;
    },
  },
  {
    name: 'remaining-time',
    reason: 'the remaining TTL decreases between the two calls; allows 3 s plus the time between the last restarts',
    normalize: ({ operation, left, right, restartsApart }) => {
      if (operation.kind !== 'timeToLive' || !isRecord(left.message) || !isRecord(right.message)) return undefined;
      const [ours, theirs] = [right.message['TTL'], left.message['TTL']];
      const close =
        typeof ours === 'number' && typeof theirs === 'number' && Math.abs(ours - theirs) <= 3 + restartsApart;
      return close && ours > 0 && theirs > 0
        ? { left, right: { ...right, message: { ...right.message, TTL: theirs } } }
        : undefined;
    },
  },
  {
    name: 'lease-keys-order',
    reason: 'the keys of a lease have no order (etcd keeps them in a hash map)',
    normalize: ({ operation, left, right }) =>
      operation.kind === 'timeToLive' ? reordered(left, right, 'keys') : undefined,
  },
  {
    name: 'leases-order',
    reason: 'leases are listed by their remaining time, so the order of leases granted together is random',
    normalize: ({ operation, left, right }) =>
      operation.kind === 'leases' ? reordered(left, right, 'leases') : undefined,
  },
  {
    name: 'alarms-order',
    reason: 'alarms have no order (etcd keeps them in a hash map)',
    normalize: ({ operation, left, right }) => {
      if (operation.kind === 'status') return reordered(left, right, 'errors');
      return operation.kind === 'alarm' ? reordered(left, right, 'alarms') : undefined;
    },
  },
  {
    name: 'sort-ties',
    reason: 'keys that are equal in what is sorted by have no order (etcd sorts unstably from 13 keys on)',
    normalize: ({ operation, left, right }) => {
      if (operation.kind !== 'range' && operation.kind !== 'txn') return undefined;
      const message = withoutTies(operation, left.message, right.message);
      return message === undefined ? undefined : { left, right: { ...right, message } };
    },
  },
  ...authExceptions,
];

/**
 * On an overloaded machine etcd can time out with a request that is still applied or dropped: the run cannot continue.
 */
export const referenceGivesUp = {
  name: 'etcd-times-out',
  excuses: ({ status, details }: Answer): boolean =>
    (status === 14 && details === 'etcdserver: request timed out') ||
    (status === 4 && details.startsWith('Deadline exceeded')),
} as const;

/** The revision in the header of a response. */
function currentOf(answer: Answer): Tree | undefined {
  const header = isRecord(answer.message) ? answer.message['header'] : undefined;
  return isRecord(header) ? header['revision'] : undefined;
}

/** Nine continuation bytes, then one with more than the 64th bit. */
function hasVarintBeyond64(bytes: Bytes): boolean {
  const codes = [...bytes].map((character) => character.charCodeAt(0));
  return codes.some(
    (code, i) => i >= 9 && code > 1 && code < 0x80 && codes.slice(i - 9, i).every((before) => before >= 0x80),
  );
}

function hasUnknownOrder(range: Range): boolean {
  return range.order < 0 || range.order > 2;
}

/** A Range that was sent as raw bytes. */
function isRawWithUnknownOrder(operation: Operation): boolean {
  if (operation.kind !== 'raw' || operation.path !== '/etcdserverpb.KV/Range') return false;
  try {
    const order: number = rpc.RangeRequest.decode(fromLatin1(operation.bytes)).sortOrder;
    return order < 0 || order > 2;
  } catch {
    // Undecodable, so it was not rejected because of its order.
    return false;
  }
}

/** All Range requests in an operation. */
function rangesOf(operation: Operation): Range[] {
  if (operation.kind === 'range') return [operation];
  if (operation.kind !== 'txn') return [];
  return [...operation.success, ...operation.failure].flatMap((inner) =>
    inner.kind === 'range' || inner.kind === 'txn' ? rangesOf(inner) : [],
  );
}

function reordered(left: Answer, right: Answer, field: string): { left: Answer; right: Answer } | undefined {
  const [ours, theirs] = [listOf(right, field), listOf(left, field)];
  if (ours === undefined || theirs === undefined || !isPermutation(ours, theirs)) return undefined;
  return { left, right: withList(right, field, theirs) };
}

function listOf(answer: Answer, field: string): readonly Tree[] | undefined {
  const list = isRecord(answer.message) ? answer.message[field] : undefined;
  return Array.isArray(list) ? list : undefined;
}

function withList(answer: Answer, field: string, list: readonly Tree[]): Answer {
  return isRecord(answer.message) ? { ...answer, message: { ...answer.message, [field]: list } } : answer;
}

/**
 * The response of the server under test without the leases that the reference server omits for entries without value.
 */
function withoutLeases(left: Tree | undefined, right: Tree | undefined): Tree | undefined {
  if (Array.isArray(left) && Array.isArray(right)) {
    // Ties in a sort can put a key at another position.
    const withSameKey = (item: Tree): Tree | undefined =>
      isRecord(item) && 'key' in item ? left.find((each) => isRecord(each) && each['key'] === item['key']) : undefined;
    const items = right.map((item, i) => withoutLeases(withSameKey(item) ?? left[i], item)!);
    return items.some((item, i) => item !== right[i]) ? items : right;
  }
  if (!isRecord(left) || !isRecord(right)) return right;
  if (left['lease'] === '0' && right['lease'] !== '0' && right['value'] === '""' && 'modRevision' in right) {
    return { ...right, lease: '0' };
  }
  const entries = Object.entries(right).map(([name, value]) => [name, withoutLeases(left[name], value)!] as const);
  return entries.some(([name, value]) => value !== right[name]) ? Object.fromEntries(entries) : right;
}
