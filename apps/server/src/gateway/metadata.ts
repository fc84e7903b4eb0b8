import type { HttpRequest } from '@kontiki/daemon/http';

const FORWARDED = 'grpc-metadata-';

const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}(?:==)?|[A-Za-z0-9+/]{3}=?)?$/;

/**
 * The gRPC metadata of a request: `authorization`, and all headers with the prefix `Grpc-Metadata-`. A browser may
 * not send such headers, so it requires a leader with the query parameter `hasleader`.
 *
 * @throws Error if the value of a header whose name ends in `-bin` is not valid base64
 */
export function metadataOf(headers: HttpRequest['headers'], query?: HttpRequest['query']): ReadonlyMap<string, string> {
  const metadata = new Map<string, string>();
  if (query?.get('hasleader') === 'true') metadata.set('hasleader', 'true');
  for (const [name, value] of Object.entries(headers)) {
    if (!name.startsWith(FORWARDED)) continue;
    const text = String(value);
    const isBinary = name.endsWith('-bin');
    if (isBinary && !BASE64.test(text)) throw new Error(`invalid binary header ${name}: illegal base64 data`);
    metadata.set(name.slice(FORWARDED.length), isBinary ? Buffer.from(text, 'base64').toString('latin1') : text);
  }
  // etcd expects the bare token; many HTTP libraries always send a scheme.
  if (headers.authorization !== undefined)
    metadata.set('authorization', headers.authorization.replace(/^bearer +/i, ''));
  return metadata;
}

const UNIT_MS: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1000, m: 1, u: 1e-3, n: 1e-6 };

/** Parses a `Grpc-Timeout`. @returns milliseconds, possibly negative; Infinity if absent or 0; `undefined` if invalid */
export function timeoutMsOf(header: string | undefined): number | undefined {
  if (header === undefined || header === '') return Number.POSITIVE_INFINITY;
  const [, digits, unit] = /^([+-]?\d{1,18})([HMSmun])$/.exec(header) ?? [];
  return digits === undefined ? undefined : Number(digits) * UNIT_MS[unit!]! || Number.POSITIVE_INFINITY;
}
