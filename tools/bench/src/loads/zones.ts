import { Client, ok } from '@kontiki-tools/harness';
import { keyOf } from '../key-space.js';
import type { Load } from '../load.js';
import { spread } from '../spread.js';
import { type KubernetesCluster, prepareTraffic, TRAFFIC_FIGURES } from './kubernetes-traffic.js';
import { VOLUME } from './network-volumes.js';

const TITLES = {
  leaderGet: 'get at the leader',
  leaderPut: 'put at the leader',
  get: 'get at a follower',
  renewal: 'lease renewal at a follower',
  put: 'put at a follower',
  lock: 'lock and unlock at a follower',
  event: 'from a put at one follower to its event at another',
} as const;

type Requests = Readonly<Record<keyof typeof TITLES, () => Promise<unknown>>>;

const [KEY, WATCHED, LOCK] = [keyOf(0), keyOf(1), keyOf(2)];
const VALUE = new Uint8Array(256);
const TTL_SECONDS = 3600;
/** At one request for each round trip, the code of a server would take minutes to be compiled. */
const WARM_UP_LANES = 8;
const EVENT_TIMEOUT_MS = 10_000;

/** The median time of single requests to an otherwise idle cluster, whose members are equally far apart. */
export function acrossZones(roundTripMs: number, members: number): Load {
  return {
    name: `zones-${roundTripMs}ms${members === 3 ? '' : `-${members}-members`}`,
    title: `${members} members, a round trip of ${roundTripMs} ms apart`,
    setup: { members, roundTripMs },
    figures: Object.entries(TITLES).map(([name, title]) => ({ name, title, unit: 'ms', better: 'less' })),
    async prepare({ server, shape }) {
      const followers = server.members
        .filter(({ endpoint }) => endpoint !== server.endpoint)
        .map(({ endpoint }) => new Client(endpoint));
      const requests = await requestsOf(server.client, followers[0]!, followers[1]!);
      const { lock, event, ...concurrent } = requests;
      const lanes = Object.values(concurrent).flatMap((request) =>
        Array.from({ length: WARM_UP_LANES }, () => request),
      );
      await Promise.all([...lanes, lock, event].map((request) => medianMs(request, shape.warmUpSeconds)));
      return {
        async run() {
          const figures: Record<string, number> = {};
          const all = Object.entries(requests);
          for (const [name, request] of all) figures[name] = await medianMs(request, shape.seconds / all.length);
          return { figures };
        },
        async check() {
          const { header, leader } = await ok(server.client.maintenance.status({}));
          if (header?.memberId !== leader) throw new Error('the leader has changed during the run');
        },
        close() {
          for (const follower of followers) follower.close();
        },
      };
    },
  };
}

/** Kubernetes' traffic to members with network volumes, a round trip of 2 ms apart. */
export function trafficAcrossZones(cluster: KubernetesCluster): Load {
  return {
    name: `zones-kubernetes-${cluster.writesPerSecond}`,
    title: `Kubernetes across zones, ${cluster.writesPerSecond} writes/s`,
    setup: { members: cluster.members, volume: VOLUME, roundTripMs: 2 },
    figures: TRAFFIC_FIGURES,
    prepare: (context) => context.server.site.fill(() => prepareTraffic(cluster, context)),
  };
}

async function requestsOf(leader: Client, follower: Client, other: Client): Promise<Requests> {
  const put = (client: Client, key: Uint8Array): Promise<unknown> => ok(client.kv.put({ key, value: VALUE }));
  const get = async (client: Client): Promise<void> => {
    if ((await ok(client.kv.range({ key: KEY }))).kvs.length !== 1) throw new Error('a get has not found its key');
  };
  await put(leader, KEY);
  const { ID } = await ok(follower.lease.leaseGrant({ TTL: TTL_SECONDS }));
  let onResponse = (): void => {};
  const nextResponse = (): Promise<void> =>
    new Promise((resolve, reject) => {
      onResponse = resolve;
      setTimeout(() => reject(new Error('the watch has sent nothing')), EVENT_TIMEOUT_MS).unref();
    });
  other.watch(() => onResponse()).send({ requestUnion: { $case: 'createRequest', value: { key: WATCHED } } });
  await nextResponse();
  return {
    leaderGet: () => get(leader),
    leaderPut: () => put(leader, KEY),
    get: () => get(follower),
    async renewal() {
      const { TTL } = await ok(follower.lease.leaseKeepAlive({ ID }));
      if (TTL !== TTL_SECONDS) throw new Error(`a renewal has the TTL ${TTL}`);
    },
    put: () => put(follower, KEY),
    async lock() {
      const { key } = await ok(follower.lock.lock({ name: LOCK, lease: ID }));
      await ok(follower.lock.unlock({ key }));
    },
    event: () => Promise.all([nextResponse(), put(follower, WATCHED)]),
  };
}

async function medianMs(request: () => Promise<unknown>, seconds: number): Promise<number> {
  const tookMs: number[] = [];
  for (const endMs = performance.now() + 1000 * seconds; tookMs.length === 0 || performance.now() < endMs;) {
    const startedMs = performance.now();
    await request();
    tookMs.push(performance.now() - startedMs);
  }
  return spread(tookMs).median;
}
