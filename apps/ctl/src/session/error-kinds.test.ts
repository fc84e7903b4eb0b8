import { errors } from '@kontiki/proto';
import { expect, it } from 'vitest';
import { CallError, toCallError } from './call-error.js';
import { failedWith } from './error-kinds.js';

it("recognizes each of etcd's errors from a member, through etcd's proxy, and as the cancel reason of a watch", () => {
  for (const known of Object.values(errors.etcdErrors)) {
    const { name, code, message } = known;
    const calls = [code, errors.GrpcCode.Unknown].map((grpcCode) => toCallError({ grpcCode, message }));
    for (const error of [...calls, new CallError(errors.describe(known))]) {
      expect([failedWith(error, name), error.status], error.message).toEqual([true, errors.codeName(code)]);
    }
  }
});

it('classifies other errors by their status, and never by words in their text', () => {
  const error = toCallError({ grpcCode: errors.GrpcCode.Unimplemented, message: 'permission denied, timed out' });
  expect(failedWith(error, 'unimplemented')).toBe(true);
  expect(failedWith(error, 'needs-login', 'timed-out')).toBe(false);
  expect(failedWith(new Error('open client.key: permission denied'), 'needs-login')).toBe(false);
});

it('finds the failed call that has caused an error', () => {
  const error = new Error('cannot back up', { cause: CallError.of('UserEmpty') });
  expect(failedWith(error, 'needs-login')).toBe(true);
  expect(failedWith(error, 'wrong-credentials')).toBe(false);
});
