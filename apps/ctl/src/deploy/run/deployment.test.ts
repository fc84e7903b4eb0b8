import { expect, it } from 'vitest';
import type { Service } from '../plan/model.js';
import { Deployment, type DeploymentContext } from './deployment.js';

const names = ['m1', 'm2', 'm3'];
const service = { role: 'member', name: 'm1', machine: 'one' } as Service;

/** A deployment to m1. Each survey finds the next list of ready members, and the last one stays. */
function deploymentWith(surveys: string[][]) {
  const events: string[] = [];
  let nowMs = 0;
  const run = async (script: string) => {
    const call = script.split('\n').at(-1)!;
    if (!call.startsWith('unit_state')) events.push(call.split(' ')[0]!);
    return Buffer.from(`ActiveState=active\nInvocationID=p${events.length}`);
  };
  const survey = async () => {
    const ready = surveys.length > 1 ? surveys.shift()! : surveys[0]!;
    if (events.at(-1) !== ready.join()) events.push(ready.join());
    return { ready: new Set(ready), cluster: { members: names.map((name) => ({ peerUrls: [name] })) } };
  };
  const context = {
    invocation: {
      host: { now: () => nowMs, sleep: async (ms: number) => void (nowMs += ms) },
      flags: { number: () => 60_000 },
    },
    options: { allowsDowntime: false },
    wanted: { members: names.map((name) => ({ name, peerUrl: name })) },
    facts: new Map([['m1', { hashes: new Map(), record: { stage: 'founded' } }]]),
    shells: new Map([['one', { run }]]),
    cluster: { survey, isReady: async () => true },
  };
  return { deployment: new Deployment(context as unknown as DeploymentContext), events };
}

it('does not restart a member if the others have lost their quorum since the plan', async () => {
  const { deployment, events } = deploymentWith([['m1', 'm2']]);
  await expect(deployment.perform({ kind: 'restart', service })).rejects.toThrow('no longer have a quorum');
  expect(events).toEqual(['m1,m2']);
});

it('restarts it when they have their quorum again', async () => {
  const { deployment, events } = deploymentWith([['m1', 'm2'], names]);
  await deployment.perform({ kind: 'restart', service });
  expect(events).toEqual(['m1,m2', 'm1,m2,m3', 'restart_unit']);
});

it('never records that a founded cluster has not run', async () => {
  const { deployment, events } = deploymentWith([names]);
  const step = { kind: 'copy', service, files: new Map(), stage: 'copied', pending: undefined } as const;
  await expect(deployment.perform(step)).rejects.toThrow('forgets that its cluster may run');
  expect(events).toEqual([]);
});
