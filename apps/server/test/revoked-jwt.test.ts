import { AuthState } from '@kontiki/auth';
import { JwtTokens, SimpleTokens } from '@kontiki/auth/node';
import { PlainPasswords } from '@kontiki/auth/testing';
import { kontiki, rpc, type ServiceDefinition } from '@kontiki/proto';
import { type Request, ruleOf } from '@kontiki/rules';
import { ManualClock } from '@kontiki/std/testing';
import { describe, expect, it, vi } from 'vitest';
import { type AuthorizerDependencies, CallAuthorization } from '../src/admission/authorization.js';
import { UserAuthentication } from '../src/consensus/user-authentication.js';

const INVALID = { code: 'INVALID_TOKEN' };
const SERVICES: readonly ServiceDefinition[] = [
  ...[rpc.KVDefinition, rpc.LeaseDefinition, rpc.ClusterDefinition, rpc.MaintenanceDefinition, rpc.AuthDefinition],
  ...[kontiki.RebuildsDefinition, kontiki.UsageDefinition, kontiki.QuotasDefinition, kontiki.ClientsDefinition],
];

/** The parts of a member that admit calls. `ann` has a password, and `service` gets its tokens from elsewhere. */
class Member {
  readonly auth = new AuthState();
  readonly proposed: Request[] = [];
  readonly users: UserAuthentication;
  readonly #jwt: JwtTokens;
  onBarrier: () => void = () => {};

  constructor(restored?: Member) {
    const { auth } = this;
    const clock = new ManualClock();
    this.#jwt = new JwtTokens({ clock, algorithm: 'HS256', privateKey: 'secret' });
    this.users = new UserAuthentication({
      ...{ auth, clock, jwt: this.#jwt, passwords: new PlainPasswords(), tokens: new SimpleTokens({ clock }) },
      applied: { value: 1 },
      readBarrier: async () => {},
      propose: async (request) => void this.proposed.push(request) as never,
    });
    if (restored === undefined) for (const name of ['root', 'ann', 'service']) this.add(name);
    else auth.restore(restored.auth.content());
    auth.enable();
  }

  add(name: string): void {
    this.auth.addUser(
      name,
      name === 'ann' ? { passwordHash: `$plain$4$:${this.auth.revision}` } : { noPassword: true },
    );
    this.auth.grantRole(name, 'root');
  }

  recreate(name: string): void {
    this.auth.deleteUser(name);
    this.add(name);
  }

  issue(user: string): Promise<string> {
    return this.#jwt.issue({ user, revision: this.auth.revision });
  }

  call(token: string): CallAuthorization {
    const consensus = { readBarrier: async () => this.onBarrier() };
    const parts = { auth: this.auth, users: this.users, store: {}, consensus } as unknown as AuthorizerDependencies;
    return new CallAuthorization(parts, { metadata: () => token, identity: undefined });
  }

  administer(token: string): Promise<void> {
    return this.call(token).admit('root', undefined);
  }
}

describe.each<[string, string, (member: Member) => void]>([
  ['a password change', 'ann', ({ auth }) => auth.changePassword('ann', '$plain$4$:new')],
  ['the deletion of its user', 'ann', ({ auth }) => auth.deleteUser('ann')],
  ['the re-creation of its user', 'ann', (member) => member.recreate('ann')],
  ['the re-creation of a user without a password', 'service', (member) => member.recreate('service')],
])('a JWT from before %s', (_, user, revoke) => {
  it('is refused by every method that needs a login', async () => {
    const member = new Member();
    const token = await member.issue(user);
    await member.administer(token);
    revoke(member);
    for (const service of SERVICES) {
      for (const [name, { requestType }] of Object.entries(service.methods)) {
        if (name === 'authenticate') continue;
        const admitted = member.call(token).admit(ruleOf(service, name), requestType.decode(new Uint8Array()));
        await expect(admitted, name).rejects.toMatchObject(INVALID);
      }
    }
  });

  it('is refused after a restart, and after a snapshot that contains the change', async () => {
    const [member, lagging] = [new Member(), new Member()];
    const token = await member.issue(user);
    revoke(member);
    lagging.auth.restore(member.auth.content());
    for (const each of [lagging, new Member(member)]) {
      await expect(each.administer(token)).rejects.toMatchObject(INVALID);
      await each.administer(await member.issue('root'));
    }
  });

  it('cannot continue a snapshot download', async () => {
    const member = new Member();
    const call = member.call(await member.issue(user));
    await call.admit('root', undefined);
    revoke(member);
    expect(() => call.mustStill('root', undefined)).toThrow(expect.objectContaining(INVALID));
  });

  it('cannot set a password that was still being hashed', async () => {
    const member = new Member();
    const call = member.call(await member.issue(user));
    await call.admit('root', undefined);
    const origin = { by: call.by, reauthorize: () => call.mustStill('root', undefined) };
    const authUserChangePassword = { name: 'root', password: 'other', hashedPassword: '' };
    const managed = member.users.manage({ authUserChangePassword }, origin);
    revoke(member);
    await expect(managed).rejects.toMatchObject(INVALID);
    expect(member.proposed).toEqual([]);
  });
});

it('one JWT can make several changes to other users and to roles', async () => {
  const [member, lagging] = [new Member(), new Member()];
  const token = await member.issue('ann');
  member.recreate('service');
  member.auth.addRole('readers');
  member.auth.grantRole('ann', 'readers');
  lagging.auth.restore(member.auth.content());
  for (const each of [member, lagging]) await expect(each.administer(token)).resolves.toBeUndefined();
});

it('a member that is behind accepts the JWT of a new user', async () => {
  const [member, lagging] = [new Member(), new Member()];
  member.add('bob');
  lagging.onBarrier = () => lagging.add('bob');
  await expect(lagging.administer(await member.issue('bob'))).resolves.toBeUndefined();
});

it('a login with JWTs writes nothing to the log, and a later change of the password revokes its token', async () => {
  const member = new Member();
  member.auth.changePassword('ann', await new PlainPasswords().hash('secret'));
  const { token } = await member.users.login({ name: 'ann', password: 'secret' }, '127.0.0.1');
  expect(member.proposed).toEqual([]);
  await member.administer(token);
  member.auth.changePassword('ann', await new PlainPasswords().hash('other'));
  await expect(member.administer(token)).rejects.toMatchObject({ code: 'INVALID_TOKEN' });
});

it('a login with JWTs fails if the password is changed while it is checked', async () => {
  const member = new Member();
  const [old, changed] = await Promise.all(['secret', 'other'].map((each) => new PlainPasswords().hash(each)));
  member.auth.changePassword('ann', old!);
  vi.spyOn(PlainPasswords.prototype, 'verify').mockImplementationOnce(async () => {
    member.auth.changePassword('ann', changed!);
    return true;
  });
  const login = member.users.login({ name: 'ann', password: 'secret' }, '127.0.0.1');
  await expect(login).rejects.toMatchObject({ code: 'AUTHENTICATION_FAILED' });
});
