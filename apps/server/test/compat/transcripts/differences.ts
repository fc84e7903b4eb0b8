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

const ALL_GRPC: readonly string[] = ['grpc', 'grpc-js', 'grpc-proxy'];

/** Calls use the transports of {@link ALL_GRPC}, and imperfect clients `frames to builtin` and `frames to grpc-js`. */
const GRPC_DIFFERENCES: readonly Difference[] = [
  {
    title: 'responses name the compressions that requests may use',
    reason: 'Earlier releases send the header, and clients may decide by it whether to compress.',
    transports: ALL_GRPC,
    explains: ({ aspect, etcd }) => aspect === 'header grpc-accept-encoding' && etcd === undefined,
  },
  {
    title: 'the response to a compressed request is not compressed',
    reason:
      'Each message says whether it is compressed, and compressing would block the thread that serves all clients.',
    transports: ALL_GRPC,
    explains: ({ aspect, etcd }) => aspect === 'header grpc-encoding' && etcd === 'gzip',
  },
  {
    title: 'RangeStream divides a range into other messages',
    reason:
      'etcd adapts a number of keys as it goes. A limit in bytes bounds the memory, and clients merge the messages.',
    transports: ALL_GRPC,
    explains: ({ call, aspect, kontiki }) =>
      /^KV\/RangeStream (large|burst)/.test(call) && aspect === 'messages' && /^[1-9]$/.test(kontiki ?? ''),
  },
  {
    title: 'a refused Observe ends with its error',
    reason: 'etcd drops the error and reports success, so that the client cannot tell why it sees no leader.',
    transports: ALL_GRPC,
    explains: ({ call, aspect }) =>
      call === 'Election/Observe without a token' && /^header grpc-(status|message)$/.test(aspect),
  },
  {
    title: 'the proxy answers MemberList itself, to any client',
    reason: 'It lists only its own address, as the proxy of etcd does. The comparison is with an etcd member.',
    transports: ['grpc-proxy'],
    explains: ({ call }) => call === 'Cluster/MemberList failure without a token',
  },
  {
    title: 'grpc-js adds the headers date and grpc-encoding',
    reason: 'Earlier releases send them.',
    transports: ['grpc-js'],
    explains: ({ aspect, etcd, kontiki }) =>
      etcd === undefined && (aspect === 'header date' || (aspect === 'header grpc-encoding' && kontiki === 'identity')),
  },
  {
    title: 'some clients are served that etcd disconnects or refuses',
    reason: 'Earlier releases serve them, and no client depends on being refused.',
    transports: ['frames to builtin'],
    explains: ({ call, kontiki }) =>
      ['trailers of a request', 'PRIORITY of an invalid length', 'no :authority'].includes(call) &&
      kontiki?.startsWith('open, the watch continues, a later call: response') === true,
  },
  {
    title: 'more than 100 SETTINGS frames in 10 seconds close the connection',
    reason: 'It is a limit against floods: each frame can change the window of every stream.',
    transports: ['frames to builtin'],
    explains: ({ call, kontiki }) => call === 'SETTINGS before each of many calls' && kontiki === 'closed',
  },
  {
    title: "Node's HTTP/2 serves some clients that etcd disconnects or refuses",
    reason: 'Node has no options for these rules.',
    transports: ['frames to grpc-js'],
    explains: ({ call, kontiki }) =>
      [
        'trailers of a request',
        'trailers after a reset',
        'a stream id that is used again',
        'a lower stream id',
        'ten pings',
        'the method PUT',
        'a header value with a line break',
      ].includes(call) && kontiki !== 'closed',
  },
  {
    title: "Node's HTTP/2 closes the connection or resets a stream after frames that etcd tolerates",
    reason: 'Node has no options for these rules.',
    transports: ['frames to grpc-js'],
    explains: ({ call }) =>
      [
        'DATA after the end of a request',
        'DATA on an unused stream',
        'DATA on an even stream',
        'a reset of an unused stream',
        'WINDOW_UPDATE on an unused stream',
        'WINDOW_UPDATE of 0 on a stream',
        'a stream window above the maximum',
        'a connection window above the maximum',
        'a setting that takes a window above the maximum',
        'ENABLE_PUSH of 2',
        'MAX_FRAME_SIZE of 0',
        'MAX_FRAME_SIZE above the maximum',
        'a second acknowledgement of SETTINGS',
        'an acknowledgement of no PING',
        'PRIORITY that depends on itself',
        'HEADERS that depend on themselves',
        'HEADERS with too much padding',
        'PUSH_PROMISE',
        'GOAWAY',
      ].includes(call),
  },
  {
    title: "Node's HTTP/2 refuses headers that violate HTTP/2",
    reason: 'Node has no option for these rules.',
    transports: ['frames to grpc-js'],
    explains: ({ call, kontiki }) =>
      /^(no :|the header (?!host)|a content-length |a second :path|a header name in upper case)|pseudo-header/.test(
        call,
      ) &&
      (kontiki === 'closed' || kontiki === 'open, the watch continues, a later call: response, the call: reset'),
  },
];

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
    explains: ({ call }) => call === 'Election/Observe without a token',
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
