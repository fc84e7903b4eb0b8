import { CALLBACK, CLOCK, checkOptionNames, FILE_SYSTEM, FLAG, type OptionNames, PATH, required } from '@kontiki/std';
import type { CreateOptions, OpenOptions, WalOptions } from './options.js';

/** Each function accepts those of the others, so that a program can describe its log with one object. */
const NAMES: OptionNames<CreateOptions & OpenOptions> = {
  fileSystem: required(FILE_SYSTEM),
  directory: required(PATH),
  clock: true,
  head: true,
  suffix: true,
  lock: true,
  segmentBytes: true,
  check: true,
  sync: true,
  allowBlockingSync: true,
  logger: true,
  fsyncSeconds: true,
  writeSeconds: true,
  writtenBytes: true,
  initial: true,
  from: true,
  checkpoints: true,
  accept: true,
};

const FOR_WRITING: typeof NAMES = {
  ...NAMES,
  clock: required(CLOCK),
  head: required(CALLBACK),
  suffix: {
    description: 'a part of a file name that ends with .wal',
    accepts: (value) => typeof value === 'string' && /^[\w.-]*\.wal$/.test(value),
  },
  lock: FLAG,
  // With NaN or a text like '64MB' there would never be a second segment, and nothing to release.
  segmentBytes: { description: 'a number above 0', accepts: (value) => typeof value === 'number' && value > 0 },
  sync: FLAG,
};

/** Checks the options of a function that only reads a log. */
export function checkLocation(caller: string, options: object): void {
  checkOptionNames(caller, options, NAMES);
}

/** Checks what the types say, before anything is created. */
export function checkWalOptions(caller: string, options: WalOptions): void {
  checkOptionNames(caller, options, FOR_WRITING);
}
