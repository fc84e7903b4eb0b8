import { errors } from '@kontiki/proto';
import { expect, it } from 'vitest';
import { classify, ERROR_TABLE } from './error-table.js';
import { EtcdError } from './errors.js';

const ALL = Object.values(errors.etcdErrors);

it('an error of etcd has the same class behind its proxy, which drops the status', () => {
  for (const { code, message } of ALL) expect(classify(errors.GrpcCode.Unknown, message)).toBe(classify(code, message));
});

it("what etcd's Go client retries is transient, and the same errors renew the token", () => {
  // Its isHaltErr, isSafeRetry and shouldRefreshToken, in 3.7.
  const { Unavailable, Internal } = errors.GrpcCode;
  const retried = ALL.filter(
    ({ code, name }) => code === Unavailable || code === Internal || name === 'NotSupportedForLearner',
  );
  expect(retried.filter(({ code, message }) => !classify(code, message).isTransient)).toEqual([]);
  const renewing = ALL.filter(({ code, message }) => classify(code, message).outcome === 'stale-token');
  expect(renewing.map(({ name }) => name).sort()).toEqual(['AuthOldRevision', 'InvalidAuthToken', 'UserEmpty']);
});

it('every retryable code is transient', () => {
  expect(ERROR_TABLE.filter(({ code, isTransient }) => new EtcdError(code, '').retryable && !isTransient)).toEqual([]);
});
