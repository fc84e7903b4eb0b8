import type { Flags } from '../../command-line/flag.js';
import type { Cleanup } from '../../keys/writers.js';
import { Exit, ExitCode } from '../../process/exit.js';

/** What a check writes with: `s`, `m`, `l` or `xl`, or their long names. */
export function loadOf<Load>(flags: Flags, loads: Readonly<Record<'s' | 'm' | 'l' | 'xl', Load>>): Load {
  const asked = flags.text('load');
  const short = { s: 's', small: 's', m: 'm', medium: 'm', l: 'l', large: 'l', xl: 'xl', xLarge: 'xl' }[asked];
  if (short === undefined) throw new Exit(ExitCode.BadFeature, `unknown load option ${asked}`);
  return loads[short as keyof typeof loads];
}

export function cleanupOf(flags: Flags): Cleanup {
  return { compacts: flags.isOn('auto-compact'), defragments: flags.isOn('auto-defrag') };
}
