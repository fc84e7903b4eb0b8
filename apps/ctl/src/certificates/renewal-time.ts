import type { X509Certificate } from 'node:crypto';
import { endOf } from './chain.js';
import { BACKDATED_MS } from './signing.js';

/** The time for which a certificate was issued, without the backdating. */
export function issuedForMs(certificate: X509Certificate): number {
  const spanMs = endOf(certificate) - Date.parse(certificate.validFrom);
  return spanMs > BACKDATED_MS ? spanMs - BACKDATED_MS : spanMs;
}

/** A certificate is due in the last third of its lifetime, before the alerts that start in the last quarter. */
export function isDue(certificate: X509Certificate, nowMs: number): boolean {
  return endOf(certificate) - nowMs < issuedForMs(certificate) / 3;
}
