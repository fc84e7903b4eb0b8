import { rpc } from '@kontiki/proto';
import { checkOptions } from '../arguments.js';
import { type CallExecutor, type Method, REQUEST_OPTIONS, type RequestOptions } from '../calls/call-executor.js';
import type { LeaseId } from '../values/ids.js';
import { withJsonIds } from '../values/json-ids.js';
import { type Lease, type LeaseStatus, leaseStatus, revokeLease, type StatusOptions, startLease } from './lease.js';
import type { LeaseStream } from './stream.js';

const LEASES: Method = { path: '/etcdserverpb.Lease/LeaseLeases', isRepeatable: true };

/** All leases of the cluster. */
export class Leases {
  readonly #calls: CallExecutor;
  readonly #stream: LeaseStream;

  /** @internal */
  constructor(calls: CallExecutor, stream: LeaseStream) {
    this.#calls = calls;
    this.#stream = stream;
  }

  /** As known by one member, which may lag behind. */
  async list(options?: RequestOptions): Promise<readonly LeaseId[]> {
    if (options !== undefined) checkOptions(options, REQUEST_OPTIONS);
    const message = rpc.LeaseLeasesRequest.encode({}).finish();
    const { leases } = rpc.LeaseLeasesResponse.decode(await this.#calls.unary(LEASES, message, options));
    return withJsonIds(leases.map(({ ID }) => ID as LeaseId));
  }

  /** @throws EtcdError `LEASE_NOT_FOUND` */
  status(id: LeaseId, options?: StatusOptions): Promise<LeaseStatus> {
    return leaseStatus(this.#calls, id, options);
  }

  /**
   * Ends a lease and deletes its keys. Users of the lease in this client are notified before. @throws EtcdError
   * `LEASE_NOT_FOUND`
   */
  revoke(id: LeaseId, options?: RequestOptions): Promise<void> {
    return revokeLease(this.#calls, this.#stream, id, options);
  }

  /** Keeps an existing lease alive, such as that of an earlier process. @throws EtcdError `LEASE_NOT_FOUND` */
  async adopt(id: LeaseId, options?: RequestOptions): Promise<Lease> {
    const sentMs = this.#calls.options.clock.monotonic();
    const { ttlMs: leftMs, grantedTtlMs: ttlMs } = await leaseStatus(this.#calls, id, options);
    return startLease(this.#calls, this.#stream, { id, ttlMs, leftMs, sentMs, autoRenew: true }, options);
  }
}
