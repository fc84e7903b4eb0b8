import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { decodeFile, EncodingError } from './decode-file.js';

const TEXT = 'name: bücher\r\n# end\n';
const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

function refusalOf(bytes: Uint8Array): EncodingError {
  try {
    decodeFile(bytes);
  } catch (error) {
    if (error instanceof EncodingError) return error;
  }
  return expect.unreachable();
}

it.each(['', TEXT, '上\ufffd😀'])('reads %j in UTF-8, and in what a byte-order mark names', (text) => {
  const marked = `\ufeff${text}`;
  for (const bytes of [Buffer.from(text), Buffer.from(marked), utf16(marked), utf16(marked).swap16()])
    expect(decodeFile(bytes)).toBe(text);
});

it.each([
  ['Latin-1', Buffer.from('a\r\nb\rc\nü', 'latin1'), 'invalid', 4],
  ['UTF-8 that is cut off', Buffer.from('a\n€').subarray(0, -1), 'invalid', 2],
  ['UTF-16 that is cut off', utf16('\ufeffa\nb').subarray(0, -1), 'invalid', 2],
  ['half a surrogate pair', utf16('\ufeff\ud800a'), 'invalid', 1],
  ['NUL', Buffer.from('a\n\0'), 'nul', 2],
  ['UTF-16 that was appended to UTF-8', Buffer.concat([Buffer.from('a\n'), utf16('b\n')]), 'nul', 2],
  ['UTF-32', Buffer.from('fffe000061000000', 'hex'), 'nul', 1],
])('refuses %s, and names the line', (_, bytes, problem, line) => {
  expect(refusalOf(bytes)).toMatchObject({ problem, line, message: expect.stringContaining(`(line ${line})`) });
});

it.each([
  ['ISO-8859-1', Buffer.from(TEXT, 'latin1')],
  ['UTF-16LE', utf16(TEXT)],
  ['UTF-16BE', utf16(TEXT).swap16()],
])('reads %s after the conversion that the error names', (encoding, input) => {
  const { message } = refusalOf(input);
  const [, usual, to] = /iconv -f (\S+) -t ([\w-]+)/.exec(message)!;
  const from = input[0] === 0 ? /-f (\S+) if it begins with NUL/.exec(message)![1] : usual;
  const converted = execFileSync('iconv', ['-f', from!.replace('ITS-ENCODING', encoding), '-t', to!], { input });
  expect(decodeFile(converted)).toBe(TEXT);
});
