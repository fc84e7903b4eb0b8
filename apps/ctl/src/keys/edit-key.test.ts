import { expect, it } from 'vitest';
import { editorCommand, fileNameOf } from './edit-key.js';

it.each([
  ['notepad', ['notepad']],
  ['code  --wait', ['code', '--wait']],
  ['"C:\\Program Files\\edit.exe" --title="a b"', ['C:\\Program Files\\edit.exe', '--title=a b']],
])('on Windows, the editor %s starts without sh', (editor, words) => {
  expect(editorCommand(editor, 'C:\\a & b\\value', 'win32')).toEqual([...words, 'C:\\a & b\\value']);
});

it('the file of a key has a name that every system accepts', () => {
  const keys = ['app/config.json', 'app/aux.json', 'app/..', 'app/a:b', '/'];
  expect(keys.map(fileNameOf)).toEqual(['config.json', '_aux.json', '._', 'a_b', 'value']);
});
