import { expect, it } from 'vitest';
import { draftAs } from './drafts.js';

it('stays what was typed when the format changes, unless that would change its bytes', () => {
  const draft = { base: undefined, text: '{"a":\n"é"', format: 'json' } as const;
  expect(draftAs(draft, 'text')).toBe(draft.text);
  const hex = draftAs(draft, 'hex')!;
  expect(draftAs({ ...draft, text: hex, format: 'hex' }, 'yaml')).toBe(draft.text);
  expect(draftAs({ ...draft, text: 'ff', format: 'hex' }, 'text')).toBeUndefined();
  expect(draftAs({ ...draft, text: 'f', format: 'hex' }, 'text')).toBeUndefined();
});
