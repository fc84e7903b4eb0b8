import type { FileSystem, Logger } from '@kontiki/std';
import { withReads } from './read-only-files.js';

/** What a command is doing: `check` reads and verifies, `hash` computes checksums, `write` writes the result. */
export type Phase = 'check' | 'hash' | 'write';

/** How far one phase of a command is. A command may have several phases, also several of one kind. */
export interface Progress {
  readonly phase: Phase;
  readonly doneBytes: number;
  readonly totalBytes: number;
}

/** What every offline command takes. */
export interface CommandOptions {
  /** Called at the start and the end of each phase, and after every few megabytes. */
  readonly onProgress?: (progress: Progress) => void;
  /** Gets warnings about the state of a data directory. */
  readonly logger?: Logger;
  /** Gives up: the command rejects with the signal's reason and removes what it has written. */
  readonly signal?: AbortSignal;
}

/** Bytes between two reports. */
const REPORT_BYTES = 4 << 20;

/** Reports the progress of one phase, and stops the command when its signal is aborted. */
export class Meter {
  readonly #options: CommandOptions;
  readonly #phase: Phase;
  readonly #totalBytes: number;
  #doneBytes = 0;
  #reportedBytes = 0;

  constructor(options: CommandOptions, phase: Phase, totalBytes: number) {
    this.#options = options;
    this.#phase = phase;
    this.#totalBytes = totalBytes;
    this.#report();
  }

  /** @throws the reason of the signal */
  add(bytes: number): void {
    this.#options.signal?.throwIfAborted();
    // Some pages are read twice; only `finish` reports the total.
    this.#doneBytes = Math.min(this.#doneBytes + bytes, this.#totalBytes);
    if (this.#doneBytes - this.#reportedBytes >= REPORT_BYTES) this.#report();
  }

  finish(): void {
    this.#doneBytes = this.#totalBytes;
    this.#report();
  }

  #report(): void {
    this.#reportedBytes = this.#doneBytes;
    this.#options.onProgress?.({ phase: this.#phase, doneBytes: this.#doneBytes, totalBytes: this.#totalBytes });
  }
}

/** The same files for reading only, with every read counted. */
export function meteredFiles(fileSystem: FileSystem, meter: Meter): FileSystem {
  return withReads(fileSystem, async (file, buffer, position) => {
    meter.add(buffer.length);
    return file.read(buffer, position);
  });
}
