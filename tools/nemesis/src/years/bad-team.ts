import { Client, type Reply } from '@kontiki-tools/harness';
import { MEMBERS, type Operator } from './operator.js';
import type { Site } from './site.js';
import type { Timeline } from './timeline.js';

const INTERVAL_MS = 250;
const YEAR_SECONDS = 365 * 86_400;
/** At each member and in each interval, until they are refused. */
const LEAKS = { leases: 20, watches: 200 } as const;
const REFUSALS = {
  leases: 'too many leases or watches',
  watches: 'too many leases or watches',
  keys: 'prefix quota exceeded',
  'writes to the other prefix': 'permission denied',
} as const;
type Misuse = keyof typeof REFUSALS;

interface Connection {
  readonly client: Client;
  readonly watches: ReturnType<Client['watch']>;
  /** Those whose last request was refused. */
  readonly refused: Set<Misuse>;
}

/** Team B leaks leases, watches and keys at every member, and retries whatever is refused. */
export class BadTeam {
  readonly counts: ReadonlyMap<string, { accepted: number; refused: number }> = new Map(
    Object.keys(REFUSALS).map((misuse) => [misuse, { accepted: 0, refused: 0 }]),
  );
  readonly #site: Site;
  readonly #operator: Operator;
  readonly #connections = new Map<string, Connection>();
  #keys = 0;

  constructor(site: Site, operator: Operator) {
    this.#site = site;
    this.#operator = operator;
  }

  start(timeline: Timeline): void {
    for (const member of MEMBERS) {
      timeline.every(INTERVAL_MS, 'team B misbehaves', () => this.#misbehave(member));
    }
  }

  stop(): void {
    for (const { client, watches } of this.#connections.values()) {
      watches.cancel();
      client.close();
    }
  }

  async #misbehave(member: string): Promise<void> {
    const { client, watches, refused } = this.#connections.get(member) ?? this.#connect(member);
    const countOf = (leak: keyof typeof LEAKS): number => (refused.has(leak) ? 2 : LEAKS[leak]);
    const newKey = (): Buffer => Buffer.from(`team-b/${this.#keys++}/`.padEnd(100, 'x'));
    const call = async (misuse: Misuse, pending: Promise<Reply<unknown>>): Promise<void> => {
      const reply = await pending;
      this.#count(misuse, refused, reply.ok ? undefined : reply.details);
    };
    for (let left = countOf('watches'); left > 0; left--)
      watches.send({ requestUnion: { $case: 'createRequest', value: { key: newKey() } } });
    await Promise.all([
      ...Array.from({ length: countOf('leases') }, () =>
        call('leases', client.lease.leaseGrant({ TTL: YEAR_SECONDS })),
      ),
      call('keys', client.kv.put({ key: newKey(), value: Buffer.alloc(2048) })),
      call('writes to the other prefix', client.kv.put({ key: Buffer.from('team-a/config/release') })),
    ]);
  }

  #connect(member: string): Connection {
    const client = new Client(`127.0.0.1:${this.#operator.portOf(member)}`, this.#site.tlsOf('team-b-app'));
    const refused = new Set<Misuse>();
    const watches = client.watch(({ created, canceled, cancelReason }) => {
      if (created) this.#count('watches', refused, canceled ? cancelReason : undefined);
    });
    void watches.ended.then(() => {
      this.#connections.delete(member);
      client.close();
    });
    const connection = { client, watches, refused };
    this.#connections.set(member, connection);
    return connection;
  }

  #count(misuse: Misuse, refused: Set<Misuse>, error: string | undefined): void {
    const counts = this.counts.get(misuse)!;
    if (error === undefined) {
      counts.accepted++;
      refused.delete(misuse);
    } else {
      if (error.includes(REFUSALS[misuse])) counts.refused++;
      refused.add(misuse);
    }
  }
}
