/*
 * The answer of a member in each state, for each method and kind of caller. Clients see these answers and their order, so
 * a difference from `answers.txt` is a change of behaviour.
 */
import { election, health, kontiki, lock, rpc, type ServiceDefinition } from '@kontiki/proto';
import { methodsByHttpPath } from '@kontiki/proto/internal';
import { expect, it } from 'vitest';
import { rowOf } from './method-table.js';
import { ELECTION_MS, FakeMember } from './testing/fake-member.js';

const SERVICES: readonly ServiceDefinition[] = [
  ...[rpc.KVDefinition, rpc.WatchDefinition, rpc.LeaseDefinition, lock.LockDefinition, election.ElectionDefinition],
  ...[rpc.ClusterDefinition, rpc.MaintenanceDefinition, rpc.AuthDefinition, health.HealthDefinition],
  ...[kontiki.RebuildsDefinition, kontiki.UsageDefinition, kontiki.QuotasDefinition, kontiki.ClientsDefinition],
];
const METHODS = SERVICES.flatMap(({ name, methods }) =>
  Object.values(methods).map((method) => ({ ...method, name: `${name}.${method.name}` })),
);
const CALLERS = (['grpc', 'json', 'console', 'service'] as const).flatMap((origin) =>
  [false, true].map((requiresLeader) => ({ origin, requiresLeader, name: origin + (requiresLeader ? '+leader' : '') })),
);

const loseLeader = (elections: number) => (member: FakeMember) => {
  member.hasLeader = false;
  member.notify();
  return member.clock.advance(elections * ELECTION_MS);
};
const FACTS: Readonly<Record<string, (member: FakeMember) => unknown>> = {
  'catching up': (member) => (member.gateState = 'catching_up'),
  'others serve': (member) => (member.gateState = 'others_serve'),
  learner: (member) => (member.isLearner = true),
  'only voter': (member) => (member.isOnlyVoter = true),
  corrupt: (member) => member.troubles.add('corruption'),
  'files lost': (member) => member.troubles.add('files_lost'),
  electing: loseLeader(0),
  'no leader for 1 election': loseLeader(1),
  'no leader for 3 elections': loseLeader(3),
  'no leader for 30 s': loseLeader(30),
  behind: (member) => (member.isBehind = true),
  'read replica': (member) => (member.isLearner = member.isReadReplica = true),
  'no room': (member) => member.beginWait('room'),
  'not current': (member) => member.beginWait('barrier'),
  'loading a snapshot': (member) => member.beginWait('snapshot'),
};
const STATES: readonly (readonly string[])[] = [
  ...Object.keys(FACTS).map((fact) => [fact]),
  ['only voter', 'corrupt'],
  ['only voter', 'files lost'],
  ['corrupt', 'files lost'],
  ['others serve', 'corrupt'],
  ['others serve', 'learner'],
  ['catching up', 'learner', 'corrupt'],
  ['learner', 'files lost'],
  ['corrupt', 'no leader for 3 elections'],
  ['behind', 'electing'],
  ['behind', 'no leader for 3 elections'],
  ['behind', 'read replica'],
  ['read replica', 'no leader for 30 s'],
  ['only voter', 'no leader for 30 s'],
  ['no room', 'no leader for 1 election'],
  ['no room', 'electing', 'not current', 'loading a snapshot'],
];

/** For each caller and method: what becomes of a call that was open before, and of a new one. */
async function answersIn(facts: readonly string[]): Promise<string[][]> {
  const member = new FakeMember();
  const openAll = () => CALLERS.flatMap((caller) => METHODS.map((method) => member.open(method, caller)));
  const before = openAll();
  for (const fact of facts) await FACTS[fact]!(member);
  member.notify();
  await member.clock.advance(0);
  const calls = openAll();
  await member.clock.advance(0);
  const atOnce = calls.map(({ state }) => state);
  await member.clock.advance(ELECTION_MS / 2);
  const waited = calls.map(({ state }, i): string => (state === atOnce[i] ? '' : 'after a delay: '));
  // The waits end in this order, so the answer names the last one that a call has.
  for (const wait of ['room', 'leader', 'barrier', 'snapshot'] as const) {
    await member.clock.advance(0);
    const waiting = calls.map(({ state }) => state === 'waiting');
    if (wait !== 'leader') member.waits.get(wait)?.resolve();
    else member.hasLeader = true;
    member.notify();
    await member.clock.advance(0);
    for (const [i, { state }] of calls.entries()) if (waiting[i] && state !== 'waiting') waited[i] = `after ${wait}: `;
  }
  const answers = calls.map(
    ({ state }, i) => waited[i] + state + (before[i]!.state === 'served' ? '' : ` | open: ${before[i]!.state}`),
  );
  return CALLERS.map((_, i) => answers.slice(i * METHODS.length, (i + 1) * METHODS.length));
}

function groupBy<T>(items: readonly T[], keyOf: (item: T, index: number) => string): [string, T[]][] {
  return [...Map.groupBy(items, keyOf)];
}

it('gives the recorded answers', async () => {
  const answers = await Promise.all(STATES.map(answersIn));
  const groups = groupBy(METHODS, (_, i) => answers.map((state) => state.map((caller) => caller[i])).join());
  const lines = ['Methods with equal answers. The first stands for its group below.'];
  for (const [, methods] of groups) lines.push(`  ${methods.map(({ name }) => name).join(' ')}`);
  const firsts = groups.map(([, methods]) => methods[0]!);
  for (const [s, facts] of STATES.entries()) {
    lines.push('', facts.join(', '));
    for (const [, callers] of groupBy(CALLERS, (_, c) => answers[s]![c]!.join())) {
      lines.push(`  ${callers.map(({ name }) => name).join(' ')}`);
      const ofCaller = answers[s]![CALLERS.indexOf(callers[0]!)]!;
      for (const [answer, methods] of groupBy(firsts, (method) => ofCaller[METHODS.indexOf(method)]!)) {
        if (answer === 'served') continue;
        lines.push(`    ${answer}`, `      ${methods.map(({ name }) => name).join(' ')}`);
      }
    }
  }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('answers.txt');
});

it('has a row for each method of the JSON gateway', () => {
  for (const path of methodsByHttpPath().values()) expect(rowOf(path)).toBeDefined();
});
