/** Random writes of every kind, with unusual values. */
import * as fc from 'fast-check';
import type { Message } from './encodings.js';

/** A write that is known to harm a cluster if that server receives it. The guides for a move name these cases. */
export type Hazard =
  /** Any etcd crashes on it, or applies it differently. */
  | 'etcd'
  /** etcd 3.5 applies it despite a NOSPACE alarm. */
  | 'nested put'
  /** etcd 3.5 checks fewer permissions. */
  | 'unchecked by 3.5'
  /** Whether etcd permits a user an empty range depends on the user's other permissions. */
  | 'empty range';

export interface Write {
  readonly method: string;
  readonly message: Message;
  readonly hazards: readonly Hazard[];
}

type Part = Omit<Write, 'method'>;

export const ALARM_OWNER = 7;
/** Of the password `second`. */
export const HASH = btoa('$2a$04$abcdefghijklmnopqrstuu0m4FNu/b0Ul0dVXpD5yXn5kdSneXCgS');

const MAX = 2n ** 63n - 1n;
const one = <const T>(...values: T[]): fc.Arbitrary<T> => fc.constantFrom(...values);
const mostly = <T>(usual: T, ...others: T[]): fc.Arbitrary<T> =>
  fc.oneof({ weight: 5, arbitrary: fc.constant(usual) }, fc.constantFrom(...others));
const only = (isSo: boolean, hazard: Hazard): Hazard[] => (isSo ? [hazard] : []);
/** The values of the fields 1, 2, … */
const fields = (...values: Message[number][1][]): Message => values.map((value, i) => [i + 1, value]);

const key = fc.oneof({ weight: 30, arbitrary: one('a', 'b', 'bb', 'c', 'd') }, one('', '\0', '\xff'));
const end = mostly('', '\0', '\0', 'b', 'd', '\xff');
const flag = mostly<boolean | number>(false, true, 2);
const lease = mostly(0n, 1n, 2n, -1n, MAX);
const revision = mostly(0n, 1n, 3n, -1n, -5n, MAX);
const isEmpty = (start: string, stop: string): boolean => stop > '\0' && stop <= start;

const put: fc.Arbitrary<Part & { copies: boolean }> = fc
  .tuple(key, one('', 'v', 'w'.repeat(200)), lease, flag, flag, flag)
  .map(([key, value, lease, prevKv, ignoreValue, ignoreLease]) => ({
    message: fields(key, ignoreValue ? '' : value, ignoreLease ? 0 : lease, prevKv, ignoreValue, ignoreLease),
    hazards: only(Boolean(prevKv || lease), 'unchecked by 3.5'),
    copies: Boolean(ignoreValue || ignoreLease),
  }));

const remove = fc.tuple(key, end, flag).map(([key, end, prevKv]) => ({
  message: fields(key, end, prevKv),
  hazards: only(isEmpty(key, end), 'empty range'),
  isOpenEnded: end === '\0',
}));

const range: fc.Arbitrary<Part> = fc
  .tuple(key, end, mostly(0n, 1n, -1n, MAX), revision, mostly(0, 1, 2, 3), mostly(0, 1, 4, 5), flag, flag, flag)
  .map((values) => ({
    message: fields(...values),
    hazards: [...only(isEmpty(values[0], values[1]), 'empty range'), ...only(values[5] === 5, 'etcd')],
  }));

const compare: fc.Arbitrary<Part> = fc
  .tuple(mostly(0, 1, 2, 3, 4), one(0, 1, 2, 2, 3, 4, 5), key, end, fc.nat(4), one(0n, 0n, 1n, -1n, MAX))
  .map(([result, target, key, end, otherOperand, number]) => {
    const operand = 4 + (target === 5 ? otherOperand : target);
    const message: Message = [...fields(result, target, key), [operand, operand === 7 ? 'v' : number], [64, end]];
    return { message, hazards: only(isEmpty(key, end), 'empty range') };
  });

interface Operation extends Part {
  readonly puts?: 'direct' | 'nested';
  readonly copies?: boolean;
  readonly isOpenEnded?: boolean;
}

function txn(depth: number): fc.Arbitrary<Operation> {
  const wrap = (id: number) => (part: Operation) => ({ ...part, message: [[id, part.message]] as Message });
  const nested = (part: Operation): Operation => ({
    ...part,
    hazards: [...part.hazards, 'unchecked by 3.5'],
    ...(part.puts && { puts: 'nested' }),
  });
  const operation: fc.Arbitrary<Operation> = fc.oneof(
    range.map(wrap(1)),
    { weight: 3, arbitrary: put.map((part) => wrap(2)({ ...part, puts: 'direct' })) },
    { weight: 2, arbitrary: remove.map(wrap(3)) },
    ...(depth > 0 ? [txn(depth - 1).map((part) => wrap(4)(nested(part)))] : []),
  );
  const branch = fc.array(operation, { maxLength: 3 });
  return fc.tuple(fc.array(compare, { maxLength: 1 }), branch, branch).map((lists) => {
    const all: Operation[] = lists.flat();
    const [copies, isOpenEnded] = [all.some((each) => each.copies), all.some((each) => each.isOpenEnded)];
    const puts = (['direct', 'nested'] as const).find((kind) => all.some((each) => each.puts === kind));
    return {
      message: lists.flatMap((list, i) => list.map(({ message }) => [i + 1, message] as const)),
      hazards: [...all.flatMap(({ hazards }) => hazards), ...only(copies && isOpenEnded, 'etcd')],
      copies,
      isOpenEnded,
      ...(puts && { puts }),
    };
  });
}

