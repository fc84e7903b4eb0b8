import { election, lock, rpc } from '@kontiki/proto';
import { toLatin1 } from '@kontiki/std';
import type { World } from '../world/world.js';
import { KEY_METHODS, KeyCalls } from './key-calls.js';
import type { LeaseCallEnd, LeasePromises } from './lease-promises.js';
import type { StoreModel } from './store-model.js';
import { WatchStream } from './watch-stream.js';

const LEASE = rpc.LeaseDefinition.methods;
const { authenticate } = rpc.AuthDefinition.methods;
const { campaign } = election.ElectionDefinition.methods;

export interface ObservedCall {
  sent(message: Uint8Array): void;
  received(message: Uint8Array): void;
  ended(error: string | undefined): void;
}

/** Sees every call of every client on the wire, whatever library or recipe has made it, and has it checked. */
export class ClientCalls {
  readonly keyCalls: KeyCalls;
  /** The calls that have not ended, with their clients. */
  readonly open: Map<ObservedCall, string> = new Map();
  readonly watchStreams: Set<WatchStream> = new Set();
  readonly #world: World;
  readonly #model: StoreModel;
  readonly #leases: LeasePromises;
  readonly #userOfToken = new Map<string, string>();

  constructor(world: World, model: StoreModel, leases: LeasePromises) {
    this.keyCalls = new KeyCalls(world, model);
    this.#world = world;
    this.#model = model;
    this.#leases = leases;
  }

  begin(client: string, path: string, token: string | undefined): ObservedCall {
    const world = this.#world;
    const checked = this.#checkOf(client, path, this.#userOfToken.get(token ?? '') ?? '');
    let hasResponse = false;
    const call: ObservedCall = {
      sent: (message) => checked.sent?.(message),
      received(message) {
        if (!hasResponse) world.count(`call ${path}`);
        hasResponse = true;
        world.record(path, client, message.length);
        checked.received?.(message);
      },
      ended: (error) => {
        if (error !== undefined) world.record(error, client);
        this.open.delete(call);
        checked.ended?.(error);
      },
    };
    this.open.set(call, `${path} of ${client}`);
    return call;
  }

  #checkOf(client: string, path: string, user: string): Partial<ObservedCall> {
    const decoder = KEY_METHODS.get(path);
    if (decoder !== undefined) {
      let end: ReturnType<KeyCalls['begin']>;
      return {
        sent: (message) => void (end = this.keyCalls.begin(decoder[0](message), user)),
        received: (message) => end(decoder[1](message)),
        ended: (error) => error !== undefined && end(error),
      };
    }
    switch (path) {
      case rpc.WatchDefinition.methods.watch.path:
        return this.#watch(client);
      case LEASE.leaseGrant.path:
      case LEASE.leaseKeepAlive.path:
        return this.#renewals(path === LEASE.leaseGrant.path ? LEASE.leaseGrant : LEASE.leaseKeepAlive);
      case LEASE.leaseRevoke.path:
        return { sent: (message) => this.#leases.revoking(rpc.LeaseRevokeRequest.decode(message).ID) };
      case LEASE.leaseTimeToLive.path:
        return this.#timeToLive();
      case lock.LockDefinition.methods.lock.path:
        return this.#holder((message) => lock.LockResponse.decode(message).key);
      case campaign.path:
        return this.#holder((message) => campaign.responseType.decode(message).leader!.key);
      case authenticate.path:
        return this.#login();
      default:
        return {};
    }
  }

  #watch(client: string): ObservedCall {
    const stream = new WatchStream(this.#world, this.#model.keys, client);
    this.watchStreams.add(stream);
    return {
      sent: (message) => stream.sent(message),
      received: (message) => stream.received(message),
      ended: () => void this.watchStreams.delete(stream),
    };
  }

  #renewals({
    requestType,
    responseType,
  }: typeof LEASE.leaseGrant | typeof LEASE.leaseKeepAlive): Partial<ObservedCall> {
    const pending: { readonly id: bigint; readonly end: LeaseCallEnd }[] = [];
    return {
      sent: (message) => {
        const id = requestType.decode(message).ID;
        pending.push({ id, end: this.#leases.begin(id) });
      },
      received: (message) => {
        const { ID, TTL } = responseType.decode(message);
        const at = pending.findIndex(({ id }) => id === ID);
        if (at >= 0) pending.splice(at, 1)[0]!.end(TTL);
        else this.#world.fail('leases', `a response for lease ${ID} comes without a request`);
      },
    };
  }

  #timeToLive(): Partial<ObservedCall> {
    const sentMs = this.#world.nowMs;
    let existed = false;
    return {
      sent: (message) => void (existed = this.#model.leases.has(rpc.LeaseTimeToLiveRequest.decode(message).ID)),
      received: (message) => {
        const { ID, TTL } = rpc.LeaseTimeToLiveResponse.decode(message);
        if (TTL < 0 && existed) this.#leases.reportedGone(ID, sentMs);
      },
    };
  }

  /** The key of a lock or a leader must have been the oldest of its name at some moment of the call. */
  #holder(keyOf: (response: Uint8Array) => Uint8Array): Partial<ObservedCall> {
    const { keys } = this.#model;
    const since = keys.revision;
    return {
      received: (message) => {
        const key = toLatin1(keyOf(message));
        const name = key.slice(0, key.lastIndexOf('/'));
        for (let revision = keys.revision; revision >= since; revision--) {
          const candidates = keys.read({ start: `${name}/`, end: `${name}0` }, revision);
          if (candidates.sort((a, b) => a.createRevision - b.createRevision)[0]?.key === key) return;
        }
        this.#world.fail('one holder', `${key} is told that it holds ${name}, which it never did during its call`);
      },
    };
  }

  #login(): Partial<ObservedCall> {
    let user = '';
    return {
      sent: (message) => void (user = authenticate.requestType.decode(message).name),
      received: (message) => void this.#userOfToken.set(authenticate.responseType.decode(message).token, user),
    };
  }
}
