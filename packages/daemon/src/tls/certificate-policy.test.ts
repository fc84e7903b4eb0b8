import { X509Certificate } from 'node:crypto';
import { Authority, type CertificateOptions } from '@kontiki-tools/harness';
import { beforeAll, describe, expect, it } from 'vitest';
import { PeerCertificate } from './certificate.js';
import { type CertificatePolicy, rejectionReason } from './certificate-policy.js';
import { checkPeerAddress, type NameService } from './check-peer-address.js';
import { serialOf } from './revocations.js';

let authority: Authority;
beforeAll(async () => {
  authority = await Authority.create('test root');
});

async function certificateWith(options: CertificateOptions): Promise<PeerCertificate> {
  return new PeerCertificate(new X509Certificate((await authority.issue(options)).cert));
}

describe('the certificate policy', () => {
  const policy = (more: Partial<CertificatePolicy> = {}): CertificatePolicy => ({
    allowedNames: undefined,
    revoked: new Set(),
    nowMs: Date.now(),
    ...more,
  });

  it('rejects a certificate outside of its validity period', async () => {
    const certificate = await certificateWith({ untilMs: 60_000, fromMs: -60_000 });
    for (const [afterMs, good] of [
      [-120_000, false],
      [0, true],
      [120_000, false],
    ] as const) {
      expect(rejectionReason(certificate, policy({ nowMs: Date.now() + afterMs })) === undefined).toBe(good);
    }
  });

  it('rejects a revoked certificate', async () => {
    const certificate = await certificateWith({});
    const [serial] = certificate.serials;
    expect(rejectionReason(certificate, policy({ revoked: new Set([serial!]) }))).toContain('revoked');
    expect(rejectionReason(certificate, policy({ revoked: new Set([serialOf('01')]) }))).toBeUndefined();
  });

  it('compares the common name exactly', async () => {
    const allowed = policy({ allowedNames: { kind: 'common name', names: ['alice', 'bob'] } });
    for (const [commonName, good] of [
      ['alice', true],
      ['bob', true],
      ['Alice', false],
      ['alice,bob', false],
      ['аlice', false],
      ['alice\0', false],
      ['alice ', false],
      ['', false],
      [undefined, false],
    ] as const) {
      const certificate = await certificateWith(commonName === undefined ? {} : { commonName });
      expect(rejectionReason(certificate, allowed) === undefined, JSON.stringify(commonName)).toBe(good);
    }
  });

  it('compares host names with the SANs, not with the common name', async () => {
    const allowed = policy({ allowedNames: { kind: 'hostname', names: ['a.example', '10.0.0.1'] } });
    for (const [options, good] of [
      [{ names: ['a.example'] }, true],
      [{ names: ['*.Example'] }, true],
      [{ addresses: ['10.0.0.1'] }, true],
      [{ commonName: 'a.example' }, false],
      [{ names: ['b.a.example', '10.0.0.1'] }, false],
      [{ names: ['*', '*.a.example', 'a.*'] }, false],
    ] as const) {
      const certificate = await certificateWith(options);
      expect(rejectionReason(certificate, allowed) === undefined, JSON.stringify(options)).toBe(good);
    }
  });
});

describe('the address of a peer', () => {
  const unknown: NameService = {
    reverse: () => Promise.reject(new Error('ENOTFOUND')),
    lookup: () => Promise.reject(new Error('ENOTFOUND')),
  };
  const names: NameService = {
    reverse: async (address) => ({ '10.0.0.2': ['b.example.'], '10.0.0.3': ['c.b.example.'] })[address] ?? [],
    lookup: async (host) => (host === 'a.example' ? ['10.0.0.1'] : []),
  };

  it.each<[CertificateOptions, string, boolean, NameService?]>([
    [{}, '10.0.0.9', true, unknown],
    [{ addresses: ['10.0.0.1', '::1'] }, '10.0.0.1', true, unknown],
    [{ addresses: ['10.0.0.1', '::1'] }, '::1', true, unknown],
    [{ addresses: ['10.0.0.1'] }, '10.0.0.9', false],
    [{ names: ['a.example'] }, '10.0.0.1', true],
    [{ names: ['a.example'] }, '10.0.0.1', false, unknown],
    [{ names: ['a.example'] }, '10.0.0.2', false],
    [{ names: ['b.example'] }, '10.0.0.2', true],
    [{ names: ['*.example'] }, '10.0.0.2', true],
    [{ names: ['*.example'] }, '10.0.0.3', true],
    [{ names: ['*.example'] }, '10.0.0.1', false],
    [{ names: ['a.example'], addresses: ['10.0.0.9'] }, '10.0.0.1', true],
  ])('%j from %s: %s', async (options, address, good, service = names) => {
    expect((await checkPeerAddress(await certificateWith(options), address, service)) === undefined).toBe(good);
  });
});

describe('a certificate', () => {
  it('lists its host names, also those with special characters', async () => {
    const { hostnames, hasAddresses } = await certificateWith({ names: ['a.example', 'b, IP Address:10.0.0.1'] });
    expect(hostnames).toHaveLength(2);
    expect(hostnames[0]).toBe('a.example');
    expect(hasAddresses).toBe(false);
  });
});
