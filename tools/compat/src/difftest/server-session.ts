import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import { rpc } from '@kontiki/proto';
import { poll, type RawAnswer, type RawCallOptions, RawClient, type ServerKind } from '@kontiki-tools/harness';
import { type Answer, anonymous, decodeResponse, type Identity, normalise, type Tree } from './answer.js';
import type { LeaseName, Operation, Revision } from './operation.js';
import {
  callOf,
  keepAliveMessage,
  type Names,
  noNames,
  type UnaryOperation,
  watchCreateMessage,
  watchMarkerMessage,
} from './requests.js';
import { ROOT_PASSWORD, TEST_ADMIN, Tokens } from './tokens.js';
import { type Caller, MasterWatch, WatchStream } from './watch-stream.js';

/** A running server. */
export interface Server {
  readonly kind: ServerKind;
  /** host:port for clients. */
  readonly endpoint: string;
  /** The addresses in its responses, with the names that replace them in comparisons. */
  readonly addresses: ReadonlyMap<string, string>;
  /** Creates a client; default: a gRPC connection. */
  connect?(): Caller;
  /** Absent if the process has ended. */
  readonly pid: number | undefined;
  log(maxBytes?: number): string;
  stop(): Promise<unknown>;
  startAgain(): Promise<unknown>;
  dispose(): Promise<void>;
}

/** State of the run, which is equal on both servers as long as there is no difference. */
export interface RunState {
  start: bigint;
  current: bigint;
  compacted: bigint;
}

const keepAlivePath = '/etcdserverpb.Lease/LeaseKeepAlive';

/** Timeout after which a missing response is the result. */
const patienceMs = 5_000;

/** One of the two servers of a run, with all open streams. */
export class ServerSession {
  readonly server: Server;
  readonly streams = new Map<number, WatchStream>();
  allKeysWatch: MasterWatch | undefined;
  #client: Caller;
  #identity: Identity & { autoLeases: bigint[] };
  readonly #tokens = new Tokens();

  private constructor(server: Server, client: Caller, identity: Identity & { autoLeases: bigint[] }) {
    this.server = server;
    this.#client = client;
    this.#identity = identity;
  }

  /** When its process became ready, by `performance.now()`. */
  startedAtMs: number = performance.now();

  static async open(server: Server): Promise<ServerSession> {
    const client = connect(server);
    return new ServerSession(server, client, await identityOf(server, client));
  }

  /** Whether the process is running. */
  get alive(): boolean {
    return this.server.pid !== undefined;
  }

  get identity(): Identity {
    return this.#identity;
  }

