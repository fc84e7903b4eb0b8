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
