import { expect, it } from 'vitest';
import { WrongPasswords } from './wrong-passwords.js';

it('drops old parties, but keeps one that goes on repeating its password', () => {
  const wrong = new WrongPasswords();
  wrong.add('steady', 'old', 'v1');
  for (let i = 0; i < 10_000; i++) {
    wrong.add(`party ${i}`, 'old');
    if (i % 100 !== 0) continue;
    expect(wrong.find('steady', 'old')).toBe('v1');
    wrong.add('steady', 'old', 'v1');
  }
  expect(wrong.find('party 0', 'old')).toBeUndefined();
  wrong.delete('steady', 'old');
  expect(wrong.find('steady', 'old')).toBeUndefined();
});
