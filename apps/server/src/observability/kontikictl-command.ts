import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Where the user has started the program; `undefined` if that directory was removed. A member may leave it later. */
const START_DIRECTORY = workingDirectory();

/** How to call `kontikictl`. In a checkout, the program is in `bin`. */
export function kontikictlCommand(): string {
  const inCheckout = fileURLToPath(new URL('../../../bin/kontikictl', import.meta.url));
  if (!existsSync(inCheckout)) return 'kontikictl';
  if (START_DIRECTORY === undefined) return inCheckout;
  const fromHere = relative(START_DIRECTORY, inCheckout);
  // A path that leaves the working directory is longer, and wrong in every other one.
  return fromHere.startsWith('..') ? inCheckout : fromHere;
}

function workingDirectory(): string | undefined {
  try {
    return process.cwd();
  } catch {
    return undefined;
  }
}
