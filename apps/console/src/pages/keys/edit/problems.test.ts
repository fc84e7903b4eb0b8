import { encodeText } from '@kontiki/transfer';
import { expect, it } from 'vitest';
import { JOBS } from '../../../worker/jobs.js';
import { problemOf } from './problems.js';

it.each([
  ['{"a": ', 'json', 'a', '', 'json'],
  ['{"a": ', 'text', 'new.json', '', 'json'],
  ['{"a": ', 'text', 'a', '{"a": 1}', 'json'],
  ['a: 1\nb: {c: 1, c: 2}', 'text', 'new.yml', '', 'yaml'],
  ['a: 1\nb: {a: 1}', 'text', 'new.yml', '', undefined],
  ['a: [', 'text', 'new.yml', '', 'yaml'],
  ['{"a": ', 'text', 'a', 'text', undefined],
  ['7b', 'hex', 'a.json', '{}', undefined],
  ['{}', 'text', 'a.json', '', undefined],
] as const)('%j as %s, for the key %s with %j, is invalid as: %s', async (text, chosen, key, before, format) => {
  expect((await problemOf(text, chosen, key, encodeText(before), JOBS.yamlProblem))?.format).toBe(format);
});
