/** Calls every method as every kind of caller, and compares the server's decisions with a reference model. */

import { Authority, freePorts, ok } from '@kontiki-tools/harness';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { readExposition } from '../exposition.js';
import { InProcess } from '../in-process.js';
import { refusalOf } from './authoriser.js';
import { OpenStreams, outcomeOf, THROUGH } from './outcome.js';
import { type Caller, People } from './people.js';
import { type MethodSample, SAMPLES } from './samples.js';

let server: InProcess;
let people: People;
let callers: readonly Caller[];
let metricsUrl: string;
/** Streams that were opened before their callers' credentials or permissions changed. */
const open: OpenStreams[] = [];

beforeAll(async () => {
  const authority = await Authority.create('test root');
  const own = await authority.issue({ commonName: 'server', addresses: ['127.0.0.1'] });
  const ca = authority.certificate;
  const clients = { ...(await authority.issue({ usages: ['client'] })), ca };
  const [port] = await freePorts(1);
  metricsUrl = `http://127.0.0.1:${port}`;
  server = await InProcess.start(['--bcrypt-cost=4', `--listen-metrics-urls=${metricsUrl}`], { ...own, ca, clients });
  people = await People.settle(server, authority);
  for (const caller of await people.fated('toggled')) open.push(await OpenStreams.open(caller));
  await people.toggle();
  for (const name of ['revoked', 'deleted', 'changed'] as const) {
    for (const caller of await people.fated(name)) open.push(await OpenStreams.open(caller));
  }
  await people.strike();
  callers = await people.all();
}, 300_000);
afterAll(async () => {
  people?.close();
  await server?.dispose();
  vi.restoreAllMocks();
});

it('there is a sample of every method that is served', async () => {
  const text = await (await fetch(`${metricsUrl}/metrics`)).text();
  const begun = readExposition(text).get('grpc_server_started_total')!.series;
  const served = [...begun.keys()].map((labels) => {
    const [, name, service] = /grpc_method="(\w+)",grpc_service="([\w.]+)"/.exec(labels)!;
    return `/${service}/${name}`;
  });
  expect(served.sort()).toEqual([...new Set(SAMPLES.map(({ method }) => method.path))].sort());
});

it('a lost permission applies to the open streams of its user, and to no others', async () => {
  const { client, by } = people.root;
  await ok(client.kv.put({ key: Buffer.from('p/new') }, by));
  const told: Record<string, unknown> = {};
  const expected: Record<string, unknown> = {};
  for (const streams of open) {
    const { name } = streams.caller;
    const now = callers.find((caller) => caller.name === name)!;
    const goesOn = refusalOf(now, ['read p/']) === undefined || name.startsWith('toggled');
    told[name] = { hears: (await streams.heard()) === THROUGH, renewal: await streams.renewal() };
    expected[name] = { hears: goesOn, renewal: refusalOf(now, ['write p/leased']) ?? THROUGH };
  }
  expect(told).toEqual(expected);
});

it('rejects expired certificates and those of another CA', async () => {
  for (const client of await people.strangers()) {
    expect(await client.auth.authStatus({})).toMatchObject({ ok: false, code: 14 });
  }
});

it('authorizes exactly the calls that the model does, and a rejected call changes nothing', async () => {
  const cells = SAMPLES.map((sample) =>
    callers.map((caller) => ({ caller, sample, expected: refusalOf(caller, sample.needs) ?? THROUGH })),
  );
  const wrong: string[] = [];
  const play = async ({ caller, sample, expected }: (typeof cells)[number][number]): Promise<void> => {
    const outcome = await outcomeOf(caller, sample);
    if (outcome !== expected) wrong.push(`${describe(sample)} by ${caller.name}: ${outcome}, not ${expected}`);
  };
  const before = await stateHash();
  await Promise.all(cells.flat().map((cell) => cell.expected !== THROUGH && play(cell)));
  expect(wrong).toEqual([]);
  expect(await stateHash()).toBe(before);
  // Authorized calls have effects, so they run in order. The last ones disable authentication.
  for (const row of cells) await Promise.all(row.map((cell) => cell.expected === THROUGH && play(cell)));
  expect(wrong).toEqual([]);
});

/** The hash of everything that is stored: keys, leases, users, roles, alarms. */
async function stateHash(): Promise<number> {
  const { client, by } = people.root;
  return (await ok(client.maintenance.hash({}, by))).hash;
}

function describe({ method, needs }: MethodSample): string {
  return `${method.path} (${needs.join(', ')})`;
}
