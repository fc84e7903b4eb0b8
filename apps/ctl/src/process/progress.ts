import type { Host } from './host.js';

/** Shows people how far something is that takes long. */
export interface Progress {
  update(done: number, total: number): void;
  /** Ends the line of the bar, so that something else can be printed. A later update begins a new one. */
  close(): void;
}

const SILENT: Progress = { update: () => undefined, close: () => undefined };

/** Shorter work has no bar. Its output is then the same with a terminal, as `kubectl exec -t` gives to scripts too. */
const DELAY_MS = 2000;

/** A bar on a terminal, in a line of its own; nothing where the output is read by programs. */
export async function openProgress({ stderr, now }: Pick<Host, 'stderr' | 'now'>, what: string): Promise<Progress> {
  if (!stderr.isTerminal) return SILENT;
  const { SingleBar } = (await import('cli-progress')).default;
  const format = `${what} [{bar}] {percentage}% | {duration_formatted}`;
  // Without `linewrap` it switches the wrapping of lines off, which an interrupted command would leave so.
  const bar = new SingleBar({ format, linewrap: true, barCompleteChar: '=', barIncompleteChar: ' ' });
  let showAtMs = now() + DELAY_MS;
  let isShown = false;
  return {
    update: (done, total) => {
      if (now() < showAtMs) return;
      if (!isShown) bar.start(Math.max(total, 1), done);
      isShown = true;
      bar.setTotal(Math.max(total, 1));
      bar.update(done);
    },
    close: () => {
      if (isShown) bar.stop();
      isShown = false;
      showAtMs = now() + DELAY_MS;
    },
  };
}
