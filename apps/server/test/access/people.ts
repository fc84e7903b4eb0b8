/** The callers of the matrix, including those whose user was changed after they had authenticated. */
import { SimpleTokens } from '@kontiki/auth/node';
import { auth } from '@kontiki/proto';
import { systemClock } from '@kontiki/std/node';
import { Authority, type Client, type Identity, ok } from '@kontiki-tools/harness';
import { vi } from 'vitest';
import type { InProcess } from '../in-process.js';
import type { Person } from './authoriser.js';
import { LEASES } from './samples.js';

/** A person with a connection, and the metadata that authenticates its calls. */
export interface Caller extends Person {
  readonly name: string;
  readonly client: Client;
  readonly by: { readonly metadata?: Readonly<Record<string, string>> };
}

const bytes = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const EVERYTHING = { key: bytes('\0'), rangeEnd: bytes('\0') };
const PREFIX = { key: bytes('p/'), rangeEnd: bytes('p0') };
const { READ, WRITE, READWRITE } = auth.Permission_Type;
const TOKEN_TTL_MS = 300_000;

/** Each role has the name of the user who holds it. */
const ROLES = {
  reader: { permType: READ, ...EVERYTHING },
  writer: { permType: WRITE, ...EVERYTHING },
  prefix: { permType: READWRITE, ...PREFIX },
} as const;
const RIGHTS = {
  reader: ['read '],
  writer: ['write '],
  prefix: ['read p/', 'write p/'],
  root: 'root',
} as const satisfies Readonly<Record<string, Person['rights']>>;

/** Users who may read and write `p/` until the change that they are named after. */
const FATED = ['revoked', 'deleted', 'changed', 'toggled'] as const;
export type Fated = (typeof FATED)[number];

/** Creates the users of one server, changes them, and provides a caller for each. */
export class People {
  readonly #server: InProcess;
  readonly #authority: Authority;
  readonly #clients: Client[] = [];
  readonly #tokens = new Map<string, string>();
  /** The client for calls with a token. Its certificate has no Common Name. */
  readonly #nameless: Client;

  private constructor(server: InProcess, authority: Authority, nameless: Identity) {
    this.#server = server;
    this.#authority = authority;
    this.#nameless = this.#connect(nameless);
  }

  /** Makes users, roles, keys and leases, and enables auth. */
  static async settle(server: InProcess, authority: Authority): Promise<People> {
    const people = new People(server, authority, await authority.issue({ usages: ['client'] }));
    await people.#settle();
    return people;
  }

  get root(): Caller {
    return this.#withToken('root', { shows: 'himself', rights: 'root' });
  }

