import { createClient } from '@kontiki/client';
import * as grpcJs from '@kontiki/client/grpc-js';
import type { MeasuredClient } from './client.js';
import { etcd3Client } from './etcd3.js';
import { kontikiClient } from './kontiki.js';

/** The parameters of this process, sent once. */
export interface ClientOrder {
  readonly client: 'kontiki' | 'grpc-js' | 'etcd3';
  readonly url: string;
  readonly seconds: number;
  readonly warmUpSeconds: number;
  /** This many events exist below `prefix` from `revision` on. */
  readonly history: { readonly prefix: string; readonly revision: number; readonly events: number };
}

/** The result of one kind of operation. */
export interface ClientWork {
  readonly perSecond: number;
  /** CPU time of this process per operation. */
  readonly cpuUs: number;
}

/** The message with the results. */
export type ClientFigures = Readonly<Record<'put' | 'get' | 'watch', ClientWork>>;

const IN_FLIGHT = 200;
/**
 * The number of identical watches at a time: the server reads its history once for all of them, so that the client is
 * measured.
 */
const WATCHES = 10;
const KEYS = 1_000;
const VALUE = 'x'.repeat(256);

process.once('message', (order: ClientOrder) => {
  void measure(order).then((figures) => process.send!(figures, () => process.disconnect!()));
});

async function measure({ client: name, url, seconds, warmUpSeconds, history }: ClientOrder): Promise<ClientFigures> {
  const client: MeasuredClient =
    name === 'etcd3' ? etcd3Client(url) : kontikiClient(url, name === 'kontiki' ? createClient : grpcJs.createClient);
  const works = {
    put: many((i) => client.put(`client/${i % KEYS}`, VALUE)),
    get: many((i) => client.get(`client/${i % KEYS}`)),
    watch: async (untilMs: number) => {
      let events = 0;
      for (; performance.now() < untilMs; events += WATCHES * history.events) {
        const { prefix, revision } = history;
        await Promise.all(Array.from({ length: WATCHES }, () => client.watch(prefix, revision, history.events)));
      }
      return events;
    },
  };
  const figures: [string, ClientWork][] = [];
  for (const [kind, work] of Object.entries(works)) {
    await work(performance.now() + warmUpSeconds * 1e3);
    const startedAt = performance.now();
    const before = process.cpuUsage();
    const count = await work(startedAt + seconds * 1e3);
    const { user, system } = process.cpuUsage(before);
    const tookSeconds = (performance.now() - startedAt) / 1e3;
    figures.push([kind, { perSecond: count / tookSeconds, cpuUs: (user + system) / count }]);
  }
  await client.close();
  return Object.fromEntries(figures) as ClientFigures;
}

/** Keeps this many operations in flight until the time is over. @returns their number */
function many(one: (i: number) => Promise<unknown>): (untilMs: number) => Promise<number> {
  return async (untilMs) => {
    let count = 0;
    const lane = async (): Promise<void> => {
      while (performance.now() < untilMs) await one(count++);
    };
    await Promise.all(Array.from({ length: IN_FLIGHT }, lane));
    return count;
  };
}
