import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  type AuthContent,
  AuthError,
  AuthState,
  type AuthStore,
  type Identity,
  type Permission,
  type Role,
  type User,
} from '../../src/index.js';
import { NaiveAuth } from '../../src/testing/index.js';

const LETTERS = ['a', 'b', 'c', 'd'];
/** The possible keys: one for each interval between two limits. */
const KEYS = LETTERS.flatMap((letter) => [letter, `${letter}\0`]);

const userName = fc.constantFrom('root', 'ann', 'bob', '');
const roleName = fc.constantFrom('root', 'reader', 'writer', '');
const pair = fc.record({ key: fc.constantFrom('', ...LETTERS), rangeEnd: fc.constantFrom('', '\0', ...LETTERS) });
const permission: fc.Arbitrary<Permission> = fc
  .tuple(pair, fc.constantFrom('read' as const, 'write' as const, 'readwrite' as const))
  .map(([at, type]) => ({ ...at, type }));
const range = fc
  .tuple(fc.constantFrom(...KEYS), fc.constantFrom(null, ...KEYS))
  .filter(([start, end]) => end === null || start < end)
  .map(([start, end]) => ({ start, end }));
const access = fc.constantFrom('read' as const, 'write' as const);
/** A revision this far behind the current one. */
const behind = fc.constantFrom(0, 0, 0, 0, 1);

type Target = AuthState | NaiveAuth;
type Step = (target: Target) => unknown;

const identityOf = (target: Target, user: string, age: number): Identity | undefined =>
  user === '' ? undefined : { user, revision: target.revision - age };

const steps: fc.Arbitrary<{ readonly text: string; readonly run: Step }> = fc
  .oneof(
    fc.constant(['enable'] as const),
    fc.constant(['disable'] as const),
    fc.tuple(
      fc.constant('addUser' as const),
      userName,
      fc.constantFrom({ passwordHash: '$plain$0$:x' }, { noPassword: true as const }),
    ),
    fc.tuple(fc.constant('deleteUser' as const), userName),
    fc.tuple(fc.constant('changePassword' as const), userName, fc.constantFrom('$plain$0$:y', '$plain$0$:z')),
    fc.tuple(fc.constant('grantRole' as const), userName, roleName),
    fc.tuple(fc.constant('revokeRole' as const), userName, roleName),
    fc.tuple(fc.constant('addRole' as const), roleName),
    fc.tuple(fc.constant('deleteRole' as const), roleName),
    fc.tuple(fc.constant('grantPermission' as const), roleName, permission),
    fc.tuple(fc.constant('revokePermission' as const), roleName, pair),
    fc.tuple(fc.constant('checkPermission' as const), userName, behind, access, range),
    fc.tuple(fc.constant('checkAdmin' as const), userName, behind),
  )
  .map((call) => ({
    text: JSON.stringify(call),
    run: (target) => {
      if (call[0] === 'checkPermission')
        return target.checkPermission(identityOf(target, call[1], call[2]), call[3], call[4]);
      if (call[0] === 'checkAdmin') return target.checkAdmin(identityOf(target, call[1], call[2]));
      const [method, ...values] = call;
      return (target[method] as (...values: readonly unknown[]) => void)(...values);
    },
  }));

function answerOf(target: Target, run: Step): unknown {
  try {
    return run(target) ?? 'done';
  } catch (error) {
    if (error instanceof AuthError) return error.code;
    throw error;
  }
}

/** Sorted, since the order is not significant. */
function sorted({ users, roles, ...rest }: AuthContent): unknown {
  const text = (value: unknown): string => JSON.stringify(value);
  return {
    ...rest,
    users: users.map((user) => text({ ...user, roles: [...user.roles].sort() })).sort(),
    roles: roles.map(({ name, permissions }) => text([name, permissions.map(text).sort()])).sort(),
  };
}

/** The content of a database that stores every change. */
class Kept implements AuthStore {
  readonly #users = new Map<string, User>();
  readonly #roles = new Map<string, Role>();
  #state = { enabled: false, revision: 1 };

  saveUser(user: User): void {
    this.#users.set(user.name, user);
  }
  removeUser(name: string): void {
    this.#users.delete(name);
  }
  saveRole(role: Role): void {
    this.#roles.set(role.name, role);
  }
  removeRole(name: string): void {
    this.#roles.delete(name);
  }
  saveState(enabled: boolean, revision: number): void {
    this.#state = { enabled, revision };
  }
  content(): AuthContent {
    return { ...this.#state, users: [...this.#users.values()], roles: [...this.#roles.values()] };
  }
}

/** The initial commands, so that most histories reach interesting states. */
const begun: readonly Step[] = [
  (target) => target.addUser('root', { passwordHash: '$plain$0$:r' }),
  (target) => target.addUser('ann', { passwordHash: '$plain$0$:a' }),
  (target) => target.addRole('reader'),
  (target) => target.grantRole('root', 'root'),
  (target) => target.grantRole('ann', 'reader'),
  (target) => target.enable(),
];

it('behaves like the reference model', () =>
  fc.assert(
    fc.property(fc.boolean(), fc.array(steps, { maxLength: 40, size: 'max' }), (isBegun, history) => {
      const kept = new Kept();
      const [real, naive] = [new AuthState(kept), new NaiveAuth(KEYS)];
      if (isBegun) for (const run of begun) for (const target of [real, naive]) run(target);
      for (const { text, run } of history) {
        expect(answerOf(real, run), text).toEqual(answerOf(naive, run));
        expect(sorted(real.content()), text).toEqual(sorted(naive.content()));
      }
      const restored = new AuthState();
      restored.restore(kept.content());
      expect(restored.content()).toEqual(real.content());
    }),
    { numRuns: 200 },
  ));
