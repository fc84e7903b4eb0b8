import { rpc } from '@kontiki/proto';
import { EtcdError } from '../errors.js';
import { headerOf } from '../wire/header.js';
import type { EndpointPool } from './endpoint-pool.js';

/** Makes a call to one endpoint. */
type Call = (method: typeof MEMBER_LIST, message: Uint8Array, timeout: number, endpoint: string) => Promise<Uint8Array>;

/** It needs no permission. As a linearizable call it is answered only by a cluster that has a quorum. */
const MEMBER_LIST = { path: '/etcdserverpb.Cluster/MemberList', isRepeatable: true } as const;
const TIMEOUT_MS = 1_000;

/**
 * Finds out whether the endpoints lead into two clusters. Another cluster id alone is no proof, because a restore gives
 * all endpoints one. The proof is that two endpoints, asked together, answer with different ids.
 */
export class ClusterCheck {
  readonly #pool: EndpointPool;
  readonly #call: Call;
  /** Of the latest response that was not suspect; 0 before the first. */
  #clusterId = 0n;
  #endpoint = '';
  /** Two endpoints that are being compared, or that differed when they last were. */
  #suspects: readonly [string, string] | undefined;
  #comparison: Promise<void> | undefined;

  constructor(pool: EndpointPool, call: Call) {
    this.#pool = pool;
    this.#call = call;
  }

  /** Takes note of a response. @returns like {@link verify}, before the response may be used */
  received(endpoint: string, response: Uint8Array): Promise<void> | undefined {
    if (this.#pool.size === 1) return undefined;
    const { clusterId } = headerOf(response);
    // Proxies make up some headers.
    if (clusterId === 0n) return undefined;
    if (this.#clusterId !== 0n && clusterId !== this.#clusterId && endpoint !== this.#endpoint) {
      this.#suspects ??= [this.#endpoint, endpoint];
      return this.verify()!.then(() => {
        this.#clusterId = clusterId;
        this.#endpoint = endpoint;
      });
    }
    this.#clusterId = clusterId;
    this.#endpoint = endpoint;
    return undefined;
  }

  /** @returns `undefined` if nothing is suspect; else a promise that rejects with `MISCONFIGURED` if there are two */
  verify(): Promise<void> | undefined {
    if (this.#suspects === undefined) return undefined;
    this.#comparison ??= this.#compare(this.#suspects).finally(() => {
      this.#comparison = undefined;
    });
    // A caller whose signal has aborted does not wait for it.
    this.#comparison.catch(() => undefined);
    return this.#comparison;
  }

  async #compare([first, second]: readonly [string, string]): Promise<void> {
    const [a, b] = await Promise.all([this.#clusterIdAt(first), this.#clusterIdAt(second)]);
    if (a !== 0n && b !== 0n && a !== b) {
      const found = `${first} is of cluster ${a.toString(16)}, and ${second} of ${b.toString(16)}`;
      const remedy = 'correct the endpoints. Writes up to now, also this one, may have gone to either';
      throw new EtcdError('MISCONFIGURED', `the endpoints lead into two clusters (${found}): ${remedy}`);
    }
    this.#suspects = undefined;
  }

  /** @returns 0 if the endpoint does not tell, or is no longer used */
  async #clusterIdAt(endpoint: string): Promise<bigint> {
    if (!this.#pool.endpoints.includes(endpoint)) return 0n;
    const request = rpc.MemberListRequest.encode({ linearizable: true }).finish();
    return this.#call(MEMBER_LIST, request, TIMEOUT_MS, endpoint).then(
      (response) => headerOf(response).clusterId,
      () => 0n,
    );
  }
}
