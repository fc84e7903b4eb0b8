import { errors } from '@kontiki/proto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decideRetry, type Failure, outcomeOf } from './retry.js';

const of = (name: errors.ErrorName, unsent = false): Failure => {
  const { code, message } = errors.rpcError(name);
  return { grpcCode: code, message, notProcessed: unsent };
};
const write = { isRepeatable: false, attempts: 1, attemptsMax: 10, endpoints: 3, leftMs: 1_000 };
const backoff = { baseMs: 50, maxMs: 2_000 };

const failure: fc.Arbitrary<Failure> = fc.oneof(
  fc.record({ grpcCode: fc.nat(16), message: fc.string(), notProcessed: fc.boolean() }),
  fc.constantFrom(...(Object.keys(errors.etcdErrors) as errors.ErrorName[])).map((name) => of(name)),
);

describe('a failed call', () => {
  it.each<[errors.ErrorName, string]>([
    ['NoLeader', 'refused'],
    ['RequestTooManyRequests', 'refused'],
    ['Timeout', 'lost'],
    ['LeaderChanged', 'lost'],
    ['Stopped', 'lost'],
    ['ContextDeadlineExceeded', 'lost'],
    ['InvalidAuthToken', 'stale-token'],
    ['PermissionDenied', 'answered'],
    ['NoSpace', 'answered'],
    ['LeaseNotFound', 'answered'],
  ])('with %s is %s', (name, outcome) => expect(outcomeOf(of(name))).toBe(outcome));

  it("may have been applied if it has timed out behind etcd's proxy", () => {
    expect(decideRetry({ ...of('Timeout'), grpcCode: 2 }, write, backoff, 0)).toMatchObject({ code: 'MAYBE_APPLIED' });
  });

  it('is not CANCELED if the server has cancelled it', () => {
    const read = { ...write, isRepeatable: true, leftMs: 0 };
    expect(decideRetry(of('ContextCanceled'), read, backoff, 0)).toMatchObject({ code: 'UNAVAILABLE' });
  });

  it('goes from a learner to another endpoint, if there is one', () => {
    const decide = (endpoints: number) =>
      decideRetry(of('NotSupportedForLearner'), { ...write, endpoints }, backoff, 0);
    expect([decide(2).kind, decide(1).kind]).toEqual(['again', 'over']);
  });

  it('is retried if it was never sent, also for writes', () => {
    expect(decideRetry(of('Stopped', true), write, backoff, 0.5)).toEqual({ kind: 'again', delayMs: 0 });
  });

  it('is never retried if it is a write that may have been applied', async () => {
    await fc.assert(
      fc.property(failure, fc.double({ min: 0, max: 0.999, noNaN: true }), (failed, chance) => {
        const decision = decideRetry(failed, write, backoff, chance);
        if (outcomeOf(failed) === 'lost') expect(decision).toEqual({ kind: 'over', code: 'MAYBE_APPLIED' });
        else expect(decision).not.toMatchObject({ code: 'MAYBE_APPLIED' });
      }),
    );
  });

  it('respects its timeout and maximum attempts, and tries every server before a delay', async () => {
    await fc.assert(
      fc.property(failure, fc.integer({ min: 1, max: 5 }), fc.nat(10_000), (failed, endpoints, timeoutMs) => {
        let leftMs = timeoutMs;
        for (let attempts = 1; ; attempts++) {
          const call = { isRepeatable: true, attempts, attemptsMax: 20, endpoints, leftMs };
          const decision = decideRetry(failed, call, backoff, 0.9);
          if (decision.kind !== 'again') break;
          expect(attempts).toBeLessThan(20);
          if (attempts < endpoints) expect(decision.delayMs).toBe(0);
          leftMs -= decision.delayMs;
          expect(leftMs).toBeGreaterThan(0);
        }
      }),
    );
  });
});
