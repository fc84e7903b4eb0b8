import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { openProblem } from '../flags/open-problem.js';
import { errorText } from './error-text.js';

function missingFile(): Error {
  try {
    readFileSync('/missing/file');
  } catch (error) {
    return error as Error;
  }
  throw new Error('unexpected file');
}

it('has the messages of the causes', () => {
  const cause = new Error('b', { cause: new Error('c') });
  expect(errorText(new Error('a', { cause }))).toBe('a: b: c');
  expect(errorText(new Error('a', { cause: 'text' }))).toBe('a: text');
  expect(errorText(undefined)).toBe('undefined');
});

it('says what a system error is only once', () => {
  const cause = missingFile();
  expect(errorText(new Error(openProblem(cause, 'x.pem'), { cause }))).toBe('open x.pem: no such file or directory');
  expect(errorText(new Error('cannot start', { cause }))).toBe(`cannot start: ${cause.message}`);
  const inUse = new Error('listen EADDRINUSE: address already in use 127.0.0.1:1');
  expect(errorText(new Error('cannot listen: address already in use', { cause: inUse }))).toBe(
    'cannot listen: address already in use',
  );
});
