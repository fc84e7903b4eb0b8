import { type AnyMethodDefinition, errors, rpc } from '@kontiki/proto';
import type { RawStream } from '@kontiki-tools/harness';
import { ANONYMOUS, DENIED, MISSING, VOID } from './authoriser.js';
import type { Caller } from './people.js';
import { LEASES, type MethodSample } from './samples.js';

/** The outcome of an authorized call, whether it succeeded or failed for another reason. */
export const THROUGH = 'let through';
const REFUSALS = [ANONYMOUS, VOID, DENIED, MISSING];

/** A call whose responses are awaited one by one. */
class OpenCall {
  readonly #method: AnyMethodDefinition;
  readonly #stream: RawStream;
  readonly #outcomes: string[] = [];
  #wake: () => void = () => {};

  constructor({ client, by }: Caller, method: AnyMethodDefinition) {
    this.#method = method;
    const came = (outcome: string): void => {
      this.#outcomes.push(REFUSALS.includes(outcome) ? outcome : THROUGH);
      this.#wake();
    };
    this.#stream = client.raw.duplex(method.path, (answer) => came(refusalOfWatch(method, answer) ?? THROUGH), by);
    void this.#stream.ended.then(({ code, details }) =>
      came(refusalWithin(code, details) ?? revocationOf(method, code, details) ?? `${code} ${details}`),
    );
  }

  send(request: object): void {
    const { requestType, requestStream } = this.#method;
    this.#stream.send(requestType.encode(requestType.fromPartial(request)).finish());
    if (!requestStream) this.#stream.end();
  }

  /** The outcome of the next response, or of the final status. */
  async next(): Promise<string> {
    while (this.#outcomes.length === 0) await new Promise<void>((resolve) => void (this.#wake = resolve));
    return this.#outcomes.shift()!;
  }

  cancel(): void {
    this.#stream.cancel();
  }
}

/** Makes a call, and returns its rejection for lack of permission, or {@link THROUGH}. */
export async function outcomeOf(caller: Caller, { method, request }: MethodSample): Promise<string> {
  const call = new OpenCall(caller, method);
  call.send(request as object);
  const outcome = await call.next();
  call.cancel();
  return outcome;
}

/** A watch of `p/` and renewals of a lease with a key there, opened while the caller had the permission. */
export class OpenStreams {
  readonly caller: Caller;
  readonly #watch: OpenCall;
  readonly #renewals: OpenCall;

  private constructor(caller: Caller) {
    this.caller = caller;
    this.#watch = new OpenCall(caller, rpc.WatchDefinition.methods.watch);
    this.#renewals = new OpenCall(caller, rpc.LeaseDefinition.methods.leaseKeepAlive);
  }

  static async open(caller: Caller): Promise<OpenStreams> {
    const opened = new OpenStreams(caller);
    const value = { key: Buffer.from('p/'), rangeEnd: Buffer.from('p0') };
    opened.#watch.send({ requestUnion: { $case: 'createRequest', value } });
    const begun = [await opened.#watch.next(), await opened.renewal()];
    if (begun.some((outcome) => outcome !== THROUGH)) throw new Error(`${caller.name}: ${begun.join(', ')}`);
    return opened;
  }

  /** The outcome of the watch's next response: an event, or the reason why it was cancelled. */
  heard(): Promise<string> {
    return this.#watch.next();
  }

  /** Renews the lease once more, and returns the outcome. */
  renewal(): Promise<string> {
    this.#renewals.send({ ID: LEASES.p });
    return this.#renewals.next();
  }
}

/** Lock and Election return the text of an inner rejection, but with the code `Unknown`. */
function refusalWithin(code: number, details: string): string | undefined {
  return code === errors.GrpcCode.Unknown ? REFUSALS.find((refusal) => refusal.endsWith(` ${details}`)) : undefined;
}

/** A revoked token ends a watch stream with the code `Unavailable`, after which clients log in again. */
function revocationOf(method: AnyMethodDefinition, code: number, details: string): string | undefined {
  const isEndedWatch = method === rpc.WatchDefinition.methods.watch && code === errors.GrpcCode.Unavailable;
  return isEndedWatch && VOID.endsWith(` ${details}`) ? VOID : undefined;
}

/** A watch is rejected by a response, whose reason is the status as Go prints it. */
function refusalOfWatch(method: AnyMethodDefinition, answer: Uint8Array): string | undefined {
  if (method !== rpc.WatchDefinition.methods.watch) return undefined;
  const { cancelReason } = rpc.WatchResponse.decode(answer);
  return REFUSALS.find((refusal) => cancelReason.endsWith(refusal.replace(/^\d+ /, ' desc = ')));
}
