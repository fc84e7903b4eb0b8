/* Faults for the property tests of recipes, on a cluster with authentication. */
import { SeededRandom } from '@kontiki/std';
import * as fc from 'fast-check';
import { type Client, createClient, isEtcdError } from '../../src/index.js';
import { TestEnvironment } from '../support/environment.js';

const KINDS = ['loseAnswers', 'loseRequests', 'disconnect', 'holdUp', 'revoke'] as const;
const EVERYTHING = { prefix: '' };

export interface Trouble {
  readonly atMs: number;
  readonly forMs: number;
  readonly what: (typeof KINDS)[number];
}

export const troubles: fc.Arbitrary<Trouble[]> = fc.array(
  fc.record({ atMs: fc.nat(10_000), forMs: fc.nat(5_000), what: fc.constantFrom(...KINDS) }),
  { maxLength: 6 },
);

/** A cluster with the users `root` and `app`. The trouble `revoke` takes the permission of `app` away for a while. */
export class TroubledCluster extends TestEnvironment {
  readonly #random: SeededRandom;
  readonly #users: Client[] = [];
  #isRevoked = false;

  static async start(seed: number): Promise<TroubledCluster> {
    const cluster = new TroubledCluster(seed);
    const { auth } = cluster.client();
    for (const name of ['root', 'app']) {
      await auth.users.add(name, { password: name });
      await auth.roles.add(name);
      await auth.users.grantRole(name, name);
    }
    await auth.roles.grant('app', { ...EVERYTHING, access: 'readwrite' });
    await auth.enable();
    return cluster;
  }

  private constructor(seed: number) {
    super(seed);
    this.#random = new SeededRandom(seed);
  }

  as(username: 'root' | 'app'): Client {
    const client = createClient({
      ...{ endpoints: 'memory', clock: this.clock, random: this.#random.split() },
      transport: this.delayedCalls.connect,
      auth: { username, password: username },
    });
    // Without an observer, each outage is a warning.
    client.on('retry', () => {});
    this.#users.push(client);
    return client;
  }

  /** Runs the programs under the troubles, and then ends all faults. Only errors of the client may end a program. */
  async run(programs: readonly Promise<unknown>[], planned: readonly Trouble[]): Promise<void> {
    const ends = await this.until(Promise.allSettled([...programs, ...planned.map((each) => this.#cause(each))]));
    for (const end of ends) if (end.status === 'rejected' && !isEtcdError(end.reason)) throw end.reason;
    this.etcd.faults.heal();
    this.delayedCalls.delay(0);
    await this.delayedCalls.sendDelayed();
    await this.until(this.#grant());
  }

  override async close(): Promise<void> {
    for (const client of this.#users) await client.close();
    await super.close();
  }

  async #cause({ atMs, forMs, what }: Trouble): Promise<void> {
    await this.sleep(atMs);
    if (what === 'holdUp') {
      this.delayedCalls.delay(2);
      await this.sleep(forMs);
      await this.delayedCalls.sendDelayed();
    } else if (what !== 'revoke') {
      this.etcd.faults[what]();
    } else if (!this.#isRevoked) {
      this.#isRevoked = true;
      await this.as('root').auth.roles.revoke('app', EVERYTHING);
      await this.sleep(forMs);
      await this.#grant();
    }
  }

  async #grant(): Promise<void> {
    await this.as('root').auth.roles.grant('app', { ...EVERYTHING, access: 'readwrite' });
    this.#isRevoked = false;
  }
}
