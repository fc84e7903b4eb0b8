import type { HttpRequest } from '@kontiki/daemon/http';
import { expect, it } from 'vitest';
import { clientLimitsOf } from '../config/client-limits.js';
import { options } from '../testing/parse-options.js';
import { limitsHandler } from './limits.js';

it('shows each limit with its flag, its value and its error', async () => {
  const limits = clientLimitsOf(options(['--max-txn-ops=7', '--quota-backend-bytes=-1']));
  const { body } = await limitsHandler(limits)({ method: 'GET' } as HttpRequest);
  expect(JSON.parse(String(body))).toMatchObject({
    'max-txn-ops': { value: 7, error: 'etcdserver: too many operations in txn request' },
    'quota-backend-bytes': { value: null, error: 'etcdserver: mvcc: database space exceeded' },
    'open-calls': { value: 65_536, error: 'etcdserver: too many requests' },
    watchers: { value: null, error: null },
  });
});