/** The form that has a fast path. */
const conditionalPut: fc.Arbitrary<Part> = fc.tuple(key, one(0, 0, 2), end).map(([key, modified, end]) => ({
  message: fields(
    [
      [1, 0],
      [2, 2],
      [3, key],
      [6, modified],
      [64, end],
    ],
    [[2, fields(key, 'v', 0)]],
    [[1, fields(key, '')]],
  ),
  hazards: only(isEmpty(key, end), 'empty range'),
}));

const write = (method: string, part: fc.Arbitrary<Part>): fc.Arbitrary<Write> =>
  part.map(({ message, hazards }) => ({ method, message, hazards }));
const plain = (method: string, ...values: fc.Arbitrary<Message[number][1]>[]): fc.Arbitrary<Write> =>
  fc.tuple(...values).map((list) => ({ method, message: fields(...list), hazards: [] }));
const harmful = (writes: fc.Arbitrary<Write>): fc.Arbitrary<Write> =>
  writes.map((each) => ({ ...each, hazards: ['etcd'] }));

export const keyWrites: fc.Arbitrary<Write> = fc.oneof(
  { weight: 5, arbitrary: write('KV/Put', put) },
  { weight: 2, arbitrary: write('KV/DeleteRange', remove) },
  { weight: 2, arbitrary: write('KV/Txn', conditionalPut) },
  {
    weight: 8,
    arbitrary: write(
      'KV/Txn',
      txn(2).map((part) => ({ ...part, hazards: [...part.hazards, ...only(part.puts === 'nested', 'nested put')] })),
    ),
  },
  { weight: 2, arbitrary: plain('Lease/LeaseGrant', mostly(1000n, 9_000_000_000n, MAX), lease) },
  // etcd raises a TTL to its minimum when it applies the grant, and Kontiki when it proposes one.
  harmful(plain('Lease/LeaseGrant', one(0n, -1n), lease)),
  plain('Lease/LeaseRevoke', lease),
);

/** In Latin-1, in UTF-8, and with a byte order mark. */
const name = fc.oneof(
  { weight: 3, arbitrary: one('ann', 'bob') },
  one('', 'j\xf6rg', 'j\xc3\xb6rg', '\xef\xbb\xbfann'),
);
const password = one('', 'secret', '\0', 'x'.repeat(73), 'caf\xe9');
const hash = one('', HASH, btoa('not a hash'), 'not base64!');
/**
 * etcd keeps the old permission beside a new one for the same range, unless that is the role's first one for its key. So
 * each range always gets the same type.
 */
const permission = fc.tuple(key, end).map(([key, end]) => fields((key.length + end.length) % 3, key, end));

/** @param member  the id of a learner that never starts. @param url  at which nothing listens */
export function administrativeWrites(member: bigint, url: string): fc.Arbitrary<Write> {
  const id = fc.constant(member);
  const badUrl = one('', 'nonsense', `${url}/path`, url.replace('//', '// '), url.replace('//', '//%'), 'unix://a:b');
  return fc.oneof(
    { weight: 3, arbitrary: plain('Auth/UserAdd', name, password, flag.map(fields), hash) },
    { weight: 3, arbitrary: plain('Auth/UserChangePassword', name, password, hash) },
    plain('Auth/UserDelete', name),
    { weight: 2, arbitrary: plain('Auth/UserGrantRole', name, name) },
    plain('Auth/UserRevokeRole', name, name),
    { weight: 2, arbitrary: plain('Auth/RoleAdd', name) },
    plain('Auth/RoleDelete', name),
    { weight: 3, arbitrary: plain('Auth/RoleGrantPermission', name, permission) },
    plain('Auth/RoleRevokePermission', name, key, end),
    plain('KV/Compact', revision, fc.constant(false)),
    { weight: 2, arbitrary: plain('Maintenance/Alarm', one(0, 1, 2), one(ALARM_OWNER), one(0, 1, 1)) },
    write(
      'Cluster/MemberUpdate',
      one(url, url.toUpperCase()).map((other) => ({
        message: [...fields(member, url), [2, other]],
        hazards: [],
      })),
    ),
    harmful(plain('Cluster/MemberUpdate', id, fc.oneof(badUrl, one(` ${url} `)))),
    harmful(plain('Cluster/MemberAdd', badUrl, one(true))),
    harmful(plain('Maintenance/Alarm', one(1, 2, 5), one(ALARM_OWNER), one(3, -1))),
    harmful(
      plain(
        'Auth/RoleGrantPermission',
        name,
        one(3, -1).map((type) => fields(type, 'e')),
      ),
    ),
    harmful(one('Auth/UserAdd', 'Auth/RoleAdd').chain((method) => plain(method, one('n'.repeat(32_769))))),
  );
}
