/** Writes the header blocks of requests. */
export interface RequestHead {
  readonly authority: string;
  readonly path: string;
  readonly scheme: 'http' | 'https';
  readonly token?: string | undefined;
}

/** Indexes in the static table, RFC 7541, appendix A. */
const AUTHORITY = 1;
const METHOD_POST = 3;
const PATH = 4;
const SCHEME = { http: 6, https: 7 } as const;
const CONTENT_TYPE = 31;
/** The first index of the dynamic table. */
const DYNAMIC = 62;

/**
 * The header block of gRPC requests as clients send it: the first one has literal fields that enter the dynamic table,
 * the later ones refer to them.
 *
 * @returns the block for the first request of a connection or for later ones
 */
export function requestHead({ authority, path, scheme, token }: RequestHead): (first: boolean) => Uint8Array {
  const fixed = [indexed(METHOD_POST), indexed(SCHEME[scheme])];
  const remembered = [
    remember(AUTHORITY, authority),
    remember(PATH, path),
    remember(CONTENT_TYPE, 'application/grpc'),
    remember('te', 'trailers'),
    ...(token === undefined ? [] : [remember('token', token)]),
  ];
  const first = Buffer.from([...fixed, ...remembered.flat()]);
  // The latest entry of the dynamic table has the lowest index, and pseudo-headers must come first.
  const later = Buffer.from([...fixed, ...remembered.map((_, i) => indexed(DYNAMIC + remembered.length - 1 - i))]);
  return (isFirst) => (isFirst ? first : later);
}

function indexed(index: number): number {
  return 0x80 | index;
}

/** A literal field that enters the dynamic table. @param name or its index in the static table */
function remember(name: number | string, value: string): number[] {
  const named = typeof name === 'number' ? [0x40 | name] : [0x40, ...text(name)];
  return [...named, ...text(value)];
}

/** @param value shorter than 127 bytes */
function text(value: string): number[] {
  return [value.length, ...Buffer.from(value, 'latin1')];
}
