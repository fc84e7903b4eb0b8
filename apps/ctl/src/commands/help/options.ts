import type { Run } from '../../command-line/command.js';
import { flagLines } from '../../command-line/help.js';
import { GLOBAL_FLAGS } from '../global-flags.js';

export const options: Run = async ({ host }) => {
  host.stdout.write(`The following options can be passed to any command:\n\n${flagLines(GLOBAL_FLAGS)}\n`);
};
