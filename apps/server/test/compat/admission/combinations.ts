/** The possible values of each property. */
export type Dimensions<Row> = { readonly [Name in keyof Row]: readonly Row[Name][] };

export function allCombinations<Row>(dimensions: Dimensions<Row>): Row[] {
  return Object.entries<readonly unknown[]>(dimensions).reduce(
    (rows, [name, values]) => rows.flatMap((row) => values.map((value) => ({ ...row, [name]: value }))),
    [{} as Row],
  );
}

/** Each two values of a row, as text. */
export function pairsOf(row: object): string[] {
  const values = Object.entries(row).map((entry) => entry.join('='));
  return values.flatMap((first, i) => values.slice(i + 1).map((second) => `${first} ${second}`));
}

/** Few of the rows that have every pair of values that any has. Greedy: always the first row that adds the most. */
export function pairwise<Row extends object>(rows: readonly Row[]): Row[] {
  const pairs = rows.map(pairsOf);
  const missing = new Set(pairs.flat());
  const chosen: Row[] = [];
  while (missing.size > 0) {
    const gains = pairs.map((each) => each.filter((pair) => missing.has(pair)).length);
    const best = gains.indexOf(Math.max(...gains));
    for (const pair of pairs[best]!) missing.delete(pair);
    chosen.push(rows[best]!);
  }
  return chosen;
}
