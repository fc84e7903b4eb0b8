import { X509Certificate } from 'node:crypto';
import { rmSync } from 'node:fs';
import { expect, it } from 'vitest';
import { hasOpenssl, Workbench } from './workbench.js';

it.runIf(hasOpenssl)('OpenSSL reads the browser certificate, which names no user and is renewed', async () => {
  using bench = new Workbench();
  const succeeds = async (line: string): Promise<void> =>
    expect(await bench.ctl(`${line} --dir @/c`)).toMatchObject({ code: 0 });
  const open = (): string => bench.openssl('pkcs12 -in c/ann/browser.p12 -passin file:c/ann/browser.passphrase -nodes');
  await succeeds('cluster init m1=127.0.0.1');
  await succeeds('cert issue ann --person --no-login --offline --valid-for 1d');
  expect(open()).toContain('BEGIN PRIVATE KEY');
  expect(() => bench.openssl('pkcs12 -in c/ann/browser.p12 -passin pass: -nodes')).toThrow();
  const [first, passphrase] = [new X509Certificate(open()), bench.read('c/ann/browser.passphrase')];
  expect(first.subject).toBe('OU=ann');

  await succeeds('cert renew');
  expect(Date.parse(new X509Certificate(open()).validTo)).toBeGreaterThan(Date.parse(first.validTo) + 86_400_000);
  expect(bench.read('c/ann/browser.passphrase')).toBe(passphrase);

  rmSync(bench.at('c/ann/browser.passphrase'));
  await succeeds('cert renew ann');
  expect(open()).toContain('BEGIN PRIVATE KEY');
});
