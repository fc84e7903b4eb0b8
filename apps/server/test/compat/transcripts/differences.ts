/** The one list of differences between Kontiki's and etcd's transcripts, and the comparison that applies it. */

/**
 * What a client saw of one call, by aspect: `'header content-type'`, `'trailer grpc-status'`, `'messages'`. It holds
 * structure only, and nothing that depends on timing, frame sizes, ids or HPACK's choices.
 */
export type Transcript = Readonly<Record<string, string>>;

/** Transcripts by the name of their call. */
export type Transcripts = Readonly<Record<string, Transcript>>;

/** An aspect of a call in which the servers differ. A value is `undefined` if its transcript lacks the aspect. */
export interface Mismatch {
  readonly call: string;
  readonly aspect: string;
  readonly etcd: string | undefined;
  readonly kontiki: string | undefined;
}

export interface Difference {
  readonly title: string;
  /** Why it stays. */
  readonly reason: string;
  /** The transports on which it occurs. On each of them it must explain a mismatch, or it is stale. */
  readonly transports: readonly string[];
  explains(mismatch: Mismatch): boolean;
}

/** Transports: `grpc`, `grpc-js`, `grpc-proxy`. */
const GRPC_DIFFERENCES: readonly Difference[] = [];

// The differences of the JSON gateway.

/** Transports: `http/1`, `http/1 with TLS`, `http/2`, `websocket`. */
const HTTP_DIFFERENCES: readonly Difference[] = [
  {
    title: 'Status has the field `limits`',
    reason: 'It is an extension that `kontikictl` reads. Clients ignore unknown fields.',
    transports: ['http/1', 'http/1 with TLS', 'http/2', 'websocket'],
    explains: ({ call, aspect, etcd, kontiki }) =>
      call === 'Maintenance/Status success' && aspect === 'messages' && kontiki?.replace(' limits', '') === etcd,
  },
  {
    title: 'An observer that may not read the election gets an error',
    reason: 'etcd ends the stream without a message, so that its client cannot tell why.',
    transports: ['http/1', 'http/1 with TLS', 'http/2', 'websocket'],
    explains: ({ call }) => call === 'Election/Observe failure without a token',
  },
  {
    title: 'Responses have the header `Connection: keep-alive`',
    reason: 'Node adds it. It states the default of HTTP/1.1.',
    transports: ['http/1', 'http/1 with TLS'],
    explains: ({ aspect, etcd, kontiki }) =>
      aspect === 'header connection' && etcd === undefined && kontiki === 'keep-alive',
  },
  {
    title: 'A response that is in memory has a `Content-Length`',
    reason:
      'etcd omits it above a few kilobytes, for failed streams and for `TE: trailers`. Our clients may rely on it.',
    transports: ['http/1', 'http/1 with TLS', 'http/2'],
    explains: ({ aspect, etcd, kontiki }) =>
      (aspect === 'header content-length' && etcd === undefined) ||
      (aspect === 'header transfer-encoding' && kontiki === undefined),
  },
  {
    title: 'The line end of a long message is in the chunk of that message',
    reason: 'etcd sends it as a chunk of its own only above 2 KiB, so its clients must accept both forms.',
    transports: ['http/1', 'http/1 with TLS'],
    explains: ({ aspect, kontiki }) => aspect === 'a line end is a piece of its own' && kontiki === 'false',
  },
  {
    title: 'The gateway reports no metadata of an inner gRPC connection, except for the content type of a success',
    reason:
      "etcd's gateway is a gRPC client of its own server, and passes on that transport's headers and trailers. They " +
      'say nothing about the call, and differ between plaintext and TLS.',
    transports: ['http/1', 'http/1 with TLS', 'http/2'],
    explains: ({ call, aspect, kontiki }) =>
      kontiki === undefined &&
      (/^header grpc-metadata-(access-control-allow-\w+|trailer)$/.test(aspect) ||
        (call.includes(' failure') &&
          /^(header grpc-metadata-content-type|header trailer|trailer grpc-trailer-content-type)$/.test(aspect))),
  },
];

// The comparison.

const DIFFERENCES: readonly Difference[] = [...GRPC_DIFFERENCES, ...HTTP_DIFFERENCES];

/**
 * Compares all transcripts of one transport.
 *
 * @returns a line for each mismatch that the list does not explain and for each stale entry; a test expects none
 */
export function compareTranscripts(transport: string, etcd: Transcripts, kontiki: Transcripts): string[] {
  const listed = DIFFERENCES.filter(({ transports }) => transports.includes(transport));
  const mismatches = keysOf(etcd, kontiki).flatMap((call) =>
    keysOf(etcd[call], kontiki[call])
      .map((aspect): Mismatch => ({ call, aspect, etcd: etcd[call]?.[aspect], kontiki: kontiki[call]?.[aspect] }))
      .filter((mismatch) => mismatch.etcd !== mismatch.kontiki),
  );
  const unexplained = mismatches.filter((mismatch) => !listed.some((difference) => difference.explains(mismatch)));
  const stale = listed.filter((difference) => !mismatches.some((mismatch) => difference.explains(mismatch)));
  return [...unexplained.map(describe), ...stale.map(({ title }) => `stale on ${transport}: ${title}`)];
}

function keysOf(first: object = {}, second: object = {}): string[] {
  return Object.keys({ ...first, ...second });
}

function describe({ call, aspect, etcd, kontiki }: Mismatch): string {
  return `${call}, ${aspect}: etcd has ${JSON.stringify(etcd)}, Kontiki has ${JSON.stringify(kontiki)}`;
}
