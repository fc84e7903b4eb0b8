import { noopLogger } from '@kontiki/std';
import fc from 'fast-check';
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
])('a member that %s is %s, whatever else holds', (_, state, given) => {
  fc.assert(fc.property(anyFacts, (facts) => void expect(gateStateOf({ ...facts, ...given })).toBe(state)));
});

it('a member that must enable authentication never serves', () => {
  fc.assert(
    fc.property(anyFacts, (facts) => {
      const otherwise = gateStateOf(facts);
      expect(gateStateOf({ ...facts, mustEnableAuth: true })).toBe(
        otherwise === 'serving' ? 'enabling_auth' : otherwise,
      );
    }),
  );
});

it('the gate names its state until it opens, and then stays open', () => {
  fc.assert(
    fc.property(fc.array(anyFacts), (history) => {
      const gate = new ClientGate(noopLogger);
      let wasServing = false;
      for (const facts of history) {
        gate.update(facts);
        wasServing ||= gateStateOf(facts) === 'serving';
        expect(gate.isOpen).toBe(wasServing);
        expect(gate.refusal).toEqual(wasServing ? undefined : expect.stringContaining(gateStateOf(facts)));
      }
    }),
  );
});
