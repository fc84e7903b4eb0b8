import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { text } from 'node:stream/consumers';
import { messageOf } from '@kontiki/std';
import { systemResolver } from '@kontiki/std/node';
import { type ClusterRecord, ordinalsBelow, type Release } from './facts.js';
import { MAX_PODS, type Names } from './names.js';

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const PEER_URLS = '--initial-advertise-peer-urls=';
const TIMEOUT_MS = 5000;
/** Tools create the objects of one release within this time, in any order. */
const INSTALLATION_MS = 30_000;

/** A release as it was read. A change is refused if its object has changed since. */
export interface StoredRelease extends Release {
  /** Arguments of `kontikictl` that restore the first data; `undefined` to begin empty. */
  readonly restore: readonly string[] | undefined;
  readonly versions: { readonly statefulSet: string; readonly record: string };
}

interface ApiObject {
  readonly metadata: {
    readonly uid: string;
    readonly resourceVersion: string;
    readonly generation?: number;
    readonly creationTimestamp: string;
    readonly deletionTimestamp?: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly spec?: {
    readonly replicas: number;
    readonly volumeClaimTemplates?: readonly unknown[];
    readonly updateStrategy?: { readonly type: string; readonly rollingUpdate?: { readonly partition?: number } };
    readonly template?: { readonly spec: { readonly containers: readonly { readonly args?: readonly string[] }[] } };
  };
  readonly status?: { readonly observedGeneration?: number; readonly updateRevision?: string };
  readonly data?: Readonly<Record<string, string>>;
}

export class ApiError extends Error {
  override readonly name = 'ApiError';

  /** @param status  of the response; `undefined` if there was none */
  constructor(
    message: string,
    readonly status?: number,
  ) {
    super(message);
  }
}

/** The requests of a pod to the API server of Kubernetes. All methods throw ApiError. */
export class ApiServer {
  readonly #names: Names;
  readonly #agent = new Agent({ keepAlive: true, lookup: systemResolver.lookup });

  constructor(names: Names) {
    this.#names = names;
  }

