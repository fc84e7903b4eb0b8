import type { Method, Status } from '@kontiki/grpc';
import { StatusCode } from '@kontiki/grpc/client';
import { chance, pick } from '@kontiki/sim/internal';
import { Deferred, pause } from '@kontiki/std';
import { InProcessStreamCall, InProcessUnaryCall, LargeResponse } from 'kontiki/internal';
import type { Process } from '../world/host.js';
import { Inbox } from '../world/inbox.js';
import { Socket } from '../world/socket.js';
import { CLIENT_PORT, type ClientFrame, READ_PAUSE, type ServerFrame, WINDOW_BYTES } from './grpc-frames.js';

type Connection = Socket<ClientFrame | ServerFrame>;

interface ServedCall {
  readonly isUnary: boolean;
  take(frame: ClientFrame): void;
  cancel(): void;
}

const OK = { code: StatusCode.Ok, details: '' };
const GRACE_STEPS = 20;
const GRACE_STEP_MS = 50;
/** A member that is starting sends no handshake, and gRPC clients give up on that after at most this time. */
const HANDSHAKE_MS = 20_000;

/** The client address of a member or a proxy. Calls wait until it is given its methods. */
export class GrpcListener {
  readonly #process: Process;
  readonly #connections = new Map<Connection, Map<number, ServedCall>>();
  readonly #waiting: (() => void)[] = [];
  #methods: ReadonlyMap<string, Method> | undefined;
  #isClosing = false;
  /** Called when the member ends a stream. Flow control may hold back the status for any time after that. */
  onEnd: (path: string, details: string) => void = () => {};
  /** Called with each response that was built in memory. */
  onWhole: (path: string, message: Uint8Array) => void = () => {};
  /** What every third stream may hold of a response, as if memory were short. */
  shortStreamBytes: number = Number.POSITIVE_INFINITY;

