import { setTimeout as sleep } from 'node:timers/promises';
import { rpc } from '@kontiki/proto';
import type { Random } from '@kontiki/std';
import type { Client, Cluster } from '@kontiki-tools/harness';
import { CALL_MS, type LoadLease, type LoadRecord } from './record.js';

/**
 * Grants short leases, attaches keys, keeps them alive for a while, then revokes them or lets them expire.
 *
 * An expiry counts as a revocation of unknown outcome that must not happen before the last answered renewal plus the
 * TTL: so a lease that ends too early is found by the order of the history.
 */
export class LeaseHolder {
  readonly #cluster: Cluster;
  readonly #random: Random;
  readonly #name: string;
  #count = 0;
  granted = 0;

  constructor(name: string, cluster: Cluster, random: Random) {
    this.#name = name;
    this.#cluster = cluster;
    this.#random = random;
  }

  async run(record: LoadRecord, running: () => boolean): Promise<void> {
    while (running()) {
      const member = this.#cluster.members[this.#random.int(this.#cluster.members.length)];
      if (member !== undefined) {
        const client = member.connect();
        await this.#holdLease(client, record, running);
        client.close();
      }
      await sleep(100 + this.#random.int(300));
    }
  }

  async #holdLease(client: Client, record: LoadRecord, running: () => boolean): Promise<void> {
    const id = this.#random.bits64() >> 1n;
    const calledAt = record.now();
    const grant = await client.lease.leaseGrant({ ID: id, TTL: 2 + this.#random.int(3) }, { timeoutMs: CALL_MS });
    if (!grant.ok) {
      record.fail('lease grant', grant.code, grant.details);
      return;
    }
    this.granted += 1;
    const lease: LoadLease = { id, ttlSeconds: grant.response.TTL, renewedAt: calledAt, over: false };
    record.leases.push(lease);
    for (let i = 0; i < 2; i++) {
      const value = `${this.#name}-${++this.#count}`;
      await record.write(client, { kind: 'put', key: `l/${value}`, value, lease: id });
    }
    for (let i = this.#random.int(4); i > 0 && running(); i--) {
      await sleep(this.#random.int(1_500));
      await this.#renew(client, record, lease);
    }
    if (this.#random.int(2) !== 0) return;
    const { outcome } = await record.write(client, { kind: 'revoke', lease: id });
    if (outcome.kind === 'acked') lease.over = true;
  }

  async #renew(client: Client, record: LoadRecord, lease: LoadLease): Promise<void> {
    const calledAt = record.now();
    let ttl: number | undefined;
    let answered = (): void => undefined;
    const first = new Promise<void>((resolve) => {
      answered = resolve;
    });
    const stream = client.raw.duplex(
      '/etcdserverpb.Lease/LeaseKeepAlive',
      (message) => {
        ttl ??= rpc.LeaseKeepAliveResponse.decode(message).TTL;
        answered();
      },
      { timeoutMs: CALL_MS },
    );
    stream.send(rpc.LeaseKeepAliveRequest.encode(rpc.LeaseKeepAliveRequest.fromPartial({ ID: lease.id })).finish());
    await Promise.race([first, stream.ended]);
    stream.cancel();
    const end = await stream.ended;
    if (ttl === undefined) record.fail('keep alive', end.code, end.details);
    // 0: the lease no longer exists.
    else if (ttl > 0) lease.renewedAt = calledAt;
  }
}
