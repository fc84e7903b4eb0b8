import type { Socket } from 'node:net';
import type { BlockPool, Output } from '../frames/output.js';

/** Writes output to a socket, and returns its blocks to the pool once the operating system has the bytes. */
export class SocketWriter {
  readonly #socket: Socket;
  /** A list of blocks for each pending write. */
  readonly #blocksInUse: (readonly Buffer[])[] = [];
  readonly #onWritten: (error?: Error | null) => void;

  constructor(socket: Socket, pool: BlockPool) {
    this.#socket = socket;
    this.#onWritten = (error) => {
      const blocks = this.#blocksInUse.shift();
      // After an error, libuv may still read them: they are left to the garbage collector.
      if (blocks === undefined || error) return;
      for (const block of blocks) pool.release(block);
    };
  }

  write(output: Output): void {
    const { chunks, blocks } = output.take();
    const socket = this.#socket;
    if (chunks.length === 0 || !socket.writable) return;
    this.#blocksInUse.push(blocks);
    if (chunks.length === 1) {
      socket.write(chunks[0]!, this.#onWritten);
      return;
    }
    socket.cork();
    for (let i = 0; i < chunks.length - 1; i++) socket.write(chunks[i]!);
    socket.write(chunks.at(-1)!, this.#onWritten);
    socket.uncork();
  }
}
