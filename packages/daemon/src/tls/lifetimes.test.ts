import { Authority } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import type { Credentials } from './credentials.js';
import { lifetimesOf } from './lifetimes.js';

function namesOf(cert: string, ca: readonly string[]): readonly string[] {
  const own = { cert: Buffer.from(cert), key: Buffer.of(), validFromMs: 0, validUntilMs: 0 };
  const credentials: Credentials = { own, dial: own, ca: Buffer.from(ca.join('\n')), revoked: new Set() };
  return lifetimesOf(credentials)
    .map(({ kind, name }) => `${kind} ${name}`)
    .sort();
}

it('has the certificate, its intermediate CAs and the trusted CAs, each once', async () => {
  const root = await Authority.create('root');
  const { cert } = await (await root.subordinate('middle')).issue({ commonName: 'm1' });
  expect(namesOf(cert, [root.certificate, root.certificate])).toEqual([
    'ca root',
    'certificate m1',
    'intermediate middle',
  ]);
});

it('leaves out the links above a trusted CA, which only lead to its predecessors', async () => {
  const latest = await (await (await Authority.create('first')).subordinate('second')).subordinate('third');
  const { cert } = await latest.issue({ commonName: 'm1' });
  expect(namesOf(cert, [latest.certificate])).toEqual(['ca third', 'certificate m1']);
});
