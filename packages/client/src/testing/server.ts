import { errors, rpc } from '@kontiki/proto';
import { header, RequestError, ruleOf, WatchStreams } from '@kontiki/rules';
import { checkKeepAlivePermission } from '@kontiki/rules/internal';
import { type Clock, noopCounter, SeededRandom } from '@kontiki/std';
import { CallAuthorization } from './authorization.js';
import type { Call } from './call.js';
import { MemoryFailure } from './failure.js';
import type { Member } from './member.js';
import type { Pipe } from './pipe.js';
import { ServedStream } from './served-stream.js';
import { type UnaryMethod, unaryMethods } from './services.js';

const WATCH = rpc.WatchDefinition.methods.watch;
const KEEP_ALIVE = rpc.LeaseDefinition.methods.leaseKeepAlive;

/** Default of etcd. */
const PROGRESS_NOTIFY_MS = 600_000;
const MAX_MESSAGE_BYTES = 2 * 1024 * 1024;

/** Responds to calls on behalf of the member. */
export class Server {
  readonly #member: Member;
  readonly #unary: ReadonlyMap<string, UnaryMethod>;
  readonly #watchStreams: WatchStreams;
  /** Streams that must end when there is no leader. */
  readonly #bound = new Set<Call>();

  constructor(member: Member, clock: Clock) {
    this.#member = member;
    this.#unary = unaryMethods(member, clock);
    this.#watchStreams = new WatchStreams(member, {
      clock,
      random: new SeededRandom(1),
      progressNotifyMs: PROGRESS_NOTIFY_MS,
      fragmentBytes: MAX_MESSAGE_BYTES,
      responsePerRevision: true,
      revocationError: (status) => MemoryFailure.of(status),
      events: noopCounter,
      streams: { add: () => {} },
    });
    member.leadership.onChange((hasLeader) => {
      if (!hasLeader) for (const call of this.#bound) call.end(MemoryFailure.of(errors.rpcError('NoLeader')));
    });
  }

  /** @throws an error for {@link statusOf} */
  async answer(path: string, message: Uint8Array, { metadata, signal }: Call): Promise<Uint8Array> {
    const method = this.#unary.get(path);
    if (method === undefined) throw this.#unimplemented(path);
    if (message.length > MAX_MESSAGE_BYTES) {
      throw MemoryFailure.of(errors.messageTooLarge(message.length, MAX_MESSAGE_BYTES));
    }
    this.#mustHaveLeader(metadata);
    const { definition, rule } = method;
    const request = definition.requestType.decode(message);
    const admission = new CallAuthorization(this.#member, metadata);
    await admission.admit(rule, request);
    const response = await method.handle(request, { requestBytes: message.length, by: admission.by, signal });
    return definition.responseType.encode(response).finish();
  }

  /** Resolves at the end of the stream. @throws like {@link answer} */
  async serve(path: string, requests: Pipe, responses: Pipe, call: Call): Promise<void> {
    const { metadata, signal } = call;
    const admission = new CallAuthorization(this.#member, metadata);
    const common = { admission, requests, responses, signal };
    const bound = this.#mustHaveLeader(metadata);
    if (bound) this.#bound.add(call);
    try {
      if (path === WATCH.path) await this.#watchStreams.serve(new ServedStream({ ...common, method: WATCH }));
      else if (path === KEEP_ALIVE.path) await this.#keepAlive(new ServedStream({ ...common, method: KEEP_ALIVE }));
      else throw this.#unimplemented(path);
    } finally {
      this.#bound.delete(call);
    }
  }

  async #keepAlive(stream: ServedStream<rpc.LeaseKeepAliveRequest, rpc.LeaseKeepAliveResponse>): Promise<void> {
    const member = this.#member;
    await stream.admission.admit(ruleOf(rpc.LeaseDefinition, 'leaseKeepAlive'), undefined);
    await stream.receive(async (request) => {
      await member.leadership.leader(stream.signal, 'NoLeader');
      await stream.admission.admit(checkKeepAlivePermission, request);
      const { ID } = request;
      if (!stream.write({ header: header(member), ID, TTL: member.renew(ID) })) await stream.drained();
    });
  }

  /** @returns whether the client requires a leader */
  #mustHaveLeader(metadata: Readonly<Record<string, string>>): boolean {
    const wanted = metadata['hasleader'] === 'true';
    if (wanted && !this.#member.leadership.hasLeader) throw new RequestError('NoLeader');
    return wanted;
  }

  #unimplemented(path: string): MemoryFailure {
    const [, service = '', method = ''] = path.split('/');
    const known = [WATCH.path, ...this.#unary.keys()].some((served) => served.startsWith(`/${service}/`));
    return MemoryFailure.of(known ? errors.unknownMethod(service, method) : errors.unknownService(service));
  }
}
