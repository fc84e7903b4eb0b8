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

const HTTP_DIFFERENCES: readonly Difference[] = [];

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
