import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { get } from 'node:https';
import { text } from 'node:stream/consumers';
import { Links, PeerProxy } from '@kontiki-tools/harness';
import { compareHashes } from './faults.js';
import type { RunOptions, Scenario } from './run.js';
import { type ApiRequest, errorsOf, SECRETS, sendRequests, summarize } from './secret-requests.js';
import { type Member, responseOf, type Store } from './store.js';
import { until } from './until.js';
import { deploy, scale } from './workload.js';

const USER = 'kube-apiserver';
const VALUES = 5000;
const VALUE_BYTES = 100_000;
const WRITERS = 16;
const LINK_BYTES_PER_SECOND = 10_000_000;
const MIN_JOINING_MS = 30_000;
const MAX_JOINING_MS = 600_000;
const API_CLIENTS = 4;
/** Requests that must follow the join, so that the new member gets some. */
const LATER_REQUESTS = 300;

/** The log is too short for a new member, so it gets a snapshot, which is sent to its advertised address. */
export const SLOW_JOIN: Partial<RunOptions> = {
  commonName: USER,
  memberFlags: ['--snapshot-count=500', '--snapshot-catchup-entries=4000'],
  compactionSeconds: 60,
  renewSeconds: 600,
};

/** With authentication and under load, a follower is replaced by an empty member at its address, over a slow link. */
export const joinSlowly: Scenario = async (plane, store, { report }, step) => {
  await step('authentication is enabled, and a deployment gets its pods', async () => {
    await enableAuthentication(store);
    await deploy(plane);
  });
  await step(`${(VALUES * VALUE_BYTES) / 1e6} MB are stored`, () => fill(store));
  const leader = await store.leader();
  const follower = store.members.find((member) => member !== leader)!;
  const link = await openSlowLink(follower);
  await using _ = { [Symbol.asyncDispose]: () => link.close() };
  await step('a follower is replaced, and no request fails because of the new member', async () => {
    const requests: ApiRequest[] = [];
    const created: string[] = [];
    const stop = new AbortController();
    const load = Array.from({ length: API_CLIENTS }, () => sendRequests(plane.api, requests, created, stop.signal));
    let launchedMs: number;
    let joiningMs: number;
    try {
      await until('requests succeed', () => created.length > API_CLIENTS);
      await store.replace(follower, `https://127.0.0.1:${link.port}`);
      launchedMs = performance.now();
      joiningMs = await measureJoining(store, follower);
      const goal = requests.length + LATER_REQUESTS;
      await until('requests go on', () => requests.length >= goal);
    } finally {
      stop.abort();
      await Promise.all(load);
    }
    // Requests in progress at the old member may fail when it is removed.
    const earlier = requests.filter(({ startedMs }) => startedMs < launchedMs);
    const later = requests.filter(({ startedMs }) => startedMs >= launchedMs);
    report(`before the new member started: ${summarize(earlier)}`);
    report(`afterwards: ${summarize(later)}`);
    report(`it was joining for ${(joiningMs / 1000).toFixed(1)} s`);
    assert.deepEqual(errorsOf(later), []);
    assert.equal(/^.*does not serve clients yet.*$/m.exec(plane.apiServerLog())?.[0], undefined);
    assert.ok(joiningMs >= MIN_JOINING_MS, 'the member has joined too quickly for this test');
    const listed = new Set((await plane.api.list(SECRETS)).map(({ metadata }) => metadata.name));
    const lost = created.filter((name) => !listed.has(name));
    assert.deepEqual(lost, [], 'the API server does not list acknowledged writes');
  });
  await step('controllers and scheduler go on, and all members have the same data', async () => {
    await scale(plane, 15);
    await plane.ready();
    await compareHashes(store);
  });
};

/** The API server needs the role root, because it compacts. */
async function enableAuthentication({ members }: Store): Promise<void> {
  const { auth } = members[0]!.client;
  await responseOf(auth.roleAdd({ name: 'root' }));
  for (const name of ['root', USER]) {
    await responseOf(auth.userAdd({ name, options: { noPassword: true } }));
    await responseOf(auth.userGrantRole({ user: name, role: 'root' }));
  }
  await responseOf(auth.authEnable({}));
}

/** Writes directly, which is much faster than through the API server. */
async function fill(store: Store): Promise<void> {
  const { kv } = (await store.leader()).client;
  let next = 0;
  const write = async (): Promise<void> => {
    while (next < VALUES) {
      const request = { key: Buffer.from(`/fill/${next++}`), value: randomBytes(VALUE_BYTES) };
      await until('a value is stored', () => responseOf(kv.put(request)));
    }
  };
  await Promise.all(Array.from({ length: WRITERS }, write));
}

function openSlowLink({ name, process }: Member): Promise<PeerProxy> {
  const links = new Links();
  const from = 'peers';
  links.set(from, name, { bytesPerSecond: LINK_BYTES_PER_SECOND });
  return PeerProxy.listen({ port: 0, targetPort: process.peerPort, name, from, links, nameOf: () => undefined });
}

/** Waits until the member serves. @returns the milliseconds since its metrics first said that it was joining */
async function measureJoining({ tls }: Store, { process }: Member): Promise<number> {
  const isIn = async (state: string): Promise<boolean> => {
    const [response] = await once(get(`${process.clientUrl}/metrics`, tls), 'response');
    return (await text(response)).includes(`kontiki_server_client_gate{state="${state}"} 1`);
  };
  await until('the new member is joining', () => isIn('joining'));
  const sinceMs = performance.now();
  await until('the new member serves', () => isIn('serving'), MAX_JOINING_MS);
  return performance.now() - sinceMs;
}
