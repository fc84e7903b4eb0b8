import { expect, it } from 'vitest';
import type { PeerCertificate } from './certificate.js';
import { checkPeerAddress, type NameService } from './check-peer-address.js';

it('accepts a peer by one name of its certificate while the lookup of another hangs', async () => {
  const certificate: Partial<PeerCertificate> = { hostnames: ['gone.test', 'up.test'], hasAddresses: false };
  const names: NameService = {
    reverse: async () => [],
    lookup: (host) => (host === 'up.test' ? Promise.resolve(['192.0.2.1']) : new Promise(() => {})),
  };
  expect(await checkPeerAddress(certificate as PeerCertificate, '192.0.2.1', names)).toBeUndefined();
});
