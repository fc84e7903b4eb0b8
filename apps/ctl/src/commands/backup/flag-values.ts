import type { KeySelector } from '../../backup/read/key-selection.js';
import { parseAge } from '../../backup/read/point.js';
import type { Keep } from '../../backup/retention.js';
import type { Flags } from '../../command-line/flag.js';
import { toBytes } from '../../formats/text.js';
import { badArguments } from '../../process/exit.js';

/** The keys that `--prefix` and `--exact-key` name. */
export function selectorsOf(flags: Flags): readonly KeySelector[] {
  return ['prefix', 'exact-key'].flatMap((name) =>
    flags.list(name).map((text) => ({ key: toBytes(text), isPrefix: name === 'prefix' })),
  );
}

/** @returns undefined if no flag says what to keep. @throws Exit */
export function keepOf(flags: Flags): Keep | undefined {
  const count = (name: string): number | undefined => {
    if (!flags.isSet(name)) return undefined;
    if (flags.number(name) === 0) throw badArguments(`--${name} must be at least 1`);
    return flags.number(name);
  };
  const ageMs = flags.isSet('keep') ? parseAge(flags.text('keep')) : undefined;
  if (flags.isSet('keep') && ageMs === undefined) {
    throw badArguments(`--keep must be a period such as 7d or 12h, not ${flags.text('keep')}`);
  }
  const [fulls, hours, days, weeks] = ['keep-full', 'keep-hourly', 'keep-daily', 'keep-weekly'].map(count);
  const keep = { ageMs, fulls, hours, days, weeks };
  return Object.values(keep).some((value) => value !== undefined) ? keep : undefined;
}
