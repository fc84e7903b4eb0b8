import { bytesOfWrite, type RowWrite } from '../format/commit.js';

/** The last write of each row, and the number and size of all changes, for the next commit. */
export class PendingCommit {
  readonly #rows = new Map<string, Map<string, Uint8Array | null>>();
  /** Rows and versions; several writes of a row count once. */
  changes = 0;
  /** Size of their keys and values. */
  bytes = 0;
  /** Size of the writes of rows in a commit. */
  writesBytes = 0;

  set(table: string, key: string, value: Uint8Array | null): void {
    let rows = this.#rows.get(table);
    if (rows === undefined) {
      rows = new Map();
      this.#rows.set(table, rows);
    }
    const before = rows.get(key);
    if (before === undefined) {
      this.changes++;
      this.bytes += key.length;
    }
    this.bytes += (value?.length ?? 0) - (before?.length ?? 0);
    this.writesBytes += bytesOfWrite(table, key, value) - (before === undefined ? 0 : bytesOfWrite(table, key, before));
    rows.set(key, value);
  }

  /** All writes of rows, in any order. */
  *writes(): Generator<RowWrite> {
    for (const [table, rows] of this.#rows) for (const [key, value] of rows) yield { table, key, value };
  }
}
