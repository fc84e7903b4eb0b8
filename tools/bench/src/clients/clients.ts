import { fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { rpc } from '@kontiki/proto';
import { Client, ServerProcess } from '@kontiki-tools/harness';
import { answered } from '../key-space.js';
import { figure, ratio, type Table } from '../report/table.js';
import { type Spread, spread } from '../spread.js';
import type { ClientFigures, ClientOrder, ClientWork } from './client-process.js';

export interface ClientsOptions {
  readonly runs: number;
  readonly seconds: number;
  readonly warmUpSeconds: number;
}

const CLIENTS = ['kontiki', 'grpc-js', 'etcd3'] as const;
const WORKS = { put: 'put 256 B, 200 at once', get: 'get, 200 at once', watch: 'events of 10 watches' } as const;
const PREFIX = 'history/';
/** The number of revisions, and of events in each. */
const REVISIONS = 100;
const EVENTS = 100;

/** Measures Kontiki's client on both transports and the package etcd3 in turns, each in its own process, on one server. */
export async function compareClients(options: ClientsOptions, serverNode: string): Promise<Table> {
  const server = await ServerProcess.start({ kind: 'kontiki', node: serverNode });
  try {
    const client = new Client(server.endpoint);
    const history = await makeHistory(client).finally(() => client.close());
    const runs: Record<(typeof CLIENTS)[number], ClientFigures>[] = [];
    for (let run = 0; run < options.runs; run++) {
      const figures = { kontiki: undefined, etcd3: undefined } as unknown as (typeof runs)[number];
      // The order alternates.
      for (const client of run % 2 === 0 ? CLIENTS : CLIENTS.toReversed()) {
        figures[client] = await measured({ client, url: server.clientUrl, history, ...options });
      }
      runs.push(figures);
    }
    return tableOf(runs);
  } finally {
    await server.dispose();
  }
}

async function makeHistory(client: Client): Promise<ClientOrder['history']> {
  const value = new Uint8Array(256).fill(0x78);
  let first = 0;
  for (let i = 0; i < REVISIONS; i++) {
    const success = Array.from({ length: EVENTS }, (_, key) => ({
      request: { $case: 'requestPut' as const, value: { key: Buffer.from(`${PREFIX}${key}`), value } },
    }));
    const { header } = answered(await client.kv.txn(rpc.TxnRequest.fromPartial({ success })));
    first ||= header!.revision;
  }
  return { prefix: PREFIX, revision: first, events: REVISIONS * EVENTS };
}

async function measured(order: ClientOrder): Promise<ClientFigures> {
  const child = fork(fileURLToPath(new URL('./client-process.ts', import.meta.url)));
  const failed = once(child, 'exit').then(([code]) => {
    throw new Error(`the process with the client ${order.client} ended with ${code}`);
  });
  failed.catch(() => undefined);
  child.send(order);
  const [figures] = await Promise.race([once(child, 'message'), failed]);
  return figures as ClientFigures;
}

function tableOf(runs: readonly Record<(typeof CLIENTS)[number], ClientFigures>[]): Table {
  const rows = Object.entries(WORKS).flatMap(([kind, title]) => {
    const of = (client: (typeof CLIENTS)[number], name: keyof ClientWork): number[] =>
      runs.map((run) => run[client][kind as keyof ClientFigures][name]);
    const row = (client: (typeof CLIENTS)[number]): string[] => [
      client,
      figure(spread(of(client, 'perSecond')).median),
      figure(spread(of(client, 'cpuUs')).median),
    ];
    const ratios = (name: keyof ClientWork): string => {
      const others = of('etcd3', name);
      return range(spread(of('kontiki', name).map((ours, i) => ours / others[i]!)));
    };
    return [
      [title, ...row('kontiki')],
      ['', 'kontiki on grpc-js', ...row('grpc-js').slice(1)],
      ['', ...row('etcd3')],
      ['', 'kontiki / etcd3', ratios('perSecond'), ratios('cpuUs')],
    ];
  });
  return { rows: [['work', 'client', 'per s', 'CPU µs each'], ...rows], left: 2 };
}

function range({ median, min, max }: Spread): string {
  return `${ratio(median)} (${ratio(min)}-${ratio(max)})`;
}
