import { fromLatin1, toLatin1 } from '@kontiki/std';
import type { Records, ScanOptions } from '../../backend/backend.js';
import type { RowWrite } from '../format/commit.js';
import { type Row, Table } from './table.js';

/** Tables by name. A table exists once it was written to, even if it is empty. */
export class Tables {
  readonly #tables = new Map<string, Table>();

  get(name: string): Table | undefined {
    return this.#tables.get(name);
  }

  names(): readonly string[] {
    return [...this.#tables.keys()];
  }

  /** Size of all keys and values. */
  get bytes(): number {
    let bytes = 0;
    for (const table of this.#tables.values()) bytes += table.bytes;
    return bytes;
  }

  write(name: string, key: string, value: Uint8Array | null): void {
    let table = this.#tables.get(name);
    if (table === undefined) {
      table = new Table();
      this.#tables.set(name, table);
    }
    if (value === null) table.delete(key);
    else table.set(key, value);
  }

  /** Shows the state as of this call. */
  scan(name: string, { start, end }: ScanOptions = {}): AsyncIterable<Records> {
    return recordsOf(this.#tables.get(name)?.rows(start && toLatin1(start), end && toLatin1(end)) ?? []);
  }

  /** @returns the writes that create these tables with all their rows, as of this call */
  allWrites(): Iterable<RowWrite> {
    return writesOf(Array.from(this.#tables, ([name, table]) => ({ name, rows: table.rows() })));
  }
}

async function* recordsOf(rows: Iterable<readonly Row[]>): AsyncGenerator<Records> {
  for (const chunk of rows) yield chunk.map(({ key, value }) => [fromLatin1(key), value] as const);
}

function* writesOf(tables: readonly { name: string; rows: Iterable<readonly Row[]> }[]): Generator<RowWrite> {
  for (const { name, rows } of tables) {
    // Creates the table even if it has no rows.
    yield { table: name, key: '', value: null };
    for (const chunk of rows) for (const { key, value } of chunk) yield { table: name, key, value };
  }
}
