interface Response {
  readonly returnedAt: number;
  readonly revision: number;
}

/** The calls whose revision is below one (`known`) that a response had before they began. */
export function outdated<Call extends { readonly calledAt: number; readonly revision: number }>(
  calls: readonly Call[],
  responses: readonly Response[],
): { readonly call: Call; readonly known: number }[] {
  const byReturn = responses.toSorted((a, b) => a.returnedAt - b.returnedAt);
  let known = 0;
  let next = 0;
  return calls
    .toSorted((a, b) => a.calledAt - b.calledAt)
    .flatMap((call) => {
      for (; next < byReturn.length && byReturn[next]!.returnedAt < call.calledAt; next++) {
        known = Math.max(known, byReturn[next]!.revision);
      }
      return call.revision < known ? [{ call, known }] : [];
    });
}

/** `Map.groupBy`, which Node 20 does not have. */
export function groupBy<T, Key>(items: readonly T[], keyOf: (item: T) => Key): Map<Key, T[]> {
  const groups = new Map<Key, T[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group === undefined) groups.set(keyOf(item), [item]);
    else group.push(item);
  }
  return groups;
}
