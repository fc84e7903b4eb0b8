import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { createState, textOf } from './code-editor.js';

it('changes nothing but what is typed, whatever the line ends are', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', '\r\n', '\n', '\r', '\ufeff', '\0', '\u2028', '\t') });
  await fc.assert(
    fc.property(text, fc.nat(), (before, at) => {
      const state = createState(before);
      const typed = state.update({ changes: { from: at % (state.doc.length + 1), insert: 'X' } }).state;
      expect(textOf(typed).replace('X', '')).toBe(before);
    }),
  );
});
