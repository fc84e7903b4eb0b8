import { expect, it } from 'vitest';
import type { Service } from '../plan/model.js';
import { Performer, type PerformerContext } from './performer.js';

const names = ['m1', 'm2', 'm3'];
const service = { role: 'member', name: 'm1', machine: 'one' } as Service;

interface Behaviour {
  /** The active alarms, by the number of restarts so far. */
  readonly alarms?: readonly (readonly string[])[];
  /** What systemd shows after a restart, one after the other. The last one stays. */
  readonly units?: string[];
}

/** A deployment to m1. Each survey finds the next list of ready members, and the last one stays. */
function deploymentWith(surveys: string[][], { alarms = [[]], units = ['ActiveState=active'] }: Behaviour = {}) {
  const [events, output]: [string[], string[]] = [[], []];
  const restarts = () => events.filter((each) => each === 'restart_unit').length;
  let nowMs = 0;
  const run = async (script: string) => {
    const call = script.split('\n').at(-1)!;
    if (!call.startsWith('unit_state')) events.push(call.split(' ')[0]!);
    if (call.startsWith('answer can_connect')) return Buffer.from(`${btoa('yes')}\n\n`);
    const unit = restarts() > 0 && units.length > 1 ? units.shift() : units[0];
    return Buffer.from(`${unit}\nInvocationID=p${restarts()}`);
  };
  const survey = async () => {
    const ready = surveys.length > 1 ? surveys.shift()! : surveys[0]!;
    if (events.at(-1) !== ready.join()) events.push(ready.join());
    return {
      ready: new Set(ready),
      cluster: { members: names.map((name) => ({ peerUrls: [`https://${name}:2380`] })) },
    };
  };
  const pending = alarms.length > 1 ? { previousConfig: 'initial-cluster-state: existing' } : undefined;
  const usage = async () => new Map([['m1', { alarms: alarms[restarts()] ?? [] }]]);
  const context = {
    site: {
      host: {
        now: () => nowMs,
        sleep: async (ms: number) => void (nowMs += ms),
        stdout: { write: (text: string) => output.push(text) },
      },
      waitMs: 60_000,
      shells: new Map([['one', { run }]]),
      cluster: { survey, usage, problems: new Map(), isReady: async () => true },
    },
    options: { allowsDowntime: false },
    wanted: { members: names.map((name) => ({ name, peerUrl: `https://${name}:2380` })) },
    facts: new Map([['m1', { hashes: new Map(), record: { stage: 'founded', pending } }]]),
  };
  return { deployment: new Performer(context as unknown as PerformerContext, 'd1'), events, output };
}

it('does not restart a member if the others have lost their quorum since the plan', async () => {
  const { deployment, events, output } = deploymentWith([['m1', 'm2']]);
  await expect(deployment.perform({ kind: 'restart', service })).rejects.toThrow('no longer have a quorum');
  expect(events).toEqual(['m1,m2']);
  expect(output[0]).toContain('Waiting for the members other than m1 to have a quorum');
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

it('stops at a new alarm, and puts the previous settings back', async () => {
  const { deployment } = deploymentWith([names], { alarms: [[], ['NOSPACE']] });
  await expect(deployment.perform({ kind: 'restart', service })).rejects.toThrow(
    /NOSPACE.*\n.*previous settings again/,
  );
});

it('continues in spite of an alarm that was active before', async () => {
  const { deployment } = deploymentWith([names], { alarms: [['NOSPACE'], ['NOSPACE']] });
  await expect(deployment.perform({ kind: 'restart', service })).resolves.toEqual([]);
});

it('says what a start waits for, and names the peer port if systemd ends a member without a quorum', async () => {
  const starting = Array<string>(60).fill('ActiveState=activating\nStatusText=waiting for a quorum');
  const units = [...starting, 'ActiveState=deactivating\nStatusText=stopping', 'SubState=auto-restart'];
  const { deployment, output } = deploymentWith([names], { units });
  await expect(deployment.perform({ kind: 'start', services: [service], awaited: [] })).rejects.toThrow(
    /cannot connect to https:\/\/m3:2380\. .*firewall/,
  );
  expect(output[0]).toContain('Waiting for m1 to be ready: waiting for a quorum');
});
