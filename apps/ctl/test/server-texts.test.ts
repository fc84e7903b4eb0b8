import { AT_MEMORY_BUDGET } from '@kontiki/daemon/grpc';
import { errors } from '@kontiki/proto';
import { isRefusal, isServerError } from '@kontiki/transfer';
import { expect, it } from 'vitest';

it.each(['Compacted', 'NoSpace', 'PermissionDenied', 'RequestTooLarge', 'TooManyOps'] as const)(
  'an action on many keys recognizes the error %s',
  (name) => {
    const { message } = errors.etcdErrors[name];
    expect([isServerError(new Error(message), name), isRefusal(message)]).toEqual([true, true]);
  },
);

it('an action on many keys takes a lack of memory for a refusal', () => {
  expect(isRefusal(AT_MEMORY_BUDGET)).toBe(true);
});
