import { describe, expect, it } from 'vitest';
import { decodeText } from './text-file.js';

const TEXT = 'name: bücher\n# end\n';
const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

describe('the text of a file', () => {
  it.each<[string, Buffer | string]>([
    ['UTF-8', Buffer.from(TEXT)],
    ['UTF-8 with a byte-order mark', Buffer.from(`\ufeff${TEXT}`)],
    ['text with a byte-order mark', `\ufeff${TEXT}`],
    ['UTF-16, little end first', utf16(`\ufeff${TEXT}`)],
    ['UTF-16, big end first', utf16(`\ufeff${TEXT}`).swap16()],
    ['UTF-16 without a mark, little end first', utf16(TEXT)],
    ['UTF-16 without a mark, big end first', utf16(TEXT).swap16()],
    ['CRLF', Buffer.from(TEXT.replaceAll('\n', '\r\n'))],
    ['CR alone', Buffer.from(TEXT.replaceAll('\n', '\r'))],
  ])('is the same in %s', (_, content) => {
    expect(decodeText(content)).toBe(TEXT);
  });

  it('is rejected if the encoding is unknown', () => {
    expect(() => decodeText(Buffer.from('a: b\nname: b\xfccher\n', 'latin1'))).toThrow(
      'is neither UTF-8 nor UTF-16 (line 2): save it as UTF-8',
    );
  });

  it('may be empty', () => {
    expect(decodeText(new Uint8Array())).toBe('');
  });
});
