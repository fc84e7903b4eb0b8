import { type CommandOptions, OfflineError } from '@kontiki/datadir/offline';
import { type Invocation, inheritedFlags } from '../../command-line/command.js';
import { applyEnvironment } from '../../command-line/environment.js';
import type { Flags } from '../../command-line/flag.js';
import { createPrinter, type Printer } from '../../printers/printer.js';
import { Exit, ExitCode } from '../../process/exit.js';
import { Log } from '../../process/log.js';
import { openProgress } from '../../process/progress.js';

const RETRY_MS = 100;

export interface OfflineOptions extends CommandOptions {
  readonly logger: Log;
}

/** A stopped member as `--data-dir` and `--wal-dir` name it. */
export function memberOf(flags: Flags): { readonly dataDirectory: string; readonly walDirectory?: string } {
  // An empty path is the current directory, as for etcdutl.
  return { dataDirectory: flags.text('data-dir') || '.', ...separateLogOf(flags) };
}

export function separateLogOf(flags: Flags): { readonly walDirectory?: string } {
  const walDirectory = flags.text('wal-dir');
  return walDirectory === '' ? {} : { walDirectory };
}

/** The format of the flags. @throws Exit when there is no such format */
export function offlinePrinter({ command, flags, host }: Invocation): Promise<Printer> {
  // etcdutl reads no variables, so its scripts pass the flag even if ETCDCTL_WRITE_OUT is set.
  const isChosen = host.name === 'etcdutl' && flags.isSet('write-out');
  if (!isChosen) applyEnvironment(flags, inheritedFlags(command), host.env, [], new Log(host.stderr));
  return createPrinter(flags.text('write-out'), flags.isOn('hex'), host);
}

/**
 * Works on files, with a progress bar for people. Waits as long as `--timeout` says for a process that has them.
 *
 * @param describe  puts the reason of a failure into a sentence
 * @throws Exit
 */
export async function runOffline<T>(
  { flags, host }: Invocation,
  what: string,
  work: (options: OfflineOptions) => Promise<T>,
  describe: (reason: string) => string = (reason) => reason,
): Promise<T> {
  const timeoutMs = flags.number('timeout') || Number.POSITIVE_INFINITY;
  const startedMs = host.now();
  for (;;) {
    const bar = await openProgress(host, what);
    try {
      const write = (text: string): void => {
        bar.close();
        host.stderr.write(text);
      };
      // A restore has always logged JSON, which scripts may read.
      const logger = new Log(
        { write, isTerminal: host.stderr.isTerminal },
        what === 'restore' ? undefined : `kontikictl/${what}`,
      );
      return await work({ logger, onProgress: ({ doneBytes, totalBytes }) => bar.update(doneBytes, totalBytes) });
    } catch (error) {
      const isBusy = error instanceof OfflineError && error.code === 'OFFLINE_IN_USE';
      if (!isBusy || host.now() - startedMs >= timeoutMs) {
        throw new Exit(ExitCode.Error, describe((error as Error).message), { cause: error });
      }
    } finally {
      bar.close();
    }
    await host.sleep(RETRY_MS);
  }
}
