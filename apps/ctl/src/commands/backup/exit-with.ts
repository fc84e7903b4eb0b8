import { OfflineError } from '@kontiki/datadir/offline';
import { BackupError } from '../../backup/errors.js';
import type { Run } from '../../command-line/command.js';
import { UnreachableError } from '../../deploy/remote/ssh.js';
import { Exit, ExitCode } from '../../process/exit.js';
import { CallError } from '../../session/call-error.js';

/** Ends the program with the message of an error that a user can do something about. */
export function withReasons(run: Run): Run {
  return async (invocation) => {
    try {
      await run(invocation);
    } catch (error) {
      const isSystem = typeof (error as NodeJS.ErrnoException).syscall === 'string';
      const isExpected =
        [BackupError, OfflineError, CallError, UnreachableError].some((kind) => error instanceof kind) || isSystem;
      throw isExpected ? new Exit(ExitCode.Error, (error as Error).message, { cause: error }) : error;
    }
  };
}
