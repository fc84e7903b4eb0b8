import { Exit, ExitCode } from '../process/exit.js';
import { CallError } from './call-error.js';

/** For `catch`: ends the program with the error of a call. */
export function exitWith(
  code: number = ExitCode.Error,
  describe: (message: string, error: CallError) => string = (message) => message,
): (error: unknown) => never {
  return (error) => {
    throw error instanceof CallError ? new Exit(code, describe(error.message, error), { cause: error }) : error;
  };
}
