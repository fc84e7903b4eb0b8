import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { ChainVerifier } from '@kontiki/daemon/tls';
import { NOW_MS } from './draft.js';
import type { Chain } from './generate.js';

/** For each chain, why Go rejects it, or an empty string. */
export function verdictsOfGo(chains: readonly Chain[]): readonly string[] {
  const encode = (all: readonly Buffer[]): string[] => all.map((each) => each.toString('base64'));
  const input = chains.map(({ trusted, sent, purpose }) => ({
    trusted: encode(trusted),
    sent: encode(sent),
    purpose,
    nowMs: NOW_MS,
  }));
  // With the options of `install-etcd.sh`, Go's cache already has the standard library.
  const output = execFileSync('go', ['run', '-trimpath', '-gcflags=all=-dwarf=false', 'verify.go'], {
    cwd: fileURLToPath(new URL('.', import.meta.url)),
    env: { ...process.env, GOTOOLCHAIN: 'local', CGO_ENABLED: '0' },
    input: JSON.stringify(input),
    encoding: 'utf8',
    maxBuffer: 2 ** 30,
  });
  return JSON.parse(output) as string[];
}

/** Why a member rejects the chain, or an empty string. */
export function ourVerdict({ trusted, sent, purpose }: Chain): string {
  let presented: X509Certificate[];
  try {
    presented = sent.map((each) => new X509Certificate(each));
  } catch {
    return 'OpenSSL ends the handshake';
  }
  const verifier = new ChainVerifier(Buffer.from(trusted.map(pemOf).join('')));
  const verdict = verifier.verify(presented, { purpose, nowMs: NOW_MS, isResumed: false });
  return verdict.kind === 'trusted' ? '' : verdict.reason;
}

export function pemOf(certificate: Buffer): string {
  const lines = certificate.toString('base64').replace(/.{1,64}/g, '$&\n');
  return `-----BEGIN CERTIFICATE-----\n${lines}-----END CERTIFICATE-----\n`;
}
