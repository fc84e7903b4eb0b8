import { rpc } from '@kontiki/proto';
import { concat, fromLatin1, pause } from '@kontiki/std';
import { GrpcChannel } from '../cluster/grpc-channel.js';
import { type Process, startClientProcess } from '../world/host.js';
import type { World } from '../world/world.js';
import type { Rules } from './rules.js';
import type { Site } from './site.js';

const WRITE_INTERVAL_MS = 350;
const CALL = { timeoutMs: 400 };
const LEASE_SECONDS = 25;

/** Clients that know all endpoints, and use whichever member answers. */
export class Clients {
  readonly process: Process;
  readonly #world: World;
  readonly #sites: readonly Site[];
  readonly #rules: Rules;
  readonly #channels: Map<Site, GrpcChannel> = new Map();
  #writes = 0;
  #leases = 0n;

  constructor(world: World, sites: readonly Site[], rules: Rules) {
    this.process = startClientProcess(world, 'clients');
    this.#world = world;
    this.#sites = sites;
    this.#rules = rules;
  }

  /** Writes one key after the other to each member in turn, until the run ends. */
  async write(): Promise<never> {
    for (;;) {
      for (const site of this.#sites) {
        const { process } = site;
        if (process?.gate?.isOpen !== true || !process.member!.consensus.hasLeader) continue;
        const key = `key${++this.#writes}`;
        const request = rpc.PutRequest.encode(rpc.PutRequest.fromPartial({ key: fromLatin1(key) })).finish();
        const response = await this.#channelTo(site)
          .unary('/etcdserverpb.KV/Put', request, CALL)
          .catch(() => undefined);
        if (response === undefined || site.process !== process) continue;
        this.#rules.acknowledged(site, process, { key, revision: rpc.PutResponse.decode(response).header!.revision });
      }
      await pause(this.process.clock, WRITE_INTERVAL_MS);
    }
  }

  async grantLease(site: Site): Promise<void> {
    const [ID, sentMs, { history }] = [++this.#leases, this.#world.nowMs, site.directory];
    const request = rpc.LeaseGrantRequest.encode({ ID, TTL: LEASE_SECONDS }).finish();
    await this.#channelTo(site).unary('/etcdserverpb.Lease/LeaseGrant', request, CALL);
    history?.leases.set(ID, sentMs + LEASE_SECONDS * 1000);
  }

  async renewLeases(site: Site): Promise<void> {
    const { history } = site.directory;
    for (const ID of history?.leases.keys() ?? []) {
      const sentMs = this.#world.nowMs;
      const stream = this.#channelTo(site).stream('/etcdserverpb.Lease/LeaseKeepAlive', CALL);
      stream.send(rpc.LeaseKeepAliveRequest.encode({ ID }).finish());
      const [response] = (await stream.receive()) ?? [];
      stream.cancel();
      if (response && rpc.LeaseKeepAliveResponse.decode(response).TTL > 0) {
        history!.leases.set(ID, sentMs + LEASE_SECONDS * 1000);
      }
    }
  }

  async saveSnapshot(site: Site): Promise<Uint8Array> {
    const stream = this.#channelTo(site).stream('/etcdserverpb.Maintenance/Snapshot', { timeoutMs: 5000 });
    stream.send(new Uint8Array());
    stream.end();
    const blobs: Uint8Array[] = [];
    for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
      blobs.push(...messages.map((message) => rpc.SnapshotResponse.decode(message).blob));
    }
    return concat(blobs);
  }

  #channelTo(site: Site): GrpcChannel {
    return this.#channels.getOrInsertComputed(site, () => new GrpcChannel(this.process, site.address));
  }
}
