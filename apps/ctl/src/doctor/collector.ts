import { setMaxListeners } from 'node:events';
import type { EndpointFacts, Failure, PeerFacts, Sample, StoredMember } from '@kontiki/diagnosis';
import { endpointUrl } from '../session/endpoint-url.js';
import type { Deadline } from '../session/http.js';
import type { Settings } from '../session/settings.js';
import { EndpointReader } from './endpoint-reader.js';
import { readPeer } from './read-peer.js';

/** A hash reads the whole database, which must not burden a cluster that is already in trouble. */
const MAX_HASHED_BYTES = 100e6;
const LOCAL_URL = /^unixs?:|^https?:\/\/(?:localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\]):/;
const NOT_ASKED: Failure = { kind: 'unreachable', message: "this address works only on the member's own machine" };

/** Asks the given endpoints, and all members that they list, at the same time. */
export class Collector implements AsyncDisposable {
  readonly #settings: Settings;
  readonly #given: readonly string[];
  readonly #readers = new Map<string, EndpointReader>();
  #previous: Sample | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#given = settings.endpoints.map((each) => endpointUrl(each, settings.tls !== undefined));
  }

  /** Resolves when all have responded or failed, and after `timeoutMs` at the latest. */
  async sample(timeoutMs: number): Promise<Sample> {
    const endMs = performance.now() + timeoutMs;
    const deadline: Deadline = {
      signal: AbortSignal.timeout(Math.ceil(timeoutMs)),
      leftMs: () => Math.max(1, Math.ceil(endMs - performance.now())),
    };
    setMaxListeners(0, deadline.signal);
    const tasks = new Map<string, ReturnType<EndpointReader['read']>>();
    const start = (key: string, task: () => ReturnType<EndpointReader['read']>): void => {
      void tasks.getOrInsertComputed(key, () => task());
    };
    const clusterIds = new Set<string | undefined>();
    const isRemote = !this.#given.some((url) => LOCAL_URL.test(url));
    const skipped = (url: string): (EndpointFacts & PeerFacts) | undefined =>
      isRemote && LOCAL_URL.test(url) ? { url, isGiven: false, failure: NOT_ASKED } : undefined;
    const askPeer = (url: string): void =>
      start(`peer ${url}`, async () => ({
        peer: skipped(url) ?? (await readPeer(url, this.#settings.tls?.(), deadline)),
      }));
    const askEndpoint = (url: string): void => {
      const onMembers = (members: readonly StoredMember[], clusterId: string | undefined): void => {
        if (this.#given.includes(url)) clusterIds.add(clusterId);
        // An outdated address may lead to somebody else's cluster.
        if (!clusterIds.has(clusterId)) return;
        for (const { clientUrls, peerUrls } of members) {
          clientUrls.forEach(askEndpoint);
          peerUrls.forEach(askPeer);
        }
      };
      start(`client ${url}`, async () => {
        const endpoint = skipped(url);
        return endpoint
          ? { endpoint }
          : this.#readerOf(url).read({ deadline, hashRevision: this.#hashRevision(), onMembers });
      });
    };
    for (const url of [...this.#given, ...this.#readers.keys()]) askEndpoint(url);
    // Tasks add further tasks.
    for (let count = 0; count < tasks.size;) count = (await Promise.all(tasks.values())).length;
    const results = await Promise.all(tasks.values());
    this.#previous = {
      atMs: Date.now(),
      endpoints: results.flatMap(({ endpoint }) => endpoint ?? []),
      peers: results.flatMap(({ peer }) => peer ?? []),
    };
    return this.#previous;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#readers.values()].map((reader) => reader[Symbol.asyncDispose]()));
  }

  #readerOf(url: string): EndpointReader {
    const isGiven = this.#given.includes(url);
    // A stored client URL may be outdated and lead to somebody else's server, which must not get the password.
    const credentials = isGiven ? this.#settings.credentials : undefined;
    return this.#readers.getOrInsertComputed(
      url,
      () => new EndpointReader(url, isGiven, { ...this.#settings, credentials }),
    );
  }

  /** A revision that all members with a leader had in the previous sample. */
  #hashRevision(): number | undefined {
    const servers = (this.#previous?.endpoints ?? []).flatMap(({ server }) => (server?.hasLeader ? server : []));
    if (new Set(servers.map(({ id }) => id)).size < 2) return undefined;
    if (servers.some(({ usedBytes = 0 }) => usedBytes > MAX_HASHED_BYTES)) return undefined;
    return Math.min(...servers.map(({ revision = 0 }) => revision));
  }
}
