import assert from 'node:assert/strict';
import { compareHashes } from './faults.js';
import type { Scenario } from './run.js';
import { type ApiRequest, errorsOf, sendRequests, summarize } from './secret-requests.js';
import { responseOf } from './store.js';
import { until } from './until.js';

const API_CLIENTS = 16;

/** The first member, to which the API server must not be connected, is repeatedly made the leader and killed. */
export const crashLeaders: Scenario = async (plane, store, { kills }, step) => {
  const victim = store.members[0]!;
  const targetID = (await responseOf(victim.client.maintenance.status({}))).header!.memberId;
  await step(`no request fails during ${kills} kills of the leader`, async () => {
    const requests: ApiRequest[] = [];
    const stop = new AbortController();
    const load = Array.from({ length: API_CLIENTS }, () => sendRequests(plane.api, requests, [], stop.signal));
    const progress = (goal: number = requests.length + 4 * API_CLIENTS): Promise<unknown> =>
      until('requests go on', () => requests.length >= goal);
    try {
      for (let i = 0; i < kills; i++) {
        await until('the first member leads', async () =>
          responseOf((await store.leader()).client.maintenance.moveLeader({ targetID })),
        );
        await progress();
        await victim.process.kill();
        await progress();
        await victim.process.startAgain();
      }
    } finally {
      stop.abort();
      await Promise.all(load);
    }
    assert.deepEqual(errorsOf(requests), []);
    assert.doesNotMatch(await plane.api.text('GET', '/metrics'), /^apiserver_request_total\{code="5.*,resource="\w/m);
    return summarize(requests);
  });
  await step('all members have the same data', () => compareHashes(store));
};
