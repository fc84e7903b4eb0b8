import { type CallOptions, type ClientStream, GrpcCallError, StatusCode } from '@kontiki/grpc/client';
import type { ClientCalls, ObservedCall } from '../checks/client-calls.js';
import type { Process } from '../world/host.js';
import { Inbox } from '../world/inbox.js';
import { Socket } from '../world/socket.js';
import { type ClientFrame, type ServerFrame, WINDOW_BYTES } from './grpc-frames.js';

interface Call {
  readonly responses: Inbox<Uint8Array>;
  readonly observed: ObservedCall | undefined;
  end(code: number, details: string, isRefused?: boolean): void;
}

/** The defaults of the client: a ping after 10 s, which must be answered within 3 s. */
const LIMITS = { dialMs: 3000, silenceMs: 13_000 };

/** The calls of a client or a proxy to one server, on a connection that is opened when one needs it. */
export class GrpcChannel {
  readonly #process: Process;
  readonly #address: string;
  readonly #observer: ClientCalls | undefined;
  readonly #calls = new Map<number, Call>();
  #socket: Socket<ClientFrame | ServerFrame> | undefined;
  /** Frames that wait for the connection. */
  #queued: ClientFrame[] = [];
  #nextId = 0;
  #isClosed = false;

  constructor(process: Process, address: string, observer?: ClientCalls) {
    this.#process = process;
    this.#address = address;
    this.#observer = observer;
  }

  async unary(path: string, message: Uint8Array, options: CallOptions = {}): Promise<Uint8Array> {
    return (await this.#start(path, options, message).call.responses.take())![0]!;
  }

  stream(path: string, options: CallOptions = {}): ClientStream {
    const { id, call } = this.#start(path, options);
    const send = (frame: ClientFrame): void => void (this.#calls.has(id) && this.#send(frame));
    let takenBytes = 0;
    return {
      send: (message) => {
        if (this.#calls.has(id)) call.observed?.sent(message);
        send({ id, kind: 'message', message });
        return true;
      },
      drained: async () => {},
      end: () => send({ id, kind: 'half-close' }),
      cancel: () => this.#cancel(id, StatusCode.Cancelled, 'context canceled'),
      receive: async () => {
        const messages = await call.responses.take();
        for (const { length } of messages ?? []) takenBytes += length;
        if (takenBytes >= WINDOW_BYTES / 2) {
          send({ id, kind: 'window', bytes: takenBytes });
          takenBytes = 0;
        }
        return messages;
      },
    };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#disconnected(StatusCode.Cancelled, 'the channel is closed');
  }

  #start(path: string, options: CallOptions, message?: Uint8Array): { readonly id: number; readonly call: Call } {
    const { metadata = {}, timeoutMs, signal } = options;
    const id = this.#nextId++;
    const observed = this.#observer?.begin(this.#process.host.name, path, metadata['token'] as string | undefined);
    const abort = (): void => this.#cancel(id, StatusCode.Cancelled, 'context canceled');
    const expire = (): void => this.#cancel(id, StatusCode.DeadlineExceeded, 'context deadline exceeded');
    const timer = timeoutMs === undefined ? undefined : this.#process.clock.after(Math.max(0, timeoutMs), expire);
    const call: Call = {
      responses: new Inbox(),
      observed,
      end: (code, details, isRefused = false) => {
        const isUnsent = isRefused || (this.#socket?.isOpen !== true && this.#queued.some((frame) => frame.id === id));
        this.#calls.delete(id);
        this.#queued = this.#queued.filter((frame) => frame.id !== id);
        timer?.cancel();
        signal?.removeEventListener('abort', abort);
        observed?.ended(code === StatusCode.Ok ? undefined : details);
        call.responses.end(code === StatusCode.Ok ? undefined : new GrpcCallError({ code, details }, isUnsent));
      },
    };
    this.#calls.set(id, call);
    if (message !== undefined) observed?.sent(message);
    if (this.#isClosed || signal?.aborted === true) call.end(StatusCode.Cancelled, 'context canceled', true);
    else {
      signal?.addEventListener('abort', abort);
      const headers = metadata as Readonly<Record<string, string>>;
      this.#send({ id, kind: 'start', path, metadata: headers, timeoutMs, ...(message && { message }) });
    }
    return { id, call };
  }

  #cancel(id: number, code: number, details: string): void {
    if (this.#calls.has(id) && this.#socket?.isOpen === true) this.#socket.send({ id, kind: 'cancel' });
    this.#calls.get(id)?.end(code, details);
  }

  #send(frame: ClientFrame): void {
    if (this.#socket?.isOpen === true) return this.#socket.send(frame);
    this.#queued.push(frame);
    if (this.#socket !== undefined) return;
    const socket = Socket.connect<ClientFrame | ServerFrame>(this.#process, this.#address, LIMITS);
    this.#socket = socket;
    socket.onOpen = () => {
      for (const queued of this.#queued.splice(0)) socket.send(queued);
    };
    socket.onMessage = (received) => this.#receive(received as ServerFrame);
    socket.onClose = (reason) => this.#disconnected(StatusCode.Unavailable, `connection ${reason}`);
  }

  #receive({ id, message, status, isRefused }: ServerFrame): void {
    const call = this.#calls.get(id);
    if (call === undefined) return;
    if (message !== undefined) {
      call.observed?.received(message);
      call.responses.push(message);
    }
    if (status !== undefined) call.end(status.code, status.details, isRefused);
  }

  #disconnected(code: number, details: string): void {
    this.#socket?.close();
    this.#socket = undefined;
    for (const call of [...this.#calls.values()]) call.end(code, details);
  }
}