  names(standing: RunState): Names {
    return {
      revision: (revision) => revisionOf(revision, standing),
      lease: (name) => this.#leaseOf(name),
      member: (name) => (name === 'self' ? this.#identity.memberId : name),
    };
  }

  /** Executes one operation. Returns one response, or several for operations with several calls. */
  async perform(operation: Operation, standing: RunState): Promise<Answer[]> {
    const names = this.names(standing);
    switch (operation.kind) {
      case 'watch':
        return [await this.#watch(operation, names, standing)];
      case 'cancelWatch':
        return [await this.#cancelWatch(operation)];
      case 'progress':
        // No response can be a valid result, so only both servers together determine how long to wait.
        this.#streamAt(operation.stream, operation.by).requestProgress();
        return [];
      case 'keepAlive':
        return [await this.#streamOf(keepAlivePath, keepAliveMessage(names.lease(operation.id)), operation.by)];
      case 'rawStream':
        return [await this.#streamOf(operation.path, Buffer.from(operation.bytes, 'latin1'), operation.by)];
      case 'expire':
        return this.#expire(operation, names);
      case 'restart':
        await this.#restart();
        return [];
      default:
        return [await this.#unary(operation, names)];
    }
  }

  /** Gets a token for the test itself, if auth is enabled. */
  async logIn(): Promise<void> {
    const { path, message } = callOf({ kind: 'login', name: 'root', password: ROOT_PASSWORD }, noNames);
    const { body } = await this.#client.unary(path, message);
    if (body !== undefined) this.#tokens.remember(TEST_ADMIN, rpc.AuthenticateResponse.decode(body).token);
  }

  /** Starts the watch of all events after the current revision. */
  watchEverything(after: bigint, names: Names): MasterWatch {
    this.allKeysWatch?.close();
    const create = watchCreateMessage(
      {
        kind: 'watch',
        stream: -1,
        key: '\0',
        end: '\0',
        start: { from: 'zero', plus: after + 1n },
        filters: [],
        prevKv: true,
        progressNotify: false,
        fragment: false,
        id: 0n,
      },
      names,
    );
    const shown = this.#tokens.shownBy(TEST_ADMIN);
    this.allKeysWatch = new MasterWatch(this.#client, this.#identity, Number(after), create, shown);
    return this.allKeysWatch;
  }

  /** Closes the streams of the run; the server continues to run. */
  endRun(): void {
    for (const stream of this.streams.values()) stream.close();
    this.streams.clear();
    this.allKeysWatch?.close();
    this.allKeysWatch = undefined;
    this.#identity.autoLeases.length = 0;
    this.#tokens.forget();
  }

  async dispose(): Promise<void> {
    this.#client.close();
    await this.server.dispose();
  }

  async #unary(operation: UnaryOperation, names: Names): Promise<Answer> {
    const { path, message } = callOf(operation, names);
    const shown = this.#tokens.shownBy(operation.by);
    const answer = await this.#client.unary(path, message, { timeoutMs: 20_000, ...shown });
    if (answer.body === undefined) return this.#failed(answer);
    const response = decodeResponse(path, answer.body);
    if (operation.kind === 'grant' && operation.id === 0n) this.#rememberAuto(response as rpc.LeaseGrantResponse);
    if (operation.kind === 'login') {
      this.#tokens.remember(operation.name, (response as rpc.AuthenticateResponse).token);
    }
    return { status: 0, details: '', message: this.#present(operation, response) };
  }

  /** Of a status, only the fields that both servers have and that are comparable; of a token, only its existence. */
  #present(operation: UnaryOperation, response: unknown): Tree {
    if (operation.kind === 'login') {
      const { header, token } = response as rpc.AuthenticateResponse;
      return normalise({ header, hasToken: token !== '' }, this.#identity);
    }
    if (operation.kind !== 'status') return normalise(response, this.#identity);
    const { dbSize, dbSizeInUse, raftIndex, raftAppliedIndex, limits: _, ...common } = response as rpc.StatusResponse;
    return normalise(
      {
        ...common,
        hasSizes: dbSize > 0 && dbSizeInUse > 0 && dbSizeInUse <= dbSize,
        appliedBehindCommitted: raftAppliedIndex <= raftIndex,
        hasIndex: raftIndex > 0,
      },
      this.#identity,
    );
  }

  #failed(answer: RawAnswer): Answer {
    return { status: answer.code, details: anonymous(answer.details, this.#identity) };
  }

  #rememberAuto(response: rpc.LeaseGrantResponse): void {
    this.#identity.autoLeases.push(response.ID);
  }

  #leaseOf(name: LeaseName): bigint {
    return typeof name === 'bigint' ? name : (this.#identity.autoLeases[name.auto] ?? 0n);
  }

  /** The user that opens the stream is used for all requests on it. */
  #streamAt(slot: number, by: string | undefined): WatchStream {
    let stream = this.streams.get(slot);
    if (stream === undefined) {
      stream = new WatchStream(this.#client, this.#identity, this.#tokens.shownBy(by));
      this.streams.set(slot, stream);
    }
    return stream;
  }

  async #watch(operation: Operation & { kind: 'watch' }, names: Names, standing: RunState): Promise<Answer> {
    const stream = this.#streamAt(operation.stream, operation.by);
    const message = watchCreateMessage(operation, names);
    const watcher = stream.create(operation, message, names.revision(operation.start), standing.compacted);
    await until(() => watcher.controls.length > 0 || stream.ended !== undefined);
    // Compared as a response; the remaining messages arrived later.
    const answer = watcher.controls.shift();
    if (answer !== undefined) return { status: 0, details: '', message: answer };
    return stream.ended === undefined ? silence : this.#failed(stream.ended);
  }

  async #cancelWatch({ stream: slot, id, by }: Operation & { kind: 'cancelWatch' }): Promise<Answer> {
    const stream = this.#streamAt(slot, by);
    const watcher = stream.activeWatcher(id);
    const before = watcher?.controls.length ?? 0;
    stream.cancel(id);
    if (watcher === undefined) return { status: 0, details: '', message: 'no such watcher' };
    await until(() => watcher.ended || stream.ended !== undefined);
    // The watch was already cancelled by a compaction. The response to the requested cancellation has a later revision.
    if (watcher.overtaken) await until(() => watcher.controls.length > before + 1 || stream.ended !== undefined, 400);
    return watcher.ended ? { status: 0, details: '', message: watcher.controls.at(-1) ?? null } : silence;
  }

  /**
   * Sends one message on a separate stream and returns the responses or the end. A watch stream may not respond to a
   * message; the response to a second, valid one shows that all responses have arrived.
   */
  async #streamOf(path: string, message: Uint8Array, by: string | undefined): Promise<Answer> {
    const isWatch = path.endsWith('/Watch');
    const responses: (rpc.WatchResponse | rpc.LeaseKeepAliveResponse)[] = [];
    let done = false;
    let ended: RawAnswer | undefined;
    const take = (bytes: Uint8Array): void => {
      const response = isWatch ? rpc.WatchResponse.decode(bytes) : rpc.LeaseKeepAliveResponse.decode(bytes);
      done ||= !('watchId' in response) || response.watchId === markerId;
      responses.push(response);
    };
    const stream = this.#client.duplex(path, take, this.#tokens.shownBy(by));
    void stream.ended.then((status) => {
      ended = status;
    });
    stream.send(message);
    if (isWatch) stream.send(watchMarkerMessage(markerId));
    stream.end();
    await until(() => done || ended !== undefined);
    stream.cancel();
    if (done) return { status: 0, details: '', message: normalise(responses, this.#identity) };
    return ended === undefined ? silence : this.#failed(ended);
  }

  async #expire({ id, key, ...rest }: Operation & { kind: 'expire' }, names: Names): Promise<Answer[]> {
    const by = rest.by === undefined ? {} : { by: rest.by };
    const plain = { prevKv: false, ignoreValue: false, ignoreLease: false, ...by };
    const granted = await this.#unary({ kind: 'grant', id, ttl: 1n, ...by }, names);
    // Rejected (id in use, no space): nothing to wait for.
    if (granted.status !== 0) return [granted];
    const put = await this.#unary({ kind: 'put', key, value: 'expires', lease: id, ...plain }, names);
    const deadline = performance.now() + 15_000;
    for (;;) {
      const left = await this.#unary({ kind: 'timeToLive', id, keys: true, ...by }, names);
      const message = left.message as { TTL?: Tree } | undefined;
      if (message?.TTL === -1 || performance.now() > deadline) return [granted, put, left];
      await sleep(50);
    }
  }

  async #restart(): Promise<void> {
    const autoLeases = this.#identity.autoLeases.slice();
    this.endRun();
    this.#client.close();
    await this.server.stop();
    await this.server.startAgain();
    this.startedAtMs = performance.now();
    this.#client = connect(this.server);
    await this.logIn();
    const shown = this.#tokens.shownBy(TEST_ADMIN);
    this.#identity = { ...(await identityOf(this.server, this.#client, shown)), autoLeases };
  }
}

/** The id of a watcher that is created to detect that all earlier requests were processed. */
const markerId = 4_242n;

const silence: Answer = { status: -1, details: 'no answer' };

/**
 * Waits for a condition for at most `patienceMs`, without the time in which the machine was suspended.
 * @returns whether it was met
 */
export async function until(condition: () => boolean, timeoutMs: number = patienceMs): Promise<boolean> {
  // Most responses are there after a few event-loop iterations, sooner than any timer.
  for (let turn = 0; turn < 3 && !condition(); turn++) await setImmediate();
  return (await poll(condition, { timeoutMs, intervalMs: 2 })) ?? false;
}

function connect(server: Server): Caller {
  return server.connect?.() ?? new RawClient(server.endpoint);
}

async function identityOf(
  server: Server,
  client: Caller,
  shown: RawCallOptions = {},
): Promise<Identity & { autoLeases: bigint[] }> {
  const answer = await client.unary('/etcdserverpb.Maintenance/Status', new Uint8Array(0), shown);
  if (answer.body === undefined) throw new Error(`${server.kind} has no status: ${answer.details}\n${server.log()}`);
  const { header, raftTerm } = rpc.StatusResponse.decode(answer.body);
  return {
    clusterId: header?.clusterId ?? 0n,
    memberId: header?.memberId ?? 0n,
    term: BigInt(raftTerm),
    addresses: server.addresses,
    autoLeases: [],
  };
}

function revisionOf(revision: Revision, standing: RunState): bigint {
  switch (revision.from) {
    case 'zero':
      return revision.plus;
    case 'start':
      return standing.start + revision.plus;
    case 'current':
      return standing.current + revision.plus;
    case 'compacted':
      return standing.compacted + revision.plus;
  }
}
