import { toLatin1 } from '@kontiki/std';
import type { Selected } from '@kontiki/transfer';
import { type Invocation, pathOf } from '../command-line/command.js';
import { toBytes } from '../formats/text.js';
import { badArguments } from '../process/exit.js';

/** The keys of `<key>` with the switch `--prefix`. @throws Exit */
export function keyOrPrefix({ args, flags, command }: Invocation): Selected {
  const [name, ...more] = args;
  if (name === undefined || more.length > 0 || (name === '' && !flags.isOn('prefix')))
    throw badArguments(`${pathOf(command)} takes one key, or one prefix with --prefix; --prefix "" means all keys`);
  const key = toLatin1(toBytes(name));
  return flags.isOn('prefix') ? { folder: key } : { key };
}
