/*
 * The stored form of a quota: the name of a role without permissions.
 *
 *   kontiki-quota:team-a/?generation=2&max-bytes=1048576&max-keys=1000
 *
 * Bytes of the prefix other than letters, digits and `/._-` are percent-encoded. Limits of 0 are left out.
 */
import type { Key } from '@kontiki/mvcc';
import type { kontiki } from '@kontiki/proto';

export type Limits = Readonly<Omit<kontiki.Quota, 'prefix'>>;

export interface QuotaRecord {
  readonly role: string;
  readonly prefix: Key;
  readonly generation: number;
  readonly limits: Limits;
}

const ROLE_PREFIX = 'kontiki-quota:';

/** The names of the limits in roles, flags and metrics. */
export const LIMIT_NAMES: ReadonlyMap<keyof Limits, string> = new Map([
  ['maxBytes', 'max-bytes'],
  ['maxKeys', 'max-keys'],
  ['maxWrites', 'max-writes'],
  ['maxWriteBytes', 'max-write-bytes'],
]);

export function encodePrefix(prefix: Key): string {
  return prefix.replace(/[^\w/.-]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`);
}

export function encodeRecord({ prefix, generation, limits }: Omit<QuotaRecord, 'role'>): string {
  const fields = [...LIMIT_NAMES].map(([limit, name]) => (limits[limit] > 0 ? `&${name}=${limits[limit]}` : ''));
  return `${ROLE_PREFIX}${encodePrefix(prefix)}?generation=${generation}${fields.join('')}`;
}

/** @returns `undefined` for an ordinary role: any name that {@link encodeRecord} does not produce */
export function decodeRecord(role: string): QuotaRecord | undefined {
  if (!role.startsWith(ROLE_PREFIX)) return undefined;
  const [encoded = '', query] = role.slice(ROLE_PREFIX.length).split('?');
  const fields = new URLSearchParams(query);
  const prefix = encoded.replace(/%([0-9a-f]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
  const generation = Number(fields.get('generation'));
  const limits = { maxBytes: 0, maxKeys: 0, maxWrites: 0, maxWriteBytes: 0 };
  for (const [limit, name] of LIMIT_NAMES) limits[limit] = Number(fields.get(name));
  const record = { role, prefix, generation, limits };
  const isValid = prefix !== '' && generation > 0 && [generation, ...Object.values(limits)].every(Number.isSafeInteger);
  return isValid && encodeRecord(record) === role ? record : undefined;
}

/** Orders by prefix, and the records of one prefix from the newest to the oldest. */
export function compareRecords(a: QuotaRecord, b: QuotaRecord): number {
  if (a.prefix !== b.prefix) return a.prefix < b.prefix ? -1 : 1;
  return b.generation - a.generation || Number(a.role < b.role) - Number(a.role > b.role);
}

/** The records that apply, in order. There are others only after concurrent or interrupted changes. */
export function effectiveRecords(records: Iterable<QuotaRecord>): readonly QuotaRecord[] {
  const effective: QuotaRecord[] = [];
  for (const record of [...records].sort(compareRecords)) {
    if (effective.length === 0 || !record.prefix.startsWith(effective.at(-1)!.prefix)) effective.push(record);
  }
  return effective;
}
