import type { IncomingHttpHeaders } from 'node:http';
import { hexId, PEER_ROLES, type PeerProfile } from '@kontiki/cluster';

export const IDENTITY_HEADER = 'X-Kontiki-Identity';

/** Longer values are cut, because they are kept in memory and logged. */
const MAX_TEXT_LENGTH = 64;

/** Sent with every request and every response to a stream request. A peer may lack any of them. */
export function profileHeaders(profile: PeerProfile | undefined): Record<string, string> {
  const headers = {
    [IDENTITY_HEADER]: profile?.identity,
    'X-Kontiki-Origin': profile?.origin,
    'X-Kontiki-Cofounders': profile?.cofounders?.map((id) => hexId(id)).join(),
    'X-Kontiki-Role': profile?.role,
    'X-Kontiki-Revision': profile?.revision?.toString(),
    'X-Kontiki-Keys': profile?.keys?.toString(),
  };
  return Object.fromEntries(Object.entries(headers).flatMap(([name, value]) => (value ? [[name, value]] : [])));
}

/** Invalid values count as absent. */
export function parseProfile(id: bigint, headers: IncomingHttpHeaders): PeerProfile {
  const text = (name: string): string => String(headers[`x-kontiki-${name}`] ?? '');
  const count = (name: string): number | undefined => (/^\d{1,16}$/.test(text(name)) ? Number(text(name)) : undefined);
  const cofounders = text('cofounders').split(',');
  return {
    id,
    identity: text('identity').slice(0, MAX_TEXT_LENGTH) || undefined,
    origin: text('origin').slice(0, MAX_TEXT_LENGTH) || undefined,
    cofounders: cofounders.flatMap((hex) => (/^[0-9a-f]{1,16}$/.test(hex) ? BigInt(`0x${hex}`) : [])),
    role: PEER_ROLES.find((role) => role === text('role')),
    revision: count('revision'),
    keys: count('keys'),
  };
}
