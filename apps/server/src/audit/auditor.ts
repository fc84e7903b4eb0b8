import type { Access, Identity } from '@kontiki/auth';
import { type KeyRange, single } from '@kontiki/mvcc';
import { errors, rpc, type ServiceDefinition } from '@kontiki/proto';
import { type AccessRule, type Caller, checkRule, ruleOf } from '@kontiki/rules';
import type { AuditedCall, AuditLog } from './audit-log.js';
import { EFFECTS, type Executed } from './effects.js';
import { type KeyAccess, MAX_LISTED } from './keys.js';
import { type Describe, describerOf } from './subjects.js';

/** Read-only methods. They are logged if the caller is rejected, or if reads are enabled. */
const READ_METHODS: ReadonlySet<string> = new Set([
  'KV/Range',
  'KV/RangeStream',
  'Watch/Watch',
  'Lease/LeaseKeepAlive',
  'Lease/LeaseTimeToLive',
  'Lease/LeaseLeases',
  'Cluster/MemberList',
  'Rebuilds/List',
  'Usage/Measure',
  'Quotas/List',
  'Clients/List',
  'Clients/Authors',
  'Maintenance/Status',
  'Maintenance/Hash',
  'Maintenance/HashKV',
  'Auth/AuthStatus',
  'Auth/UserGet',
  'Auth/UserList',
  'Auth/RoleGet',
  'Auth/RoleList',
  'Health/Check',
  'Health/List',
  'Health/Watch',
  'Election/Leader',
  'Election/Observe',
]);

/** Recognizes the read-only requests of methods that can also write. */
const READ_REQUESTS: Readonly<Record<string, (request: never) => boolean>> = {
  'KV/Txn': onlyReads,
  'Maintenance/Alarm': ({ action }: rpc.AlarmRequest) => action === rpc.AlarmRequest_AlarmAction.GET,
};

/** A request that ends with one of these may have been applied, or may be applied later. */
const UNCERTAIN_RESULTS: ReadonlySet<string> = new Set([
  'Unavailable',
  'DeadlineExceeded',
  'Canceled',
  'Unknown',
  'Internal',
]);

export interface CompletedCall {
  readonly by: Identity | undefined;
  readonly peer: string;
}

export interface MethodAudit {
  /**
   * Records a unary call for which {@link executed} was not called.
   *
   * @param request   `undefined` if it could not be decoded
   * @param code      gRPC status code
   * @param revision  store revision of the response, if it has one
   * @param response  `undefined` if there is none, or only its encoded form
   */
  ended(call: CompletedCall, request: unknown, code: number, revision: number | undefined, response?: unknown): void;
  /** Records a unary call with its effect. @param revision  of the store after the request */
  executed(call: CompletedCall, request: unknown, revision: number, result: Executed): void;
  openStream(): StreamAudit;
}

/** A stream gets one line, at its end. */
export interface StreamAudit {
  received(request: unknown): void;
  ended(call: CompletedCall, code: number): void;
}

type CallSubject = Omit<AuditedCall, 'method' | 'user' | 'from' | 'result' | 'revision'>;

/** Decides which calls are logged, and describes them. */
export class Auditor {
  readonly #log: Pick<AuditLog, 'record'>;
  readonly #reads: boolean;

  /** @param reads  whether read-only methods are logged, too */
  constructor(log: Pick<AuditLog, 'record'>, reads: boolean) {
    this.#log = log;
    this.#reads = reads;
  }

