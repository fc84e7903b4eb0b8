import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '@kontiki/std';
import { ADMINISTRATOR, Client, type ClientTls, type Cluster, type Reply, USER } from '@kontiki-tools/harness';
import { outcomeOf } from '../load/errors.js';
import { pick } from './context.js';

const CALL_MS = 3_000;
const GUEST = 'guest';
/** Roles with all permissions. */
export const ROLES = ['load-0', 'load-1'] as const;
/** The key that the guest may read at times. */
const KEY = Buffer.from('r/0');
const EVERYTHING = { permType: 2, key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) } as const;
const DENIED = 'etcdserver: permission denied';
/** Errors of a repeated change that mean that the first attempt was applied. */
const DONE = /already exists|already granted|not granted|not found/;

type Change = (client: Client) => Promise<Reply<unknown>>;

/** Creates the users named in the certificates of a cluster, then enables auth. */
export async function enableAuth({ members: [member] }: Cluster): Promise<void> {
  const { auth } = member!.client;
  const [options, name] = [{ noPassword: true }, GUEST];
  for (const user of [ADMINISTRATOR, USER, GUEST]) await settle(() => auth.userAdd({ name: user, options }));
  for (const role of ROLES) {
    await settle(() => auth.roleAdd({ name: role }));
    await settle(() => auth.roleGrantPermission({ name: role, perm: EVERYTHING }));
  }
  await settle(() => auth.roleAdd({ name }));
  await settle(() => auth.userGrantRole({ user: ADMINISTRATOR, role: 'root' }));
  await settle(() => auth.userGrantRole({ user: USER, role: ROLES[0] }));
  await settle(() => auth.userGrantRole({ user: GUEST, role: name }));
  await settle(() => auth.authEnable({}));
}

/** Repeats a change until it is acknowledged. @throws Error if it is refused */
export async function settle(change: () => Promise<Reply<unknown>>): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const reply = await change();
    if (reply.ok || (attempt > 1 && DONE.test(reply.details))) return;
    if (outcomeOf(reply.details) === undefined) throw new Error(`a change of rights was refused: ${reply.details}`);
    await sleep(100);
  }
}

/**
 * Changes users and roles under load, and checks that every member applies the acknowledged changes.
 *
 * The load always has all permissions, but through changing roles.
 */
export class PermissionChanges {
  readonly #cluster: Cluster;
  readonly #random: Random;
  readonly #guest: ClientTls;
  /** The users that were acknowledged. */
  readonly #users = new Set([ADMINISTRATOR, USER, GUEST]);
  /** The current role of the load, and the next one. */
  #roles: readonly [string, string] = ROLES;
  changes = 0;
  /** The number of responses that showed that a member applies the last change. */
  confirmed = 0;

  private constructor(cluster: Cluster, random: Random, guest: ClientTls) {
    this.#cluster = cluster;
    this.#random = random;
    this.#guest = guest;
  }

  /** Auth must be enabled: {@link enableAuth}. */
  static async of(cluster: Cluster, random: Random): Promise<PermissionChanges> {
    return new PermissionChanges(cluster, random, await cluster.certificates!.forUser(GUEST));
  }

  /** @throws Error if a member's response contradicts the permissions acknowledged before the request */
  async run(running: () => boolean): Promise<void> {
    while (running()) {
      const perm = { permType: 0, key: KEY } as const;
      await this.#change(({ auth }) => auth.roleGrantPermission({ name: GUEST, perm }));
      await this.#ask(true);
      await this.#change(({ auth }) => auth.roleRevokePermission({ role: GUEST, key: KEY }));
      await this.#ask(false);
      await this.#switchRoles();
      await this.#addAndRemoveUsers();
      await sleep(this.#random.int(200));
    }
  }

  /** Checks that every member has the acknowledged users and the same database hash. @throws Error */
  async compare(): Promise<void> {
    const expected = [...this.#users].sort().join();
    const deadline = performance.now() + 20_000;
    for (;;) {
      const hashes = await Promise.all(
        this.#cluster.members.map(async ({ name, client }) => {
          const [users, hash] = [await client.auth.userList({}), await client.maintenance.hash({})];
          if (!users.ok || !hash.ok) throw new Error(`${name} does not say what it has`);
          if ([...users.response.users].sort().join() !== expected) {
            throw new Error(`${name} has the users ${users.response.users}; acknowledged were ${expected}`);
          }
          return `${name} ${hash.response.hash}`;
        }),
      );
      if (new Set(hashes.map((each) => each.split(' ')[1])).size === 1) return;
      // The remains of a compaction are removed gradually.
      if (performance.now() > deadline) throw new Error(`members differ: ${hashes.join(', ')}`);
      await sleep(200);
    }
  }

  async #switchRoles(): Promise<void> {
    const [before, after] = this.#roles;
    await this.#change(({ auth }) => auth.userGrantRole({ user: USER, role: after }));
    await this.#change(({ auth }) => auth.userRevokeRole({ name: USER, role: before }));
    this.#roles = [after, before];
  }

  async #addAndRemoveUsers(): Promise<void> {
    const name = `user-${this.changes}`;
    await this.#change(({ auth }) => auth.userAdd({ name, password: name }));
    this.#users.add(name);
    if (this.#random.int(3) === 0) return;
    await this.#change(({ auth }) => auth.userDelete({ name }));
    this.#users.delete(name);
  }

  async #change(change: Change): Promise<void> {
    await settle(() => change(pick(this.#random, this.#cluster.awake).client));
    this.changes += 1;
  }

  async #ask(may: boolean): Promise<void> {
    await Promise.all(
      this.#cluster.awake.map(async ({ name, endpoint }) => {
        const client = new Client(endpoint, this.#guest);
        const reply = await client.kv.range({ key: KEY }, { timeoutMs: CALL_MS });
        client.close();
        // Other errors do not say anything about permissions.
        if (!reply.ok && reply.details !== DENIED) return;
        if (reply.ok !== may)
          throw new Error(`${name} ${may ? 'refuses' : 'answers'} who ${may ? 'may' : 'must not'} read`);
        this.confirmed += 1;
      }),
    );
  }
}
