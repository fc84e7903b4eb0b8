import { concat } from '@kontiki/std';
import type { LogIndex } from '../types.js';

/**
 * The state that all members replicate. It lives in memory: after a restart it is restored from the last snapshot, and the
 * commands since then are applied again.
 */
export interface ReplicatedStateMachine<Result> {
  /**
   * Applies a command and returns its result, with which `propose` resolves.
   * - Must be synchronous and deterministic: the same commands in the same order give the same state on every member. So it reads
   *   no clock and no random numbers; the caller puts them into the command.
   * - Must not throw: a command cannot be skipped, so the member stops. Return errors as results.
   */
  apply(command: Uint8Array, index: LogIndex): Result;
  /**
   * Returns the whole state as of this call, at once or in chunks. Must not change afterwards: copy what later commands change.
   * A generator runs until its first `yield` or `await` during this call, and must make that copy before.
   */
  snapshot(): SnapshotChunks;
  /** Replaces the whole state by a snapshot. No command is applied until it has resolved. */
  restore(snapshot: SnapshotContent): Promise<void> | void;
}

export type SnapshotChunks = Uint8Array | Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** The content of a snapshot, to be read once: in chunks (`for await (const chunk of snapshot)`), or as bytes or text. */
export class SnapshotContent implements AsyncIterable<Uint8Array> {
  readonly #chunks: AsyncIterable<Uint8Array>;

  constructor(chunks: AsyncIterable<Uint8Array>) {
    this.#chunks = chunks;
  }

  [Symbol.asyncIterator](): AsyncIterator<Uint8Array> {
    return this.#chunks[Symbol.asyncIterator]();
  }

  async bytes(): Promise<Uint8Array> {
    const chunks: Uint8Array[] = [];
    for await (const chunk of this) chunks.push(chunk);
    return concat(chunks);
  }

  async text(): Promise<string> {
    return new TextDecoder().decode(await this.bytes());
  }
}
