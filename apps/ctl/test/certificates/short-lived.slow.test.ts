import { expect, it, onTestFinished, vi } from 'vitest';
import { Authority } from '../../src/certificates/authority.js';

it('a certificate that expires while it is signed is not blamed on the CA', async () => {
  const authority = await Authority.create({ renewal: 'renew the CA', warn: () => {} });
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const issuing = authority.issue({ CN: 'alice' }, { hosts: [], usages: ['client'] }, 2000);
  vi.setSystemTime(Date.now() + 5000);
  expect((await issuing).cert).toContain('BEGIN CERTIFICATE');
});
