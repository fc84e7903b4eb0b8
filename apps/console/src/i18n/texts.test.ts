import { MESSAGES } from '@kontiki/transfer';
import { expect, it } from 'vitest';
import { en, type TextId } from './en.js';
import { zh } from './zh.js';

const placeholders = (text: string): readonly string[] => [...text.matchAll(/\{\w+\}/g)].map(([name]) => name).sort();

it.each(Object.entries({ ...en, ...MESSAGES }))('%s has the same values in each language', (id, text) => {
  expect(placeholders(zh[id as TextId])).toEqual(placeholders(text));
});
