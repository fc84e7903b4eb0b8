import type { Run } from '../../command-line/command.js';
import { completionScript } from './scripts.js';

export const completion: Run = async ({ args, command, host }) => {
  host.stdout.write(completionScript(args[0]!, command.parents[0]!.use));
};
