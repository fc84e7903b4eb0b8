import { bucketOf } from '../../backup/locations/open.js';
import type { KeySelector } from '../../backup/read/key-selection.js';
import { parseAge } from '../../backup/read/point.js';
import type { Keep } from '../../backup/retention.js';
import type { Flags } from '../../command-line/flag.js';
import { toBytes } from '../../formats/text.js';
import { badArguments } from '../../process/exit.js';

/** Requests to object storage cost money. */
const INTERVAL_MS = { directory: 1_000, s3: 10_000 };

export interface RunOptions {
  readonly location: string;
  readonly once: boolean;
  readonly fullEveryMs: number;
  readonly intervalMs: number;
  readonly keep: Keep | undefined;
}

/** The flags of `backup run`. @throws Exit */
export function runOptionsOf(flags: Flags): RunOptions {
  const location = flags.text('to');
  const bucket = bucketOf(flags, location);
  const once = flags.isOn('once');
  const fullEveryMs = flags.number('full-every');
  if (fullEveryMs <= 0) throw badArguments('--full-every must be more than 0');
  const intervalMs = flags.isSet('interval')
    ? flags.number('interval')
    : INTERVAL_MS[bucket === undefined ? 'directory' : 's3'];
  if (intervalMs <= 0) throw badArguments('--interval must be more than 0');
  const unused = ['interval', 'listen-metrics'].find((name) => once && flags.isSet(name));
  if (unused !== undefined) throw badArguments(`--${unused} does not go with --once`);
  return { location, once, fullEveryMs, intervalMs, keep: keepOf(flags) };
}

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
