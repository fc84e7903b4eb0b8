import { noopLogger } from '@kontiki/std';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ClientGate, type GateFacts, gateStateOf } from './client-gate.js';

const HOUR_MS = 3_600_000;
const duration = fc.constantFrom(0, 100, HOUR_MS);
const anyFacts = fc.record<GateFacts>({
  hasCaughtUp: fc.boolean(),
  hasJoinedBefore: fc.boolean(),
  hasReplayed: fc.boolean(),
  hasStorageTrouble: fc.boolean(),
  mustEnableAuth: fc.constant(false),
  uptimeMs: duration,
  leaderlessMs: fc.option(duration, { nil: undefined }),
});
const restarted = { hasCaughtUp: false, hasJoinedBefore: true, hasReplayed: true, hasStorageTrouble: false };

it.each([
  ['has caught up', 'serving', { hasCaughtUp: true }],
  ['has never caught up', 'joining', { hasCaughtUp: false, hasJoinedBefore: false }],
  ['replays its log', 'catching_up', { ...restarted, hasReplayed: false }],
  ['is behind a leader', 'catching_up', { ...restarted, leaderlessMs: undefined }],
  ['has just lost its leader', 'waiting_for_leader', { ...restarted, leaderlessMs: 0 }],
  ['has data but no quorum', 'serving', { ...restarted, leaderlessMs: HOUR_MS }],
  ['has data on a failing disk', 'serving', { hasJoinedBefore: true, hasStorageTrouble: true, uptimeMs: HOUR_MS }],
])('a member that %s is %s, whatever else holds', async (_, state, given) => {
  await fc.assert(fc.property(anyFacts, (facts) => void expect(gateStateOf({ ...facts, ...given })).toBe(state)));
});

it('a member that must enable authentication never serves', async () => {
  await fc.assert(
    fc.property(anyFacts, (facts) => {
      const otherwise = gateStateOf(facts);
      expect(gateStateOf({ ...facts, mustEnableAuth: true })).toBe(
        otherwise === 'serving' ? 'enabling_auth' : otherwise,
      );
    }),
  );
});

it('the gate follows lasting facts until the member has caught up, and then stays open', async () => {
  await fc.assert(
    fc.property(fc.array(anyFacts), (history) => {
      const gate = new ClientGate(noopLogger);
      let isFinal = false;
      for (const [hour, drawn] of history.entries()) {
        const facts = { ...drawn, uptimeMs: hour * HOUR_MS };
        gate.update(facts);
        isFinal ||= facts.hasCaughtUp && !facts.mustEnableAuth;
        expect(gate.state).toBe(isFinal ? 'serving' : gateStateOf(facts));
        expect(gate.refusal).toEqual(gate.isOpen ? undefined : expect.stringContaining(gate.state));
      }
    }),
  );
});

it('a member that has opened without a quorum keeps its clients during a short catch-up', () => {
  const gate = new ClientGate(noopLogger);
  const facts = { ...restarted, mustEnableAuth: false };
  gate.update({ ...facts, uptimeMs: HOUR_MS, leaderlessMs: HOUR_MS });
  gate.update({ ...facts, uptimeMs: HOUR_MS + 1, leaderlessMs: undefined });
  expect(gate.isOpen).toBe(true);
});

it('evidence that others serve changes only the state of an open member that cannot serve', async () => {
  await fc.assert(
    fc.property(anyFacts, fc.boolean(), fc.boolean(), (drawn, isOutOfService, isLeader) => {
      const facts = { ...drawn, isOutOfService, isLeader };
      const without = gateStateOf(drawn);
      const isSick = isOutOfService || (!facts.hasCaughtUp && !isLeader);
      expect(gateStateOf(facts)).toBe(without);
      expect(gateStateOf({ ...facts, othersServe: true })).toBe(
        without === 'serving' && isSick ? 'others_serve' : without,
      );
    }),
  );
});

it('a member that has caught up leaves its clients only while its data is unusable and others serve', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(anyFacts, fc.boolean(), fc.boolean())), (history) => {
      const gate = new ClientGate(noopLogger);
      let announced = gate.state;
      gate.onChange(() => (announced = gate.state));
      gate.update({ ...restarted, hasCaughtUp: true, mustEnableAuth: false, uptimeMs: 0, leaderlessMs: undefined });
      for (const [facts, isOutOfService, othersServe] of history) {
        gate.update({ ...facts, isOutOfService, othersServe });
        expect(announced).toBe(isOutOfService && othersServe ? 'others_serve' : 'serving');
        expect(gate.isOpen).toBe(true);
      }
    }),
  );
});
