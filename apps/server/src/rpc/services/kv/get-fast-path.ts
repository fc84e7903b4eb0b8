import { type Key, single } from '@kontiki/mvcc';
import { GetRequestView, PreencodedGetResponse } from '@kontiki/proto';
import { checkGetViewPermission, type HeaderField } from '@kontiki/rules';
import { type Histogram, toLatin1 } from '@kontiki/std';
import type { Reader } from '../../../consensus/read-barrier.js';
import { ServerError } from '../../../errors.js';
import type { Parts } from '../../../member-parts.js';
import type { PlanSender } from '../../../reads/plan-sender.js';
import type { FastPath, UnaryCall } from '../../service.js';

export interface GetDependencies {
  readonly member: Parts<'consensus' | 'store' | 'auth'>;
  readonly headers: HeaderField;
  readonly plans: Pick<PlanSender, 'longReads'>;
  /** Duration of range reads, without the read barrier. */
  seconds(success: boolean): Histogram;
}

/** Fast path for reads of the current entry of one key: the request is not decoded, and the stored bytes are copied into the response. */
export function getFastPath(dependencies: GetDependencies): FastPath {
  const { member } = dependencies;
  const request = new GetRequestView();
  return {
    matches: (message) => request.read(message),
    rule(caller, message) {
      request.read(message);
      checkGetViewPermission(caller, request, message);
    },
    handle(call) {
      const get = new Get(dependencies, toLatin1(call.message, request.keyStart, request.keyEnd), call);
      if (request.isSerializable) return get.read();
      if (!member.consensus.servesClients) throw new ServerError('NotSupportedForLearner');
      member.consensus.admit(get);
    },
  };
}

class Get implements Reader {
  readonly #dependencies: GetDependencies;
  readonly #key: Key;
  readonly #call: UnaryCall;
  /** The auth revision at which the caller was admitted; `undefined` if authentication was disabled. */
  readonly #admittedAt: number | undefined;

  constructor(dependencies: GetDependencies, key: Key, call: UnaryCall) {
    this.#dependencies = dependencies;
    this.#key = key;
    this.#call = call;
    this.#admittedAt = call.by === undefined ? undefined : dependencies.member.auth.revision;
  }

  read(): void {
    const { member, seconds } = this.#dependencies;
    const startedMs = member.consensus.nowMs();
    let entry: Uint8Array | undefined | null;
    try {
      this.#reauthorize();
      entry = member.store.cached.getEncoded(this.#key);
    } catch (error) {
      seconds(false).observe((member.consensus.nowMs() - startedMs) / 1000);
      return this.failed(error);
    }
    if (entry === null) this.#queueForDisk(startedMs);
    else this.#respond(entry, member.consensus.revision(), startedMs);
  }

  #queueForDisk(startedMs: number): void {
    const { member, plans } = this.#dependencies;
    const bytes = member.store.cached.fetchBytes(this.#key);
    plans.longReads.run(this.#call.client, bytes, () => this.#readFromDisk(startedMs));
  }

  async #readFromDisk(startedMs: number): Promise<void> {
    const { member, seconds } = this.#dependencies;
    try {
      const { kvs, revision } = await member.store.cached.rangeEncoded(single(this.#key));
      this.#reauthorize();
      this.#respond(kvs[0], revision, startedMs);
    } catch (error) {
      seconds(false).observe((member.consensus.nowMs() - startedMs) / 1000);
      this.failed(error);
    }
  }

  /** Authentication may have been enabled while the read waited. Every other change of permissions increments the revision. */
  #reauthorize(): void {
    const { member } = this.#dependencies;
    if (this.#admittedAt === undefined || this.#admittedAt !== member.auth.revision) this.#call.reauthorize();
  }

  #respond(entry: Uint8Array | undefined, revision: number, startedMs: number): void {
    const { member, headers, seconds } = this.#dependencies;
    seconds(true).observe((member.consensus.nowMs() - startedMs) / 1000);
    this.#call.respond(new PreencodedGetResponse(headers.encode(revision), entry), revision);
  }

  failed(error: unknown): void {
    this.#call.fail(error);
  }
}
