import type { LogTarget } from '@kontiki/daemon/log';
import { appendHash, type ChainPosition } from './hash-chain.js';

/**
 * Gives each line its place in the hash chain when it is written. Lines that could not be written have none, so the chain
 * is intact after a full disk. The target must leave nothing of a chunk that it failed to write.
 */
export class ChainedTarget implements LogTarget {
  readonly #target: LogTarget;
  readonly #onWritten: (line: string) => void;
  #position: ChainPosition;

  /** @param position  of the last line that the target has */
  constructor(target: LogTarget, position: ChainPosition, onWritten: (line: string) => void) {
    this.#target = target;
    this.#position = position;
    this.#onWritten = onWritten;
  }

  /** @param chunk  whole lines, each a JSON object */
  async append(chunk: Uint8Array): Promise<void> {
    const { lines, position } = this.#chain(chunk);
    await this.#target.append(textOf(lines));
    this.#written(lines, position);
  }

  appendSync(chunk: Uint8Array): void {
    const { lines, position } = this.#chain(chunk);
    this.#target.appendSync(textOf(lines));
    this.#written(lines, position);
  }

  close(): Promise<void> {
    return this.#target.close();
  }

  #chain(chunk: Uint8Array): { readonly lines: readonly string[]; readonly position: ChainPosition } {
    let position = this.#position;
    const lines = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length)
      .toString()
      .split('\n')
      // The sink begins with an empty line after a failure.
      .filter((line) => line !== '')
      .map((line) => {
        const chained = appendHash(line.slice(0, -1), position);
        position = chained.position;
        return chained.line;
      });
    return { lines, position };
  }

  #written(lines: readonly string[], position: ChainPosition): void {
    this.#position = position;
    for (const line of lines) this.#onWritten(line);
  }
}

function textOf(lines: readonly string[]): Uint8Array {
  return Buffer.from(lines.map((line) => `${line}\n`).join(''));
}
