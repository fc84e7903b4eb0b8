import { setMaxListeners } from 'node:events';
import type { MessageStream } from '@kontiki/client';
import { type DeepPartial, type MethodDefinition, rpc } from '@kontiki/proto';
import { EMPTY } from '@kontiki/std';
import { CallError, toCallError } from '../../session/call-error.js';
import { failedWith } from '../../session/error-kinds.js';
import type { Metrics } from '../../session/metrics.js';
import type { Session } from '../../session/session.js';
import { BackupError } from '../errors.js';
import type { BackupSource, Change, ClusterStatus, SourceConnection } from './source.js';
import { joinResponses, readChanges } from './watch-changes.js';

const { path: WATCH } = rpc.WatchDefinition.methods.watch;
const { path: SNAPSHOT, requestType, responseType } = rpc.MaintenanceDefinition.methods.snapshot;
const { authStatus: AUTH_STATUS } = rpc.AuthDefinition.methods;
/** The first key there can be, and as the end of a range: none. */
const NUL = Uint8Array.of(0);
const TIMEOUT_MS = 10_000;
/** For the first call to a member, while there are others to try. One that is joining does not answer for minutes. */
const FIRST_CALL_TIMEOUT_MS = 1_000;
/** For each question to a member. A member that hangs delays a run by this much. */
const PROCESS_TIMEOUT_MS = 5_000;

/** What a backup needs of a session. */
export interface SourceSession extends Pick<Session, 'client' | 'call'> {
  /** @throws Error if the endpoint has no metrics for us */
  metrics(endpoint: string, timeoutMs: number): Promise<Metrics>;
}

/** The cluster that a session is connected to. */
export class ClusterSource implements BackupSource {
  readonly #session: SourceSession;
  #next = 0;

  constructor(session: SourceSession) {
    this.#session = session;
  }

  async connect(signal: AbortSignal): Promise<SourceConnection> {
    const { length } = this.#session.client.endpoints;
    for (let tried = 0; length > 1 && tried < length; tried++) {
      try {
        return await this.#connectNext(signal, FIRST_CALL_TIMEOUT_MS);
      } catch (error) {
        // If all fail, the last attempt reports why.
        if (error instanceof BackupError) throw error;
      }
    }
    return this.#connectNext(signal, TIMEOUT_MS);
  }

  async hasIdentityConflict(): Promise<boolean | undefined> {
    const asked = this.#session.client.endpoints.map((endpoint) => this.#session.metrics(endpoint, PROCESS_TIMEOUT_MS));
    const metrics = (await Promise.allSettled(asked)).flatMap((each) =>
      each.status === 'fulfilled' ? [each.value] : [],
    );
    if (metrics.some((each) => each.has('kontiki_server_identity_conflict_keys'))) return true;
    // A member that does not respond may be the only one that knows of a conflict.
    return metrics.length === asked.length ? false : undefined;
  }

  async #connectNext(signal: AbortSignal, timeoutMs: number): Promise<SourceConnection> {
    const { endpoints } = this.#session.client;
    const connection = new MemberConnection(this.#session, endpoints[this.#next++ % endpoints.length]!, signal);
    await connection.open(timeoutMs);
    return connection;
  }
}

class MemberConnection implements SourceConnection {
  readonly #session: SourceSession;
  readonly #endpoint: string;
  readonly #broken = new AbortController();
  readonly #signal: AbortSignal;

  constructor(session: SourceSession, endpoint: string, signal: AbortSignal) {
    this.#session = session;
    this.#endpoint = endpoint;
    this.#signal = AbortSignal.any([signal, this.#broken.signal]);
    // A poll asks for many leases at once, and Node takes more than ten listeners for a leak.
    setMaxListeners(0, this.#signal);
  }

  /** The client connects again by itself. A stream without watchers, which ends with its connection, shows when it has. */
  async open(timeoutMs: number): Promise<void> {
    // Unlike a stream, a call gives up on a member that does not answer, and renews its token. This one needs root.
    await this.#call(rpc.AuthDefinition.methods.userList, {}, timeoutMs).catch((cause: Error) => {
      if (!failedWith(cause, 'needs-login')) throw cause;
      const remedy = 'a backup needs a user with the role root: name it with --user';
      throw new BackupError('REFUSED', `${cause.message}: ${remedy}`, { cause });
    });
    const options = { signal: this.#signal, endpoint: this.#endpoint };
    const stream = await this.#session.client.stream(WATCH, options).catch(rethrow);
    const end = (): void => this.#broken.abort(new Error(`the connection to ${this.#endpoint} has ended`));
    stream.receive().then(end, end);
  }