  of(definition: ServiceDefinition, name: string): MethodAudit {
    const method = `${definition.name}/${definition.methods[name]!.name}`;
    const rule = ruleOf(definition, name);
    const isReadMethod = READ_METHODS.has(method);
    const isRead = (request: unknown): boolean =>
      isReadMethod || (request !== undefined && READ_REQUESTS[method]?.(request as never) === true);
    const effectOf = EFFECTS[method];
    const describe = describerOf(definition, name);
    const record = (
      { by, peer }: CompletedCall,
      request: unknown,
      code: number,
      subject: (result: string) => CallSubject,
      revision?: number,
    ): void => {
      const isRejected = code === errors.GrpcCode.PermissionDenied || code === errors.GrpcCode.Unauthenticated;
      if (!this.#reads && !isRejected && isRead(request)) return;
      const result = Object.entries(errors.GrpcCode).find(([, number]) => number === code)?.[0] ?? String(code);
      const described = subject(result);
      const isRefusal = result !== 'OK' && !UNCERTAIN_RESULTS.has(result);
      this.#log.record({ method, user: by?.user, from: peer, result, revision, isRefusal, ...described });
    };
    return {
      ended(call, request, code, revision, response) {
        const subject = (result: string): CallSubject => {
          if (request === undefined) return { keys: [] };
          const { target, keys = [] } = describe(request, response);
          const all = [...keysOf(rule, request), ...keys];
          if (isRead(request) || !UNCERTAIN_RESULTS.has(result))
            return { outcome: effectOf && 'unchanged', target, keys: all };
          const written = all.flatMap(({ access, range }) => (access === 'write' ? [range] : []));
          return { outcome: 'unknown', target, written, keys: all.filter(({ access }) => access !== 'write') };
        };
        // The header of any response has the latest revision, whoever has made it.
        record(call, request, code, subject, isReadMethod ? revision : undefined);
      },
      executed(call, request, revision, result) {
        const effect = effectOf?.(request as never, result);
        const hasChanged = effect !== undefined && effect.written.length > 0;
        const outcome = effect && (hasChanged ? 'changed' : 'unchanged');
        const subject: CallSubject = { outcome, keys: [], ...effect, target: describe(request, result).target };
        record(call, request, errors.GrpcCode.OK, () => subject, hasChanged ? revision : undefined);
      },
      openStream() {
        const requests = new StreamRequests(describe);
        return {
          received: (request) => requests.add(request),
          ended: (call, code) => record(call, undefined, code, () => requests.subject),
        };
      },
    };
  }
}

function onlyReads({ success, failure }: rpc.TxnRequest): boolean {
  const reads = ({ request }: rpc.RequestOp): boolean =>
    request?.$case === 'requestRange' || (request?.$case === 'requestTxn' && onlyReads(request.value));
  return success.every(reads) && failure.every(reads);
}

/** The first key ranges and leases that the requests of a stream name. */
class StreamRequests {
  readonly #describe: Describe;
  readonly #keys: KeyAccess[] = [];
  #omittedKeys = 0;
  /** A lease is named again with each renewal, so further ones cannot be counted without keeping them all. */
  readonly #leases: string[] = [];

  constructor(describe: Describe) {
    this.#describe = describe;
  }

  get subject(): CallSubject {
    const leases = this.#leases.length > MAX_LISTED ? this.#leases.slice(0, MAX_LISTED) : this.#leases;
    const target = { leases, hasMoreLeases: leases !== this.#leases || undefined };
    return { target: leases.length === 0 ? undefined : target, keys: this.#keys, omittedKeys: this.#omittedKeys };
  }

  add(request: unknown): void {
    const { target, keys = [] } = this.#describe(request);
    for (const key of keys) {
      if (this.#keys.length < MAX_LISTED) this.#keys.push(key);
      else this.#omittedKeys++;
    }
    const lease = target?.['lease'];
    if (typeof lease !== 'string' || this.#leases.length > MAX_LISTED || this.#leases.includes(lease)) return;
    this.#leases.push(lease);
  }
}

/** The key ranges that the authorization rule of the method checks. */
function keysOf(rule: AccessRule<unknown>, request: unknown): readonly KeyAccess[] {
  if (typeof rule !== 'function') return [];
  const recorder = new AccessRecorder();
  checkRule(rule, recorder, request);
  return recorder.accesses;
}

/** A caller that passes every authorization check and records the key ranges that were checked. */
class AccessRecorder implements Caller {
  readonly accesses: KeyAccess[] = [];
  readonly name = undefined;

  mustManage(): void {}
  mustBeKnown(): void {}

  mustMay(access: Access, range: KeyRange): void {
    this.accesses.push({ access, range });
  }

  mustMayWithLease(access: Access, id: bigint): void {
    this.accesses.push({ access, range: single(`(keys of lease ${BigInt.asUintN(64, id).toString(16)})`) });
  }

  hasRole(): boolean {
    return true;
  }
}
