import { expect, it } from 'vitest';
import { AssertionError, checkOptions } from '../index.js';
import { nodeFileSystem, systemClock } from '../node.js';

const REQUIRED = { clock: 'clock', fileSystem: 'fileSystem', directory: 'path', head: 'function' } as const;
const options = { clock: systemClock, fileSystem: nodeFileSystem, directory: 'data', head: () => [] };

it('accepts complete options', () => {
  expect(() => checkOptions('open', options, REQUIRED)).not.toThrow();
});

it.each([
  [undefined, 'open needs an object with the options clock, fileSystem, directory, head'],
  ['data', 'open needs an object with the options clock, fileSystem, directory, head'],
  [
    { ...options, clock: undefined },
    "open: clock must be a Clock, such as systemClock of '@kontiki/std/node', not undefined",
  ],
  [
    { ...options, fileSystem: {} },
    "open: fileSystem must be a FileSystem, such as nodeFileSystem of '@kontiki/std/node', not an object",
  ],
  [{ ...options, directory: '' }, 'open: directory must be a path, not ""'],
  [{ ...options, head: null }, 'open: head must be a function, not null'],
])('names what is missing, and the remedy: %#', (given, message) => {
  expect(() => checkOptions('open', given, REQUIRED)).toThrow(new AssertionError(message));
});
