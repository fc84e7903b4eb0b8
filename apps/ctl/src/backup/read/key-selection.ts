/** One key, or all keys with a prefix. */
export interface KeySelector {
  readonly key: Uint8Array;
  readonly isPrefix: boolean;
}

export function isSelected(key: Uint8Array, selectors: readonly KeySelector[]): boolean {
  return selectors.some(
    ({ key: start, isPrefix }) =>
      (isPrefix ? start.length <= key.length : start.length === key.length) &&
      start.every((byte, i) => key[i] === byte),
  );
}

/** Without those whose keys another one has too. */
export function outermost(selectors: readonly KeySelector[]): readonly KeySelector[] {
  const sorted = selectors.toSorted((a, b) => a.key.length - b.key.length || Number(b.isPrefix) - Number(a.isPrefix));
  return sorted.filter(({ key }, i) => !isSelected(key, sorted.slice(0, i)));
}
