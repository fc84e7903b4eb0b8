/** No row. */
export const NO_ROW = -1;

/** Initial length of a column: short enough to cost nothing for an empty table. */
export const INITIAL_LENGTH = 64;

/** @returns a longer copy of the column, filled up with zeros */
export function growColumn<Column extends Uint8Array | Int32Array | Float64Array>(
  column: Column,
  length: number,
): Column {
  const grown = new (column.constructor as new (length: number) => Column)(length);
  grown.set(column);
  return grown;
}
