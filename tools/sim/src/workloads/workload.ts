import { type Client, type ClientOptions, isEtcdError } from '@kontiki/client';
import type { DeepPartial, MethodDefinition } from '@kontiki/proto';
import { between, chance, pick } from '@kontiki/sim/internal';
import { pause, type Random } from '@kontiki/std';
import type { Cluster } from '../cluster/cluster.js';
import { CLIENT_PORT } from '../cluster/grpc-frames.js';
import { type Process, startClientProcess } from '../world/host.js';

/** Runs until `user.signal` aborts. It must not reject, unless a rule is broken. */
export type Workload = (user: User) => Promise<void>;

/** The machine of one workload, with what all of them need. */
export class User {
  readonly cluster: Cluster;
  readonly name: string;
  readonly process: Process;
  readonly random: Random;
  /** Aborted when the workload is to end. */
  readonly signal: AbortSignal;
  /** Checks that run when the cluster has recovered. Each says what is still missing, if anything. */
  readonly expectations: (() => string | undefined)[] = [];
  #values = 0;

  constructor(cluster: Cluster, name: string, signal: AbortSignal) {
    this.cluster = cluster;
    this.name = name;
    this.process = startClientProcess(cluster.world, name);
    this.random = this.process.random;
    this.signal = signal;
  }

  /** A client of all members, or of the proxy. */
  connect(options: Partial<ClientOptions> = {}): Client {
    const usesProxy = this.cluster.settings.hasProxy && chance(this.random, 600);
    return this.cluster.connect(this.process, {
      ...(usesProxy && { endpoints: `http://proxy:${CLIENT_PORT}` }),
      timeout: between(this.random, 300, 4000),
      requireLeader: chance(this.random, 700),
      ...options,
    });
  }

  /** A value that no other call has. Some are long. */
  uniqueValue(): string {
    const padding = chance(this.random, 60) ? '.'.repeat(this.random.int(3000)) : '';
    return `${this.name}#${++this.#values}${padding}`;
  }

  /** Waits for a random time of up to `maxMs`, or until the workload is to end. */
  async think(maxMs: number): Promise<void> {
    await pause(this.process.clock, 1 + this.random.int(maxMs), this.signal).catch(() => {});
  }

  /** Runs `step` again and again. Errors of the cluster are expected. */
  async repeat(maxThinkMs: number, step: () => Promise<unknown>): Promise<void> {
    for (await this.think(maxThinkMs); !this.signal.aborted; await this.think(maxThinkMs)) await attempt(step());
  }

  /** As {@link repeat}, but the next step does not wait for the last one, as with many clients. */
  async overlap(maxThinkMs: number, step: () => Promise<unknown>): Promise<void> {
    const steps: Promise<unknown>[] = [];
    await this.repeat(maxThinkMs, async () => steps.push(attempt(step())));
    await Promise.all(steps);
  }

  /** The options for a call to any voter of this moment. */
  anyVoter(): { readonly endpoint: string } {
    return { endpoint: this.cluster.hostOf(pick(this.random, this.cluster.voters)).clientUrl };
  }
}

/** @returns `undefined` if the cluster has refused the call, has not answered, or the workload was ended */
export async function attempt<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (isEtcdError(error) && error.code !== 'INVALID_ARGUMENT') return undefined;
    if (error instanceof Error && ('grpcCode' in error || error.name === 'AbortError')) return undefined;
    throw error;
  }
}

/** Calls a method with its messages. */
export async function call<Request, Response>(
  client: Client,
  method: MethodDefinition<Request, Response>,
  request: DeepPartial<Request>,
  options: Parameters<Client['call']>[2] = {},
): Promise<Response> {
  const message = method.requestType.encode(method.requestType.create(request)).finish();
  return method.responseType.decode(await client.call({ path: method.path, isRepeatable: false }, message, options));
}

/** Calls a method whose responses are a stream, and reads up to `count` batches of them. */
export async function callStream<Request, Response>(
  user: User,
  client: Client,
  method: MethodDefinition<Request, Response>,
  request: DeepPartial<Request>,
  count: number = Number.POSITIVE_INFINITY,
  options: { readonly endpoint?: string } = {},
): Promise<Response[]> {
  const stream = await client.stream(method.path, { ...options, signal: user.signal });
  const timer = user.process.clock.after(3000, () => stream.cancel());
  const responses: Response[] = [];
  try {
    stream.send(method.requestType.encode(method.requestType.create(request)).finish());
    stream.end();
    for (let batch = 0; batch < count; batch++) {
      const messages = await stream.receive();
      if (messages === undefined) break;
      responses.push(...messages.map((message) => method.responseType.decode(message)));
    }
    return responses;
  } finally {
    timer.cancel();
    stream.cancel();
  }
}
