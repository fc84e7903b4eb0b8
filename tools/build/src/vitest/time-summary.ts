export interface FileTime {
  readonly project: string;
  readonly path: string;
  /** For its imports, hooks and tests. */
  readonly durationMs: number;
}

/** Lists the total of each project, and the slowest files. Files run in parallel, so a total can exceed the run's time. */
export function timeSummary(files: readonly FileTime[], maxFiles: number): string {
  const row = (ms: number, label: string): string => `${(ms / 1000).toFixed(1).padStart(8)} s  ${label}`;
  const totals = [...new Set(files.map(({ project }) => project))].sort().map((name) => {
    const own = files.filter(({ project }) => project === name);
    const totalMs = own.reduce((sum, { durationMs }) => sum + durationMs, 0);
    return row(totalMs, `${name} (${own.length} ${own.length === 1 ? 'file' : 'files'})`);
  });
  const slowest = files.toSorted((a, b) => b.durationMs - a.durationMs).slice(0, maxFiles);
  return ['projects:', ...totals, 'slowest:', ...slowest.map(({ durationMs, path }) => row(durationMs, path))].join(
    '\n',
  );
}
