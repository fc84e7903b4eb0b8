import { toBytes } from '@kontiki/transfer';
import { Code, type Gateway, GatewayError } from './gateway.js';

interface SnapshotBody {
  readonly remaining_bytes?: string;
  readonly blob: string;
}

/** The SHA-256 behind the database, which a restore checks. */
const CHECKSUM_BYTES = 32;
/** Chunks are joined to blobs of this size, which a browser moves to the disk when they take too much memory. */
const PART_BYTES = 8 * 2 ** 20;

/**
 * Reads a current snapshot of the member: the file that `kontikictl snapshot save` writes.
 * @param mayBeStale  whether to take what the member has, as it must without a quorum
 * @returns its parts; `undefined` if the signal has aborted
 * @throws GatewayError, also if the snapshot is not complete
 */
export async function readSnapshot(
  gateway: Pick<Gateway, 'call' | 'download'>,
  signal: AbortSignal,
  onProgress: (bytes: number, totalBytes: number) => void,
  { mayBeStale = false }: { readonly mayBeStale?: boolean } = {},
): Promise<Blob[] | undefined> {
  // A snapshot needs no quorum, so only a linearizable read shows that the member has the latest writes.
  if (!mayBeStale) {
    await gateway.call('kv/range', { key: btoa('\0'), count_only: true }, signal).catch((error: unknown) => {
      if (!signal.aborted) throw error;
    });
  }
  const parts: Blob[] = [];
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let bytes = 0;
  let totalBytes: number | undefined;
  for await (const body of gateway.download<SnapshotBody>('maintenance/snapshot', {}, signal)) {
    const chunk = toBytes(atob(body.blob));
    totalBytes ??= chunk.length + Number(body.remaining_bytes ?? 0) + CHECKSUM_BYTES;
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes < (parts.length + 1) * PART_BYTES && bytes < totalBytes) continue;
    parts.push(new Blob(chunks.splice(0)));
    onProgress(bytes, totalBytes);
  }
  if (signal.aborted) return undefined;
  if (bytes !== totalBytes) throw new GatewayError(Code.Unavailable, `the snapshot has ended after ${bytes} bytes`);
  return parts;
}
