/*
 * The lifetimes of the certificates that a cluster folder issues.
 */
import type { X509Certificate } from 'node:crypto';
import { existsSync } from 'node:fs';
import type { Authority } from '../certificates/authority.js';
import { endOf, timeText } from '../certificates/chain.js';
import { DEFAULT_VALID_MS, UNTIL_CA_EXPIRES } from '../certificates/default-lifetimes.js';
import { issuedForMs } from '../certificates/renewal-time.js';
import { BROWSER_FILE } from './browser-files.js';
import type { ClusterFolder } from './cluster-folder.js';
import { ADMIN } from './names.js';

/** The default lifetime of the certificate of an application or a member. It may be {@link UNTIL_CA_EXPIRES}. */
export function applicationLifetimeMs({ state }: ClusterFolder, signer: number = state.signer): number {
  return state.longLived?.includes(signer) ? UNTIL_CA_EXPIRES : DEFAULT_VALID_MS;
}

/** The default lifetime of the certificate of a member or client that is in the folder. */
export function holderLifetimeMs(folder: ClusterFolder, name: string, signer?: number): number {
  // Earlier releases do not record people.
  const isPerson = name === ADMIN || folder.state.people?.includes(name) || existsSync(folder.at(name, BROWSER_FILE));
  return isPerson ? DEFAULT_VALID_MS : applicationLifetimeMs(folder, signer);
}

/**
 * Records the requested lifetimes that the CA's expiry shortens, because a certificate does not show them. Must be
 * called before the certificates are written.
 */
export async function recordLifetimes(
  folder: ClusterFolder,
  authority: Authority,
  requested: Iterable<readonly [name: string, validMs: number]>,
): Promise<void> {
  const endMs = Math.min(...authority.chain.map(endOf));
  const entries = [...requested]
    .filter(([, validMs]) => Date.now() + validMs > endMs)
    .map(([name, validMs]) => [name, validMs === UNTIL_CA_EXPIRES ? 'ca' : validMs] as const);
  if (entries.length === 0) return;
  const [end, all] = [timeText(endMs), folder.state.requestedLifetimes];
  await folder.update({ requestedLifetimes: { ...all, [end]: { ...all?.[end], ...Object.fromEntries(entries) } } });
}

/** The lifetime that was requested for a holder's certificate. */
export function requestedLifetimeMs({ state }: ClusterFolder, name: string, certificate: X509Certificate): number {
  const recorded = state.requestedLifetimes?.[timeText(endOf(certificate))]?.[name];
  if (recorded === 'ca') return UNTIL_CA_EXPIRES;
  return typeof recorded === 'number' ? recorded : issuedForMs(certificate);
}
