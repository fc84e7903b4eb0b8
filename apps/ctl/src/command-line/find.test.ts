import { describe, expect, it } from 'vitest';
import { commandTree } from '../commands/all-commands.js';
import { pathOf } from './command.js';
import { findCommand } from './find.js';

const root = commandTree('ctl');
const found = (...words: string[]): string => {
  const { resolved, words: rest } = findCommand(root, words);
  return [pathOf(resolved), ...rest].join(' ');
};

describe('a command', () => {
  it('is found behind flags, between them, and by the begin of its name', () => {
    expect(found('-w', 'json', 'get', 'a')).toBe('ctl get -w json a');
    expect(found('--hex', 'member', '--write-out=json', 'list')).toBe('ctl member list --hex --write-out=json');
    expect(found('mem', 'li')).toBe('ctl member list');
  });

  it('is not what stands behind -- or is the value of a flag', () => {
    expect(found('--', 'get')).toBe('ctl -- get');
    expect(found('--user', 'get', 'put', 'a')).toBe('ctl put --user get a');
  });

  it('that etcdctl has keeps its abbreviations, whatever is added', () => {
    // Beside `tree` and `top`, `hashkv`, `migrate`, `edit`, `diff`, `snapshot status`.
    expect(found('t')).toBe('ctl txn');
    expect(found('h')).toBe('ctl help');
    expect(found('en')).toBe('ctl endpoint');
    expect(found('sn', 's', 'file')).toBe('ctl snapshot save file');
    expect(found('tr')).toBe('ctl tree');
  });
});