  async status(): Promise<ClusterStatus> {
    const { raftIndex } = await this.#call(rpc.MaintenanceDefinition.methods.status, {});
    const { header, authRevision, enabled: isAuthEnabled } = await this.#call(AUTH_STATUS, {});
    return { clusterId: header!.clusterId, revision: header!.revision, raftIndex, authRevision, isAuthEnabled };
  }

  async processes(): Promise<readonly string[]> {
    // A member that does not answer is left out.
    const asked = this.#session.client.endpoints.map((endpoint) => this.#processAt(endpoint).catch(() => undefined));
    return (await Promise.all(asked)).filter((name) => name !== undefined);
  }

  /** Only the metrics tell one process of a member from the next. They are read around a call that needs a quorum. */
  async #processAt(endpoint: string): Promise<string | undefined> {
    const before = await this.#session.metrics(endpoint, PROCESS_TIMEOUT_MS);
    if (before.get('kontiki_server_client_gate{state="serving"}') === 0) return undefined;
    const { header } = await this.#session.call(AUTH_STATUS, {}, { endpoint, timeoutMs: PROCESS_TIMEOUT_MS });
    const after = await this.#session.metrics(endpoint, PROCESS_TIMEOUT_MS);
    const id = header!.memberId.toString(16);
    // A proxy or load balancer may send the metrics of another process.
    const [started, again] = [before, after].map((metrics) =>
      metrics.get(`etcd_server_id{server_id="${id}"}`) === 1 ? metrics.get('process_start_time_seconds') : undefined,
    );
    return started !== undefined && started === again ? `${id}@${started}` : undefined;
  }

  async *snapshot(): AsyncGenerator<Uint8Array, void, undefined> {
    const request = requestType.encode(requestType.create()).finish();
    for await (const message of this.#stream(SNAPSHOT, request)) yield responseType.decode(message).blob;
  }

  async *watch(fromRevision: number): AsyncGenerator<readonly Change[], void, undefined> {
    const value = { key: NUL, rangeEnd: NUL, startRevision: fromRevision, prevKv: true };
    const request = rpc.WatchRequest.create({ requestUnion: { $case: 'createRequest', value } });
    try {
      yield* readChanges(this.#stream(WATCH, rpc.WatchRequest.encode(request).finish()));
    } catch (error) {
      if (error instanceof CallError) rethrow(error);
      throw error;
    }
  }

  async leases(): Promise<readonly bigint[]> {
    return (await this.#call(rpc.LeaseDefinition.methods.leaseLeases, {})).leases.map(({ ID }) => ID);
  }

  async leaseTtl(ID: bigint): Promise<number> {
    // It is 0 for a lease that is not found. One that has expired and is not revoked yet still has its keys.
    return (await this.#call(rpc.LeaseDefinition.methods.leaseTimeToLive, { ID })).grantedTTL;
  }

  async alarms(): Promise<readonly rpc.AlarmMember[]> {
    return (await this.#call(rpc.MaintenanceDefinition.methods.alarm, {})).alarms;
  }

  async #call<Request, Response>(
    method: MethodDefinition<Request, Response>,
    request: DeepPartial<Request>,
    timeoutMs: number = TIMEOUT_MS,
  ): Promise<Response> {
    this.#signal.throwIfAborted();
    const options = { timeoutMs, endpoint: this.#endpoint, signal: this.#signal };
    const response = await this.#session.call(method, request, options).catch((error: unknown) => {
      this.#signal.throwIfAborted();
      rethrow(error);
    });
    this.#signal.throwIfAborted();
    return response;
  }

  /** Yields the messages of a snapshot whole, and those of a watch in parts. */
  async *#stream(path: string, request: Uint8Array): AsyncGenerator<Uint8Array, void, undefined> {
    try {
      const stream = await this.#session.client.stream(path, { signal: this.#signal, endpoint: this.#endpoint });
      try {
        stream.send(request);
        if (path === SNAPSHOT) stream.end();
        const receive = () => (path === WATCH ? receiveParts(stream) : stream.receive());
        for (let messages = await receive(); messages !== undefined; messages = await receive()) {
          this.#signal.throwIfAborted();
          yield* messages;
        }
      } finally {
        stream.cancel();
      }
    } catch (error) {
      this.#signal.throwIfAborted();
      rethrow(error);
    }
  }
}

async function receiveParts(stream: MessageStream): Promise<readonly Uint8Array[] | undefined> {
  const parts = await (stream.receiveParts?.() ?? (await stream.receive())?.flatMap((message) => [message, EMPTY]));
  return parts && joinResponses(parts);
}

function rethrow(error: unknown): never {
  const { message, obstacle } = error instanceof CallError ? error : toCallError(error);
  throw new Error(obstacle ?? message, { cause: error });
}
