import { election, lock, rpc } from '@kontiki/proto';
import { type ClientTls, type RawAnswer, type RawCallOptions, RawClient, type RawStream } from './raw-client.js';

/**
 * The result of a unary call: the decoded response, or the gRPC status. Failures are returned, because tools count
 * them.
 */
export type Reply<Response> =
  | { readonly ok: true; readonly response: Response }
  | { readonly ok: false; readonly code: number; readonly details: string };

/** The part of a generated method definition that is used here. */
interface Method {
  readonly name: string;
  readonly requestType: { encode(message: never): { finish(): Uint8Array }; fromPartial(object: never): unknown };
  readonly responseType: { decode(bytes: Uint8Array): unknown };
}

interface Service {
  readonly fullName: string;
  readonly methods: Readonly<Record<string, Method>>;
}

type RequestOf<M extends Method> = Parameters<M['requestType']['fromPartial']>[0];
type ResponseOf<M extends Method> = ReturnType<M['responseType']['decode']>;

/** One function per unary method of a service. */
export type Calls<S extends Service> = {
  readonly [Name in keyof S['methods']]: (
    request: RequestOf<S['methods'][Name]>,
    options?: RawCallOptions,
  ) => Promise<Reply<ResponseOf<S['methods'][Name]>>>;
};

/** An open stream of typed messages. */
export interface TypedStream<Request> extends Omit<RawStream, 'send'> {
  send(request: Request): void;
}

/** A client for etcd's services on one connection, with the messages of `@kontiki/proto`. */
export class Client {
  readonly raw: RawClient;
  readonly kv: Calls<typeof rpc.KVDefinition>;
  readonly lease: Calls<typeof rpc.LeaseDefinition>;
  readonly cluster: Calls<typeof rpc.ClusterDefinition>;
  readonly maintenance: Calls<typeof rpc.MaintenanceDefinition>;
  readonly auth: Calls<typeof rpc.AuthDefinition>;
  readonly lock: Calls<typeof lock.LockDefinition>;
  readonly election: Calls<typeof election.ElectionDefinition>;

  /**
   * @param endpoint host:port
   * @param tls      without it the connection is plain text
   */
  constructor(endpoint: string, tls?: ClientTls) {
    this.raw = new RawClient(endpoint, tls);
    this.kv = callsOf(this.raw, rpc.KVDefinition);
    this.lease = callsOf(this.raw, rpc.LeaseDefinition);
    this.cluster = callsOf(this.raw, rpc.ClusterDefinition);
    this.maintenance = callsOf(this.raw, rpc.MaintenanceDefinition);
    this.auth = callsOf(this.raw, rpc.AuthDefinition);
    this.lock = callsOf(this.raw, lock.LockDefinition);
    this.election = callsOf(this.raw, election.ElectionDefinition);
  }

  /** Opens a watch stream; `onResponse` receives every response in order. */
  watch(
    onResponse: (response: rpc.WatchResponse) => void,
    options?: RawCallOptions,
  ): TypedStream<RequestOf<typeof rpc.WatchDefinition.methods.watch>> {
    const stream = this.raw.duplex(
      '/etcdserverpb.Watch/Watch',
      (bytes) => onResponse(rpc.WatchResponse.decode(bytes)),
      options,
    );
    return {
      send: (request) => stream.send(rpc.WatchRequest.encode(rpc.WatchRequest.fromPartial(request)).finish()),
      end: () => stream.end(),
      cancel: () => stream.cancel(),
      ended: stream.ended,
    };
  }

  /** Ends all open streams and closes the connection. */
  close(): void {
    this.raw.close();
  }
}

/** The unary calls of a service on a connection. */
function callsOf<S extends Service>(client: RawClient, service: S): Calls<S> {
  const calls = Object.entries(service.methods).map(([name, method]) => {
    const path = `/${service.fullName}/${method.name}`;
    const call = async (request: never, options?: RawCallOptions): Promise<Reply<unknown>> => {
      const message = method.requestType.encode(method.requestType.fromPartial(request) as never).finish();
      return decoded(await client.unary(path, message, options), method);
    };
    return [name, call];
  });
  return Object.fromEntries(calls) as Calls<S>;
}

function decoded(answer: RawAnswer, method: Method): Reply<unknown> {
  if (answer.body === undefined) return { ok: false, code: answer.code, details: answer.details };
  return { ok: true, response: method.responseType.decode(answer.body) };
}

/** The response of a call. @throws Error if it failed */
export async function ok<Response>(reply: Promise<Reply<Response>>): Promise<Response> {
  const settled = await reply;
  if (!settled.ok) throw new Error(`${settled.code}: ${settled.details}`);
  return settled.response;
}
