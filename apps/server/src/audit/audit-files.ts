import { type LogTarget, RotatingFile } from '@kontiki/daemon/log';
import { type Logger, messageOf } from '@kontiki/std';
import { ChainedTarget } from './chained-target.js';
import { type ExpiryRecord, expire } from './expiry.js';
import { describeFile, lastLineOf, listRotated } from './file-list.js';
import { CHAIN_START, type ChainPosition } from './hash-chain.js';

export interface AuditFileOptions {
  readonly path: string;
  /** Size at which a new file is started. */
  readonly maxMegabytes: number;
  /** Total size of the files. Without it, all are kept. */
  readonly maxBytes?: number | undefined;
  readonly logger: Logger;
}

interface LinePorts {
  /** Must return a JSON object and a newline. */
  readonly format: (fields: object) => string;
  readonly onWritten: (line: string) => void;
}

const MEBIBYTE = 1024 * 1024;
/** A total size is split into at least this many files, so that an expiry keeps most of the log. */
const MIN_FILES = 16;

/** Writes one hash chain to the files of an audit log, and keeps them within their total size. */
export class AuditFiles implements LogTarget {
  readonly #options: AuditFileOptions;
  readonly #ports: LinePorts;
  readonly #file: RotatingFile;
  readonly #maxRotatedBytes: number;
  /** Resolves when the latest write has ended. Calls and expiry records take turns. */
  #idle: Promise<ChainedTarget>;
  #expiring: Promise<void> | undefined;
  /** The generation of the file for which the total size was last checked. */
  #checkedGeneration: number | undefined;
  #lastExpiredLine = 0;

  /** @throws the errors of `fs.openSync` */
  constructor(options: AuditFileOptions, ports: LinePorts) {
    this.#options = options;
    this.#ports = ports;
    const { path, maxBytes = Number.POSITIVE_INFINITY } = options;
    const maxMegabytes = Math.min(options.maxMegabytes, maxBytes / MIN_FILES / MEBIBYTE);
    // Leaves room for the current file, and for what is written during an expiry.
    this.#maxRotatedBytes = maxBytes - 2 * maxMegabytes * MEBIBYTE;
    const rotation = { maxMegabytes, maxAgeDays: 0, maxBackups: 0, localTime: false, compress: false };
    this.#file = new RotatingFile(path, rotation, this.#warning('rotation of the audit log failed'));
    this.#idle = this.#endOfChain()
      .catch(this.#warning('cannot read the end of the audit log, so a new hash chain begins'))
      .then((position) => new ChainedTarget(this.#file, position ?? CHAIN_START, ports.onWritten));
  }

  /** 0 if this process has deleted no file. */
  get lastExpiredLine(): number {
    return this.#lastExpiredLine;
  }

  async append(chunk: Uint8Array): Promise<void> {
    await this.#inTurn((chain) => chain.append(chunk));
    if (this.#needsCheck) this.#expiring ??= this.#expire();
  }

  appendSync(): never {
    throw new Error('a synchronous write could overtake another one, which would break the hash chain');
  }

  async close(): Promise<void> {
    await this.#expiring;
    await this.#inTurn((chain) => chain.close());
  }

  get #needsCheck(): boolean {
    return this.#options.maxBytes !== undefined && this.#checkedGeneration !== this.#file.generation;
  }

  #inTurn(write: (chain: ChainedTarget) => Promise<void>): Promise<void> {
    const before = this.#idle;
    const written = before.then(write);
    // The caller gets the error.
    this.#idle = written.catch(() => {}).then(() => before);
    return written;
  }

  /** After a failure, the next rotation tries again. */
  async #expire(): Promise<void> {
    const warn = this.#warning(
      'cannot keep the audit log within --audit-log-max-bytes; check the free space and the permissions of its files',
    );
    do {
      this.#checkedGeneration = this.#file.generation;
      try {
        const files = await listRotated(this.#options.path, warn);
        const isDone = await expire(files, this.#maxRotatedBytes, (records) => this.#record(records));
        if (!isDone) this.#checkedGeneration = undefined;
      } catch (error) {
        warn(error);
      }
    } while (this.#needsCheck);
    this.#expiring = undefined;
  }

  #record(records: readonly ExpiryRecord[]): Promise<void> {
    return this.#inTurn(async (chain) => {
      await chain.append(Buffer.from(records.map(this.#ports.format).join('')));
      await this.#file.sync();
      this.#lastExpiredLine = records.at(-1)!.lastLine;
    });
  }

  /** The last line of the current file, or if that has none, of the file before it. */
  async #endOfChain(): Promise<ChainPosition> {
    const { path } = this.#options;
    const warn = this.#warning('cannot read a rotated file of the audit log; check its permissions');
    for (;;) {
      const newest = (await describeFile(path)) ?? (await listRotated(path, warn)).at(-1);
      const last = newest === undefined ? CHAIN_START : await lastLineOf(newest);
      if (last !== undefined) return last;
    }
  }

  #warning(message: string): (error: unknown) => undefined {
    return (error) => void this.#options.logger.warn(message, { error: messageOf(error) });
  }
}
