import { editDistance } from '@kontiki/std';
import { type Command, nameOf, withoutAdditions } from './command.js';

const MAX_EDITS = 2;

/** The commands that may have been meant: those that begin with the word, and those that are few typing mistakes away. */
export function suggestions(commands: readonly Command[], word: string): readonly string[] {
  const typed = word.toLowerCase();
  const similar = commands.filter((command) => {
    const name = nameOf(command).toLowerCase();
    return name.startsWith(typed) || editDistance(typed, name) <= MAX_EDITS;
  });
  return withoutAdditions(similar).map(nameOf);
}
