import type { Arbitrary } from 'fast-check';
import * as fc from 'fast-check';
import type { AuthOperation } from './auth-operation.js';
import { rareOperation, storeOperation, watch } from './generate.js';
import { keys, mostly } from './generate-values.js';
import type { Bytes, History, Operation } from './operation.js';
import { ROOT_PASSWORD } from './tokens.js';

const PEOPLE = ['ann', 'ben'] as const;
const ROLES = ['r', 's'] as const;
const LEASES = [1n, 2n] as const;
const user = fc.oneof(
  { weight: 8, arbitrary: fc.constantFrom<string[]>(...PEOPLE) },
  { weight: 1, arbitrary: fc.constantFrom('root', 'missing', '') },
);
const role = fc.oneof(
  { weight: 8, arbitrary: fc.constantFrom<string[]>(...ROLES) },
  { weight: 1, arbitrary: fc.constantFrom('root', 'missing', '') },
);
const password = mostly(ROOT_PASSWORD, ['y', '', 'z'.repeat(73)], 10);

/**
 * Few ranges, so that permissions are granted again and revoked; also wide ones, so that many operations are permitted.
 */
const pair = fc
  .constantFrom(
    ['\0', '\0'],
    ['a', '\0'],
    ['a', 'c'],
    ['a', 'b'],
    ['b', 'c'],
    ['a', ''],
    ['aa', ''],
    ['m', 'n'],
    ['b', 'a'],
    ['', ''],
  )
  .map(([key, end]) => ({ key: key!, end: end! }));
const permission = fc.record({ type: fc.constantFrom(0, 1, 2, 2), pair }).map(({ type, pair }) => ({ type, ...pair }));

const managing: Arbitrary<AuthOperation> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc
      .record({ role, permission })
      .map(({ role, permission }) => ({ kind: 'grantPermission' as const, role, ...permission })),
  },
  {
    weight: 4,
    arbitrary: fc
      .record({ role, pair })
      .map(({ role, pair }) => ({ kind: 'revokePermission' as const, role, ...pair })),
  },
  {
    weight: 6,
    arbitrary: fc.record({ kind: fc.constantFrom('grantRole' as const, 'revokeRole' as const), name: user, role }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constantFrom('roleGet' as const, 'roleGet' as const, 'roleAdd' as const, 'roleDelete' as const),
      role,
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constantFrom('userGet' as const, 'userGet' as const, 'userDelete' as const),
      name: user,
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ name: user, password, noPassword: mostly(false, [true], 4) }).map((fields) => ({
      kind: 'userAdd' as const,
      ...withRootsPassword(fields),
      noPassword: fields.name !== 'root' && fields.noPassword,
    })),
  },
  {
    weight: 2,
    arbitrary: fc
      .record({ name: user, password })
      .map((fields) => ({ kind: 'changePassword' as const, ...withRootsPassword(fields) })),
  },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constantFrom('authStatus' as const, 'userList' as const, 'roleList' as const, 'authEnable' as const),
    }),
  },
  { weight: 1, arbitrary: fc.constant({ kind: 'authDisable' as const }) },
);
/** Leases with keys, whose permissions also apply to the lease. */
const leasing: Arbitrary<Operation> = fc.oneof(
  fc.record({ kind: fc.constant('timeToLive' as const), id: fc.constantFrom(...LEASES), keys: fc.constant(true) }),
  fc.record({ kind: fc.constantFrom('keepAlive' as const, 'revoke' as const), id: fc.constantFrom(...LEASES) }),
  fc.constant<Operation>({ kind: 'leases' }),
);
const login: Arbitrary<AuthOperation> = fc.record({ kind: fc.constant('login' as const), name: user, password });

function withRootsPassword<F extends { readonly name: string; readonly password: string }>(fields: F): F {
  return fields.name === 'root' ? { ...fields, password: ROOT_PASSWORD } : fields;
}

/** The user; undefined for a caller without token. */
const anybody = fc.constantFrom('ann', 'ann', 'ann', 'ann', 'ben', 'ben', 'root', 'root', 'forged', undefined);
const mostlyRoot = mostly<string | undefined>('root', ['ann', 'ben', 'forged', undefined], 10);

function doneBy(who: Arbitrary<string | undefined>, what: Arbitrary<Operation>): Arbitrary<Operation> {
  return fc.record({ who, what }).map(({ who, what }) => (who === undefined ? what : { ...what, by: who }));
}

const operation: Arbitrary<Operation> = fc.oneof(
  { weight: 60, arbitrary: doneBy(anybody, storeOperation.filter(isComparable)) },
  { weight: 6, arbitrary: doneBy(anybody, watch.filter(isComparable)) },
  { weight: 8, arbitrary: doneBy(anybody, leasing) },
  { weight: 25, arbitrary: doneBy(mostlyRoot, managing) },
  { weight: 8, arbitrary: login },
  { weight: 1, arbitrary: doneBy(fc.constant('root'), rareOperation.filter(isComparable)) },
);

/** Excludes operations with a different effect in etcd, after which the servers would be in different states. */
function isComparable(operation: Operation): boolean {
  switch (operation.kind) {
    // GHSA-xg4h-6gfc-h4m8: etcd checks the permission for a watch without an end as if it were for a single key.
    case 'watch':
      return operation.end !== '\0';
    // While an alarm is active, 3.5 does not check permissions when it applies a request.
    case 'alarm':
      return operation.action !== 1;
    // A stream with an invalid first message may be rejected without a response.
    case 'rawStream':
      return false;
    default:
      return true;
  }
}

/** A history with users and roles, after which auth is enabled and they log in. */
export function authHistories(length: number): Arbitrary<History> {
  return fc
    .record({
      fresh: mostly(false, [true], 100),
      filled: fc.subarray([...keys]),
      permissions: fc.array(fc.record({ role: fc.constantFrom(...ROLES), permission }), { maxLength: 6 }),
      granted: fc.subarray(PEOPLE.flatMap((name) => ROLES.map((role) => ({ name, role })))),
      enabled: mostly(true, [false], 10),
      operations: fc.array(operation, { minLength: 1, maxLength: length, size: 'max' }),
    })
    .map(({ fresh, filled, permissions, granted, enabled, operations }) => ({
      fresh,
      operations: [
        ...LEASES.map((id): Operation => ({ kind: 'grant', id, ttl: 1_000n })),
        ...filled.map((key, i) => put(key, [0n, ...LEASES][i % 3]!)),
        ...['root', ...PEOPLE].map(
          (name): Operation => ({ kind: 'userAdd', name, password: ROOT_PASSWORD, noPassword: false }),
        ),
        ...ROLES.map((role): Operation => ({ kind: 'roleAdd', role })),
        ...permissions.map(({ role, permission }): Operation => ({ kind: 'grantPermission', role, ...permission })),
        ...granted.map((pair): Operation => ({ kind: 'grantRole', ...pair })),
        { kind: 'grantRole', name: 'root', role: 'root' },
        ...(enabled ? [{ kind: 'authEnable' } as const] : []),
        ...['root', ...PEOPLE].map((name): Operation => ({ kind: 'login', name, password: ROOT_PASSWORD })),
        ...operations,
      ],
    }));
}

function put(key: Bytes, lease: bigint): Operation {
  return { kind: 'put', key, value: 'x', lease, prevKv: false, ignoreValue: false, ignoreLease: false };
}
