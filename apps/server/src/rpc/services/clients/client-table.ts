import type { CallInfo, RequestCounter } from '@kontiki/grpc';
import { type Clock, fromLatin1 } from '@kontiki/std';
import type { Parts } from '../../../member-parts.js';
import type { Client } from '../../../memory/renewers.js';
import type { Call, StreamCall } from '../../service.js';
import { type ByteCounts, Meter, TrafficMeters } from './traffic-meters.js';

const MAX_USER_AGENT_BYTES = 200;
/** The user agent of `kontikid grpc-proxy`, with a number for the process. */
const PROXY = /^kontiki-grpc-proxy\/\d+$/;
const utf8 = new TextDecoder();

type Stream = Pick<StreamCall<never, never>, 'client' | 'admission'>;

/** What the transport must report of a connection. Each function is called at most once. */
export interface TrackedConnection {
  /** @param call  its `client` is `undefined` if calls have the address in its place */
  readonly onFirstCall: (call: Pick<CallInfo, 'client' | 'metadata'>) => void;
  readonly counter: RequestCounter;
  readonly close: () => void;
}

/**
 * The clients that are connected to this member. A client is described by the first request of its connection, so that
 * later requests are only counted.
 */
export class ClientTable {
  readonly traffic: TrafficMeters;
  readonly #member: Parts<'auth' | 'users' | 'renewers' | 'memory'>;
  readonly #clock: Pick<Clock, 'now' | 'monotonic'>;
  /** By `Call.client`, which is an object for gRPC and the address for JSON. */
  readonly #byCaller = new Map<unknown, Client>();
  /** By host and user agent. */
  readonly #proxies = new Map<string, Client>();
  /** Stands for all callers whose connection is not known: JSON over a unix socket has no address to find it by. */
  readonly #unknown: Client;
  #nextId = 1;

  constructor(
    member: Parts<'auth' | 'users' | 'renewers' | 'memory'>,
    clock: Pick<Clock, 'now' | 'monotonic' | 'every'>,
  ) {
    this.#member = member;
    this.#clock = clock;
    this.traffic = new TrafficMeters(clock);
    this.#unknown = { ...this.#create(''), sinceMs: 0, connections: 1 };
  }

  of({ client }: Pick<Call, 'client'>): Client {
    return this.#byCaller.get(client) ?? this.#unknown;
  }

  /** Empty without authentication. */
  userOf(stream: Stream): string {
    return (this.#member.auth.enabled && stream.admission.by?.user) || '';
  }

  /** @param identity  the user of the client certificate */
  open(address: string, identity: string | undefined, socket: ByteCounts): TrackedConnection {
    let client = this.#join(this.#create(address));
    let callers: readonly unknown[] = [];
    let isClosed = false;
    client.user = identity ?? '';
    const meter = new Meter(client, socket);
    this.traffic.add(meter);
    return {
      counter: meter,
      onFirstCall: (call) => {
        // Requests that have waited for their turn are still served after the end of their connection.
        if (isClosed) return;
        // The copy does not keep a long header in memory.
        client.userAgent = utf8.decode(fromLatin1(call.metadata('user-agent')?.slice(0, MAX_USER_AGENT_BYTES) ?? ''));
        if (PROXY.test(client.userAgent)) {
          this.#leave(client);
          client = this.#join(this.#proxyOf(client));
          meter.client = client;
        } else if (this.#member.auth.enabled) void this.#identify(client, call);
        callers = [call.client, address].filter(Boolean);
        for (const caller of callers) this.#byCaller.set(caller, client);
      },
      close: () => {
        isClosed = true;
        this.traffic.delete(meter);
        // A new connection may have the address already.
        for (const caller of callers) if (this.#byCaller.get(caller) === client) this.#byCaller.delete(caller);
        this.#leave(client);
      },
    };
  }

  loggedIn(call: Pick<Call, 'client'>, user: string): void {
    const client = this.#byCaller.get(call.client);
    if (client?.isProxy === false) client.user = user;
  }

  /** @returns a function that must be called with each lease that the stream has renewed */
  renewalsOf(stream: Stream): (lease: bigint) => void {
    const { renewers, memory } = this.#member;
    const client = this.of(stream);
    return (lease) => renewers.record(lease, client, this.userOf(stream), this.#clock.monotonic(), memory);
  }

  async #identify(client: Client, call: Pick<CallInfo, 'client' | 'metadata'>): Promise<void> {
    const token = (call.metadata('token') ?? call.metadata('authorization'))?.replace(/^bearer +/i, '');
    if (token === undefined) return;
    try {
      const connection = call.client as object | undefined;
      client.user = (await this.#member.users.identify({ token, commonName: undefined, connection }))?.user ?? '';
    } catch {
      // The call is refused for the same reason, and the client has no user until it logs in.
    }
  }

  #create(address: string): Client {
    const [id, sinceMs] = [this.#nextId++, Math.floor(this.#clock.now())];
    return { id, address, sinceMs, isProxy: false, userAgent: '', user: '', connections: 0, leases: 0 };
  }

  #proxyOf(connection: Client): Client {
    const created = { ...connection, address: connection.address.replace(/:\d+$/, ''), user: '', isProxy: true };
    return this.#proxies.getOrInsert(proxyKey(created), created);
  }

  #join(client: Client): Client {
    client.connections++;
    return client;
  }

  #leave(client: Client): void {
    if (--client.connections === 0 && client.isProxy) this.#proxies.delete(proxyKey(client));
  }
}

function proxyKey({ address, userAgent }: Client): string {
  return `${address} ${userAgent}`;
}
