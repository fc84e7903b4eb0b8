import type { Clock, File, FileSystem } from '@kontiki/std';
import { type OpenOptions, Wal, type WalRecord } from '../src/index.js';

/** Time only affects the histograms of a log. */
const stoppedClock: Clock = {
  now: () => 0,
  monotonic: () => 0,
  after: () => ({ cancel: () => {} }),
  every: () => ({ cancel: () => {} }),
};

export const DIRECTORY = '/data/wal';

export function text(record: WalRecord): string {
  return `${record.type}:${Buffer.from(record.data).toString('latin1')}`;
}

export function record(type: number, data: string | Uint8Array): WalRecord {
  return { type, data: typeof data === 'string' ? Buffer.from(data, 'latin1') : data };
}

export function options(fileSystem: FileSystem, more: Partial<OpenOptions> = {}): OpenOptions {
  return { fileSystem, directory: DIRECTORY, clock: stoppedClock, lock: false, head: () => [], ...more };
}

export async function collect(records: AsyncIterable<WalRecord>): Promise<WalRecord[]> {
  const all: WalRecord[] = [];
  for await (const one of records) all.push(one);
  return all;
}

/** The content of an opened log, and how it was repaired. */
export async function readAll(
  fileSystem: FileSystem,
  more: Partial<OpenOptions> = {},
): Promise<{ texts: string[]; repaired: boolean; wal: Wal }> {
  const { wal, records, repaired } = await Wal.open(options(fileSystem, more));
  return { texts: (await collect(records)).map(text), repaired: repaired !== undefined, wal };
}

/**
 * Gives durable writes to the files that prefer them. A crash may tear such a write until it has ended.
 * @param onCall  for each `write` and `datasync` of such a file
 */
export function withDurableWrites(
  disk: FileSystem,
  onCall: (kind: 'write' | 'datasync', file: File, bytes?: Uint8Array) => void = () => {},
): FileSystem {
  const open: FileSystem['open'] = async (path, mode, openOptions) => {
    const plain = await disk.open(path, mode);
    if (mode !== 'write' || openOptions?.prefersDurableWrites !== true) return plain;
    const file: File = {
      ...plain,
      hasDurableWrites: true,
      async write(chunks, position) {
        onCall('write', file, chunks[0]);
        await plain.write(chunks, position);
        await plain.datasync();
      },
      datasync() {
        onCall('datasync', file);
        return plain.datasync();
      },
    };
    return file;
  };
  return new Proxy(disk, { get: (_, name) => (name === 'open' ? open : Reflect.get(disk, name)?.bind(disk)) });
}