  async read(): Promise<StoredRelease> {
    const [set, map] = await Promise.all([this.#call('GET', this.#statefulSet), this.#call('GET', this.#record)]);
    const { 'kontiki/members': members = '', 'kontiki/restore': restore } = set.metadata.annotations ?? {};
    if (!/^[1-9]$/.test(members))
      throw new ApiError('the StatefulSet has no number in its annotation kontiki/members', 404);
    const { cluster, size = '', url, request } = map.data ?? {};
    const createdMs = ({ metadata }: ApiObject): number => Date.parse(metadata.creationTimestamp);
    const { replicas } = set.spec!;
    return {
      // `kubectl scale` lowers only the replicas. That is a shrink too, unless it stops all pods.
      members: Math.min(Number(members), replicas || Number.POSITIVE_INFINITY),
      replicas,
      isDisposable: (set.spec!.volumeClaimTemplates ?? []).length === 0,
      isAdopted: createdMs(map) - createdMs(set) > INSTALLATION_MS,
      nextUrl: this.#nextUrl(set),
      record: { cluster, size: /^[1-9]$/.test(size) ? Number(size) : undefined, url, request },
      restore: restore === undefined ? undefined : JSON.parse(restore),
      versions: { statefulSet: set.metadata.resourceVersion, record: map.metadata.resourceVersion },
    };
  }

  /** The ordinals from `first` on that have a volume claim. */
  async claimsFrom(first: number): Promise<readonly number[]> {
    const found: number[] = [];
    for (const ordinal of ordinalsBelow(MAX_PODS).slice(first)) {
      try {
        await this.#call('GET', `${this.#core}/persistentvolumeclaims/${this.#names.claim(ordinal)}`);
        found.push(ordinal);
      } catch (error) {
        if ((error as ApiError).status !== 404) throw error;
      }
    }
    return found;
  }

  async record({ versions }: StoredRelease, { cluster, size, url, request }: ClusterRecord): Promise<void> {
    const data = {
      cluster: cluster ?? null,
      size: size?.toString() ?? null,
      url: url ?? null,
      request: request ?? null,
    };
    await this.#call('PATCH', this.#record, { metadata: { resourceVersion: versions.record }, data });
  }

  async scale({ versions }: StoredRelease, replicas: number): Promise<void> {
    const patch = { metadata: { resourceVersion: versions.statefulSet }, spec: { replicas } };
    await this.#call('PATCH', `${this.#statefulSet}/scale`, patch);
  }

  /**
   * Deletes this pod, if the next pod would be different.
   * @returns whether it did
   * @throws ApiError also if Kubernetes has not seen the latest change of the StatefulSet yet
   */
  async replacePod(): Promise<boolean> {
    const { pod, isOutdated } = await this.#readPod();
    if (isOutdated === undefined) throw new ApiError('the StatefulSet has only just changed');
    if (isOutdated) await this.#call('DELETE', this.#pod, { preconditions: { uid: pod.metadata.uid } });
    return isOutdated;
  }

  /** Whether a rolling update replaces this pod. */
  async isUpdating(): Promise<boolean> {
    const { set, isOutdated } = await this.#readPod();
    if (set.metadata.deletionTimestamp !== undefined || set.spec!.updateStrategy?.type !== 'RollingUpdate')
      return false;
    // Kubernetes terminates the pods before it records the revision that it updates to.
    return isOutdated ?? true;
  }

  /** `isOutdated` is `undefined` until Kubernetes has recorded the latest change of the StatefulSet. */
  async #readPod(): Promise<{ set: ApiObject; pod: ApiObject; isOutdated: boolean | undefined }> {
    const [set, pod] = await Promise.all([this.#call('GET', this.#statefulSet), this.#call('GET', this.#pod)]);
    const { observedGeneration, updateRevision } = set.status ?? {};
    const isOutdated = pod.metadata.labels?.['controller-revision-hash'] !== updateRevision;
    return { set, pod, isOutdated: observedGeneration === set.metadata.generation ? isOutdated : undefined };
  }

  #nextUrl({ spec }: ApiObject): string | undefined {
    const { type, rollingUpdate } = spec!.updateStrategy ?? {};
    if (type !== 'RollingUpdate' || (rollingUpdate?.partition ?? 0) > this.#names.ordinal) return undefined;
    const flag = spec!.template?.spec.containers[0]?.args?.findLast((each) => each.startsWith(PEER_URLS));
    const url = flag?.slice(PEER_URLS.length).split(',')[0]?.replace('$(POD_NAME)', this.#names.pod(0));
    return url?.includes('$(') ? undefined : url;
  }

  get #core(): string {
    return `/api/v1/namespaces/${this.#names.namespace}`;
  }

  get #pod(): string {
    return `${this.#core}/pods/${this.#names.pod(this.#names.ordinal)}`;
  }

  get #record(): string {
    return `${this.#core}/configmaps/${this.#names.record}`;
  }

  get #statefulSet(): string {
    return `/apis/apps/v1/namespaces/${this.#names.namespace}/statefulsets/${this.#names.statefulSet}`;
  }

  async #call(method: 'GET' | 'PATCH' | 'DELETE', path: string, body?: object): Promise<ApiObject> {
    const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
    let status: number | undefined;
    try {
      if (host === undefined) throw new Error('KUBERNETES_SERVICE_HOST is not set, so this is no pod');
      // The kubelet renews both.
      const [token, ca] = await Promise.all(['token', 'ca.crt'].map((name) => readFile(`${ACCOUNT}/${name}`, 'utf8')));
      const payload = body === undefined ? '' : JSON.stringify(body);
      const headers = {
        Authorization: `Bearer ${token!.trim()}`,
        'Content-Type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
        // Node would send the body of a DELETE without framing.
        'Content-Length': Buffer.byteLength(payload),
        'User-Agent': 'kontikid',
      };
      const signal = AbortSignal.timeout(TIMEOUT_MS);
      const sent = request({ host, port, path, method, headers, ca, signal, agent: this.#agent });
      // After the response has begun, its stream reports errors.
      sent.on('error', () => {}).end(payload);
      const [response] = (await once(sent, 'response')) as [IncomingMessage];
      const content = await text(response);
      status = response.statusCode;
      if (status !== 200) throw new Error(`${status} ${content.slice(0, 500)}`);
      return JSON.parse(content);
    } catch (error) {
      throw new ApiError(`${method} ${path} at the API server: ${messageOf(error)}`, status);
    }
  }
}
