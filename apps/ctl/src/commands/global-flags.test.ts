import { expect, it } from 'vitest';
import type { Command } from '../command-line/command.js';
import { commandTree } from './all-commands.js';
import { GLOBAL_FLAGS } from './global-flags.js';

it('no flag of a command has the name of a global flag, which it would hide', () => {
  const global = new Set(GLOBAL_FLAGS.map(({ name }) => name));
  const hiding = ({ use, flags = [], commands = [] }: Command): readonly string[] => [
    ...flags.filter(({ name }) => global.has(name)).map(({ name }) => `${use}: --${name}`),
    ...commands.flatMap(hiding),
  ];
  expect(commandTree('kontikictl').commands!.flatMap(hiding)).toEqual([]);
});