  constructor(process: Process) {
    this.#process = process;
    Socket.listen(process, CLIENT_PORT, (socket) => this.#accept(socket as Connection));
  }

  get calls(): readonly ServedCall[] {
    return [...this.#connections.values()].flatMap((calls) => [...calls.values()]);
  }

  serve(methods: ReadonlyMap<string, Method>): void {
    this.#methods = methods;
    for (const proceed of this.#waiting.splice(0)) proceed();
  }

  /** Refuses new calls, waits a second for unary ones, and closes all connections. */
  async close(): Promise<void> {
    this.#isClosing = true;
    this.#process.listeners.delete(CLIENT_PORT);
    for (let step = 0; step < GRACE_STEPS && this.calls.some(({ isUnary }) => isUnary); step++) {
      await pause(this.#process.clock, GRACE_STEP_MS);
    }
    for (const connection of [...this.#connections.keys()]) this.#drop(connection);
  }

  #accept(connection: Connection): void {
    this.#connections.set(connection, new Map());
    connection.onClose = () => this.#drop(connection);
    if (this.#methods === undefined) {
      const timer = this.#process.clock.after(HANDSHAKE_MS, () => this.#drop(connection));
      this.#waiting.push(() => timer.cancel());
    }
    connection.onMessage = (frame) => {
      if (this.#methods === undefined) this.#waiting.push(() => this.#take(connection, frame as ClientFrame));
      else this.#take(connection, frame as ClientFrame);
    };
  }

  #drop(connection: Connection): void {
    const calls = this.#connections.get(connection);
    this.#connections.delete(connection);
    connection.close();
    for (const call of calls?.values() ?? []) call.cancel();
  }

  #take(connection: Connection, frame: ClientFrame): void {
    const calls = this.#connections.get(connection);
    if (calls === undefined) return;
    const { id } = frame;
    if (frame.kind === 'start') {
      if (!this.#isClosing) return this.#start(connection, calls, frame);
      return connection.send({ id, status: { code: StatusCode.Unavailable, details: 'draining' }, isRefused: true });
    }
    if (frame.kind !== 'cancel') return calls.get(id)?.take(frame);
    calls.get(id)?.cancel();
    calls.delete(id);
  }

  #start(connection: Connection, calls: Map<number, ServedCall>, frame: ClientFrame & { kind: 'start' }): void {
    const { id, path, timeoutMs = Number.POSITIVE_INFINITY } = frame;
    const method = this.#methods!.get(path)!;
    const about = {
      path,
      metadata: { get: (name: string) => frame.metadata[name] },
      peer: `${connection.remote.name}:1`,
      client: connection,
      deadlineMs: this.#process.clock.monotonic() + timeoutMs,
    };
    const end = (last: Omit<ServerFrame, 'id'>): void => {
      if (calls.delete(id)) connection.send({ id, ...last });
    };
    if (method.kind === 'unary') {
      const settle = (outcome: Uint8Array | Status): void =>
        end(outcome instanceof Uint8Array ? { message: new Uint8Array(outcome), status: OK } : { status: outcome });
      const call = new InProcessUnaryCall(
        about,
        frame.message!,
        (outcome) => {
          if (outcome instanceof Uint8Array) this.onWhole(path, outcome);
          settle(outcome);
        },
        (large) => void this.#read(large, Number(frame.metadata[READ_PAUSE] ?? 0)).then(settle),
      );
      calls.set(id, { isUnary: true, take() {}, cancel: () => call.cancel() });
      return void method.handle(call);
    }
    const requests = new Inbox<Uint8Array>();
    const maxWholeBytes = id % 3 === 0 ? this.shortStreamBytes : Number.POSITIVE_INFINITY;
    const call = new InProcessStreamCall({ ...about, maxWholeBytes }, [].values(), async () =>
      (await requests.take())?.values(),
    );
    const endCall = call.end.bind(call);
    call.end = (code, details = '') => {
      this.onEnd(path, details);
      endCall(code, details);
    };
    let [windowBytes, opened] = [WINDOW_BYTES, new Deferred<void>()];
    calls.set(id, {
      isUnary: false,
      take(next) {
        if (next.kind === 'message') requests.push(next.message);
        else if (next.kind === 'half-close') requests.end();
        else if (next.kind === 'window' && (windowBytes += next.bytes) > 0) opened.resolve();
      },
      cancel() {
        call.cancel();
        requests.end();
      },
    });
    const { clock, host } = this.#process;
    // The streams of a connection overtake each other.
    const maxLagMs = pick(host.random, [0, 0, 0, 10, 100]);
    const forward = async (): Promise<void> => {
      for (let unread = await call.next(); calls.has(id); unread = await call.next()) {
        if (unread instanceof Uint8Array) this.onWhole(path, unread);
        const next = unread instanceof LargeResponse ? await this.#read(unread, 0) : unread;
        if (!(next instanceof Uint8Array)) return end({ status: next });
        const message = new Uint8Array(next);
        if (maxLagMs > 0 && chance(host.random, 300)) await pause(clock, host.random.int(maxLagMs));
        connection.send({ id, message });
        if ((windowBytes -= next.length) > 0) continue;
        opened = new Deferred();
        await opened.promise;
      }
    };
    void forward();
    method.open(call);
  }

  /** Reads a response as flow control would: in chunks, between which the member goes on. @param stopMs  after the first */
  async #read(response: LargeResponse, stopMs: number): Promise<Uint8Array | Status> {
    const { clock, host } = this.#process;
    const message = new Uint8Array(response.byteLength);
    for (let at = 0; at < message.length;) {
      const bytes = await response.read(message.subarray(at, at + 1 + host.random.int(8 * WINDOW_BYTES)));
      if (typeof bytes !== 'number') return bytes;
      if (at + bytes < message.length) await pause(clock, at === 0 && stopMs > 0 ? stopMs : host.random.int(5));
      at += bytes;
    }
    return message;
  }
}
