import { expect, it } from 'vitest';
import { keepLogin, takeLogin } from './kept-login.js';

const LOGIN = { user: 'ann', token: 'abc.7', permissions: [] };

it.each([
  ['a reload gets the login', true, 2000, LOGIN],
  ['a tab that is opened again gets no login', false, 2000, undefined],
  ['a reload much later gets no login', true, 60_000, undefined],
])('%s, and none stays in the browser', (_, isReload, nowMs, expected) => {
  const items = new Map<string, string>();
  const storage = () => ({
    getItem: (name: string) => items.get(name) ?? null,
    setItem: (name: string, text: string) => void items.set(name, text),
    removeItem: (name: string) => void items.delete(name),
  });
  keepLogin(storage, LOGIN, 1000);
  expect(takeLogin(storage, isReload, nowMs)).toEqual(expected);
  expect(items.size).toBe(0);
});
