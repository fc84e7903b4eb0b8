import { X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { PeerCertificate } from './certificate.js';
import { selfSigned, selfSignedFiles } from './self-signed.js';

const isWindows = process.platform === 'win32';

const NOW = Date.parse('2026-05-04T03:02:01Z');
const YEAR_MS = 365 * 86_400_000;
const read = (pem: string): PeerCertificate => new PeerCertificate(new X509Certificate(pem));

describe('a self-signed certificate', () => {
  it('is valid for its hosts only', async () => {
    const host = fc.oneof(fc.ipV4(), fc.ipV6(), fc.domain());
    await fc.assert(
      fc.property(fc.uniqueArray(host, { maxLength: 4 }), (hosts) => {
        const certificate = read(selfSigned({ hosts, years: 1, nowMs: NOW }).cert);
        expect(hosts.filter((each) => !certificate.isFor(each))).toEqual([]);
        expect([certificate.isFor('elsewhere.invalid'), certificate.isFor('192.0.2.77')]).toEqual([false, false]);
      }),
      { numRuns: 50 },
    );
  });

  it('expires in the last year that a certificate can name, at the latest', () => {
    const { cert } = selfSigned({ hosts: [], years: Number.MAX_SAFE_INTEGER, nowMs: NOW });
    expect(new X509Certificate(cert).validTo).toContain('9999');
  });

  it('is signed with its own key and valid for the requested time, also beyond 2049', () => {
    for (const years of [1, 100]) {
      const { cert, key } = selfSigned({ hosts: ['localhost'], years, nowMs: NOW });
      const certificate = new X509Certificate(cert);
      expect(certificate.verify(certificate.publicKey)).toBe(true);
      expect(certificate.ca).toBe(false);
      expect(key).toContain('PRIVATE KEY');
      const at = [NOW - 1000, NOW, NOW + years * YEAR_MS, NOW + years * YEAR_MS + 1000];
      expect(at.map((ms) => read(cert).isValidAt(ms))).toEqual([false, true, true, false]);
    }
  });
});

describe('its files', () => {
  let directory: string;
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'kontiki-self-signed-'));
  });
  afterEach(() => rmSync(directory, { recursive: true }));

  it('are kept while they are valid, then replaced', async () => {
    const options = { hosts: ['127.0.0.1'], years: 1, nowMs: NOW };
    const place = join(directory, 'fixtures', 'client');
    const { certFile, keyFile } = await selfSignedFiles(place, options);
    const first = readFileSync(certFile, 'utf8');
    if (!isWindows) expect([statSync(place).mode & 0o777, statSync(keyFile).mode & 0o777]).toEqual([0o700, 0o600]);
    const again = async (change: object): Promise<boolean> => {
      await selfSignedFiles(place, { ...options, ...change });
      const same = readFileSync(certFile, 'utf8') === first;
      if (!same) writeFileSync(certFile, first);
      return same;
    };
    expect(await again({})).toBe(true);
    expect(await again({ nowMs: NOW + YEAR_MS / 2 })).toBe(true);
    expect(await again({ nowMs: NOW + YEAR_MS - 86_400_000 })).toBe(false);
    expect(await again({ hosts: ['127.0.0.1', 'localhost'] })).toBe(false);
    writeFileSync(certFile, 'nothing');
    expect(await again({})).toBe(false);
  });
});
