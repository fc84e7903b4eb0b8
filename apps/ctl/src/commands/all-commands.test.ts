import { expect, it } from 'vitest';
import { type Command, nameOf } from '../command-line/command.js';
import { commandTree } from './all-commands.js';

function filesOf(
  { load, commands = [] }: Command,
  words: readonly string[],
): readonly (readonly [readonly string[], string])[] {
  const file = /([^'"]*)\.[jt]s['"]/.exec(String(load))?.[1];
  return [
    ...(load === undefined ? [] : [[words, file!] as const]),
    ...commands.flatMap((command) => filesOf(command, [...words, nameOf(command)])),
  ];
}

it('the file of each command has its name', () => {
  const all = filesOf(commandTree('kontikictl'), []);
  const misplaced = all.filter(([[first, second], file]) => {
    const [folder, name] = file.split('/').slice(-2) as [string, string];
    const isOwnFile = name === first || `${first}-${second}`.startsWith(name);
    return !isOwnFile && !(folder === first && name === second);
  });
  expect(all.length).toBeGreaterThan(80);
  expect(misplaced).toEqual([]);
});
