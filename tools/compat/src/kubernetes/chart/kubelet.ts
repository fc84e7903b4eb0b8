import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { UnpackedImage } from '@kontiki-tools/acceptance/image';
import type { ApiClient } from '../control-plane/api-client.js';
import type { ControlPlane } from '../control-plane/control-plane.js';
import { until } from '../control-plane/until.js';
import type { ClusterDns } from './cluster-dns.js';
import { CORE, type EndpointSlice, NAMESPACE, type Pod } from './objects.js';
import type { PodNetwork } from './pod-network.js';
import { PodWorker } from './pod-worker.js';

const SYNC_INTERVAL_MS = 500;
const VOLUMES = 20;

/** Pods with this tag run the image of the built checkout that `KONTIKI_EARLIER_RELEASE` names, if it is set. */
export const EARLIER_TAG = 'earlier';
const EARLIER_CHECKOUT = process.env['KONTIKI_EARLIER_RELEASE'];

/**
 * Stands in for the kubelet of a node without a container engine. It runs the pods of one namespace in the
 * image of the Dockerfile, whatever image they name. The name of a service has the addresses of its ready pods.
 */
export class Kubelet {
  /** Rejects if a pod cannot be run, or the API server fails. */
  readonly failed: Promise<void>;
  readonly #api: ApiClient;
  readonly #network: PodNetwork;
  readonly #dns: ClusterDns;
  readonly #directory: string;
  readonly #image = new UnpackedImage();
  readonly #earlierImage = EARLIER_CHECKOUT === undefined ? this.#image : new UnpackedImage(EARLIER_CHECKOUT);
  /** By the uid of the pod, the oldest first. They stay after it is deleted. */
  readonly #workers = new Map<string, PodWorker>();
  #addresses: ReadonlyMap<string, readonly string[]> = new Map();
  #isStopped = false;

  private constructor(api: ApiClient, network: PodNetwork, dns: ClusterDns, directory: string) {
    this.#api = api;
    this.#network = network;
    this.#directory = directory;
    this.#dns = dns;
    for (const image of [this.#image, this.#earlierImage]) {
      // A kubelet gives pods the address of the API server, so they reach it without DNS.
      image.setHosts(`127.0.0.1 localhost\n${network.nodeAddress} kubernetes.default.svc\n`);
      image.setResolvConf(dns.resolvConf);
    }
    this.failed = new Promise((_, reject) => this.#run(reject).catch(reject));
  }

  /** Creates the node, and volumes that are bound when a pod needs one, as those of most storage classes are. */
  static async start(plane: ControlPlane, network: PodNetwork, dns: ClusterDns, directory: string): Promise<Kubelet> {
    const capacity = { cpu: '16', memory: '64Gi', pods: '100' };
    await plane.create(
      { apiVersion: 'v1', kind: 'Node', metadata: { name: 'node' }, status: { capacity, allocatable: capacity } },
      {
        apiVersion: 'storage.k8s.io/v1',
        kind: 'StorageClass',
        metadata: { name: 'local', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
        provisioner: 'kubernetes.io/no-provisioner',
        volumeBindingMode: 'WaitForFirstConsumer',
      },
      ...Array.from({ length: VOLUMES }, (_, i) => ({
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name: `volume-${i}` },
        spec: {
          storageClassName: 'local',
          capacity: { storage: '20Gi' },
          accessModes: ['ReadWriteOnce'],
          hostPath: { path: join(directory, 'volumes', String(i)) },
        },
      })),
    );
    return new Kubelet(plane.api, network, dns, directory);
  }

  /** Of all pods so far, the oldest first. */
  get workers(): readonly PodWorker[] {
    return [...this.#workers.values()];
  }

  /** The newest pod with this name. */
  pod(name: string): PodWorker {
    return this.workers.filter(({ pod }) => pod.metadata.name === name).at(-1)!;
  }

  /** The addresses to which a service sends its clients. */
  addressesOf(service: string): readonly string[] {
    return this.#addresses.get(`${service}.${NAMESPACE}.svc`) ?? [];
  }

  /** The containers end with this process. */
  stop(): void {
    this.#isStopped = true;
    this.#image.dispose();
    this.#earlierImage.dispose();
  }

  async #run(fail: (error: unknown) => void): Promise<void> {
    // Unpacking the images blocks this process, and the API server may have closed idle connections meanwhile.
    await until('the API server responds', () => this.#api.list<Pod>(`${CORE}/pods`));
    for (; !this.#isStopped; await sleep(SYNC_INTERVAL_MS)) {
      const pods = await this.#api.list<Pod>(`${CORE}/pods`);
      for (const pod of pods) {
        const { name, uid } = pod.metadata;
        if (pod.spec.nodeName === undefined || this.#workers.has(uid)) continue;
        const directory = join(this.#directory, 'pods', `${this.#workers.size}-${name}`);
        const image = pod.spec.containers[0]!.image.endsWith(`:${EARLIER_TAG}`) ? this.#earlierImage : this.#image;
        const worker = new PodWorker(this.#api, image, await this.#network.createSandbox(), pod, directory);
        this.#workers.set(uid, worker);
        worker.run().catch(fail);
      }
      const wanted = pods.filter(({ metadata }) => !metadata.deletionTimestamp).map(({ metadata }) => metadata.uid);
      for (const [uid, worker] of this.#workers) if (!wanted.includes(uid)) worker.terminate();
      await this.#publishNames();
    }
  }

  async #publishNames(): Promise<void> {
    const slices = await this.#api.list<EndpointSlice>(
      `/apis/discovery.k8s.io/v1/namespaces/${NAMESPACE}/endpointslices`,
    );
    const byName = new Map<string, readonly string[]>();
    for (const { metadata, endpoints } of slices) {
      const service = `${metadata.labels['kubernetes.io/service-name']}.${NAMESPACE}.svc`;
      for (const { addresses, hostname } of (endpoints ?? []).filter(({ conditions }) => conditions.ready)) {
        for (const name of hostname === undefined ? [service] : [`${hostname}.${service}`, service]) {
          byName.set(name, [...(byName.get(name) ?? []), ...addresses]);
        }
      }
    }
    this.#addresses = byName;
    this.#dns.publish(byName);
  }
}
