import type { CommittedCommand, DiskStateMachine, SnapshotContent } from '../../src/node/index.js';

/** A `WordList` as a state machine on disk: the object outlives its members, and stands for the disk. */
export class StoredList implements DiskStateMachine<number> {
  words: string[] = [];
  index = 0;
  readonly calls = { commands: 0, snapshots: 0, openSnapshots: 0, restores: 0 };
  /** Each batch and restore waits for it. */
  gate: Promise<void> | undefined;

  open(): number {
    return this.index;
  }

  async applyBatch(commands: readonly CommittedCommand[], index: number): Promise<number[]> {
    await this.gate;
    this.index = index;
    this.calls.commands += commands.length;
    return commands.map(({ command }) => this.words.push(new TextDecoder().decode(command).trim()));
  }

  async *snapshot(): AsyncGenerator<Uint8Array, void, undefined> {
    this.calls.snapshots++;
    this.calls.openSnapshots++;
    try {
      // No command is applied before the first chunk.
      await new Promise(setImmediate);
      yield new TextEncoder().encode(JSON.stringify(this.words));
    } finally {
      this.calls.openSnapshots--;
    }
  }

  async restore(snapshot: SnapshotContent, index: number): Promise<void> {
    this.calls.restores++;
    this.words = ['incomplete'];
    await this.gate;
    this.words = JSON.parse(await snapshot.text()) as string[];
    this.index = index;
  }
}