  /** A user before the change, as two callers: with a token and with a certificate. */
  async fated(name: Fated): Promise<readonly Caller[]> {
    const person: Person = { shows: 'himself', rights: RIGHTS.prefix };
    return [this.#withToken(name, person), await this.#withCertificate(name, person)];
  }

  /** Disables and enables authentication, which invalidates all tokens. All users but `toggled` log in again. */
  async toggle(): Promise<void> {
    await ok(this.#nameless.auth.authDisable({}, this.root.by));
    await ok(this.#nameless.auth.authEnable({}));
    for (const name of ['root', 'plain', ...Object.keys(ROLES), 'revoked', 'deleted', 'changed'])
      await this.#logIn(name);
  }

  /** Revokes the role of one user, deletes another, and changes the password of a third. */
  async strike(): Promise<void> {
    const { auth } = this.#nameless;
    const { by } = this.root;
    await ok(auth.userRevokeRole({ name: 'revoked', role: 'prefix' }, by));
    await ok(auth.userDelete({ name: 'deleted' }, by));
    await ok(auth.userChangePassword({ name: 'changed', password: 'another' }, by));
  }

  /** All callers, with their permissions after these changes. */
  async all(): Promise<readonly Caller[]> {
    const himself = { shows: 'himself' } as const;
    const [none, isVoid] = [{ shows: 'nothing', rights: [] } as const, { shows: 'a void token', rights: [] } as const];
    this.#tokens.set('garbage', 'garbage');
    this.#tokens.set('of another cluster', `${new SimpleTokens({ clock: systemClock }).createPending().secret}.5`);
    const same: Readonly<Record<string, Person>> = {
      ...Object.fromEntries(Object.entries(RIGHTS).map(([name, rights]) => [name, { ...himself, rights }])),
      plain: { ...himself, rights: [] },
      revoked: { ...himself, rights: [] },
    };
    const stranger: Person = { ...himself, isMissing: true, rights: [] };
    const certified: Readonly<Record<string, Person>> = {
      ...same,
      stranger,
      deleted: stranger,
      // A certificate stays valid when a password changes or tokens are invalidated.
      changed: { ...himself, rights: RIGHTS.prefix },
      toggled: { ...himself, rights: RIGHTS.prefix },
    };
    const voids = ['garbage', 'of another cluster', 'expired', 'deleted', 'changed', 'toggled'];
    return [
      { ...none, name: 'nobody', client: this.#nameless, by: {} },
      ...Object.entries(same).map(([name, person]) => this.#withToken(name, person)),
      ...voids.map((name) => this.#withToken(name, isVoid)),
      ...(await Promise.all(Object.entries(certified).map(([name, person]) => this.#withCertificate(name, person)))),
    ];
  }

  /** Clients whose certificates the TLS handshake rejects. */
  async strangers(): Promise<readonly Client[]> {
    const other = await Authority.create('another cluster');
    const identities = [
      await other.issue({ commonName: 'root', usages: ['client'] }),
      await this.#authority.issue({ commonName: 'root', usages: ['client'], untilMs: -1000 }),
    ];
    return identities.map((identity) => this.#connect(identity));
  }

  close(): void {
    for (const client of this.#clients) client.close();
  }

  async #settle(): Promise<void> {
    const { auth, kv, lease } = this.#nameless;
    for (const name of ['root', 'plain', 'expired', 'spare', ...Object.keys(ROLES), ...FATED]) {
      await ok(auth.userAdd({ name, password: `${name}!` }));
    }
    await ok(auth.userGrantRole({ user: 'root', role: 'root' }));
    await ok(auth.roleAdd({ name: 'spare' }));
    for (const [name, perm] of Object.entries(ROLES)) {
      await ok(auth.roleAdd({ name }));
      await ok(auth.roleGrantPermission({ name, perm }));
      await ok(auth.userGrantRole({ user: name, role: name }));
    }
    for (const user of FATED) await ok(auth.userGrantRole({ user, role: 'prefix' }));

    for (const [name, ID] of Object.entries(LEASES)) {
      await ok(lease.leaseGrant({ TTL: 9_000_000, ID }));
      await ok(kv.put({ key: bytes(`${name}/leased`), value: bytes('v'), lease: ID }));
    }

    await ok(auth.authEnable({}));
    await this.#logIn('expired');
    const now = systemClock.monotonic;
    vi.spyOn(systemClock, 'monotonic').mockImplementation(() => now() + TOKEN_TTL_MS);
    for (const name of ['root', 'toggled']) await this.#logIn(name);
  }

  async #logIn(name: string): Promise<void> {
    const { token } = await ok(this.#nameless.auth.authenticate({ name, password: `${name}!` }));
    this.#tokens.set(name, token);
  }

  #withToken(name: string, person: Person): Caller {
    const token = this.#tokens.get(name)!;
    return { ...person, name: `${name}, by token`, client: this.#nameless, by: { metadata: { token } } };
  }

  async #withCertificate(name: string, person: Person): Promise<Caller> {
    const identity = await this.#authority.issue({ commonName: name, usages: ['client'] });
    return { ...person, name: `${name}, by certificate`, client: this.#connect(identity), by: {} };
  }

  #connect(identity: Identity): Client {
    const client = this.#server.client(identity);
    this.#clients.push(client);
    return client;
  }
}
