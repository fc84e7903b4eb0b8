import { assert, checkOptionNames, checkOptions, type OptionNames } from '@kontiki/std';
import type { CreateOptions, OpenOptions, WalOptions } from './options.js';
import { SUFFIX } from './segment-name.js';

/** Each function accepts those of the others, so that a program can describe its log with one object. */
const NAMES: OptionNames<CreateOptions & OpenOptions> = {
  fileSystem: true,
  directory: true,
  suffix: true,
  lock: true,
  segmentBytes: true,
  head: true,
  check: true,
  sync: true,
  allowBlockingSync: true,
  clock: true,
  logger: true,
  fsyncSeconds: true,
  writeSeconds: true,
  writtenBytes: true,
  initial: true,
  from: true,
  checkpoints: true,
  accept: true,
};

/** Checks the options of a function that only reads a log. */
export function checkLocation(caller: string, options: object): void {
  checkOptions(caller, options, { fileSystem: 'fileSystem', directory: 'path' });
  checkOptionNames(caller, options, NAMES);
}

/** Checks what the types say, before anything is created. */
export function checkWalOptions(caller: string, options: WalOptions): void {
  checkOptions(caller, options, { fileSystem: 'fileSystem', directory: 'path', clock: 'clock', head: 'function' });
  checkOptionNames(caller, options, NAMES);
  const { suffix = SUFFIX, segmentBytes, lock = true, sync = true } = options;
  assert(/^[\w.-]*\.wal$/.test(suffix), 'suffix must be a part of a file name that ends with .wal');
  // With NaN or a text like '64MB' there would never be a second segment, and nothing to release.
  assert(
    segmentBytes === undefined || (typeof segmentBytes === 'number' && segmentBytes > 0),
    'segmentBytes must be a number above 0',
  );
  assert(typeof lock === 'boolean', 'lock must be true or false');
  assert(typeof sync === 'boolean', 'sync must be true or false');
}
