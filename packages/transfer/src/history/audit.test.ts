import { expect, it } from 'vitest';
import { continueSearch } from './audit.js';

it('searches past the logins of a member that does not leave them out', async () => {
  const put = { number: 1, time: '', method: 'KV/Put', result: 'OK' };
  const logins = Array.from({ length: 300 }, () => ({ ...put, method: 'Auth/Authenticate' }));
  const pages = [{ lines: logins, next: 'older' }, { lines: [put] }];
  const source = { file: async <Content>(): Promise<Content> => pages.shift() as Content };
  const query = { text: '', since: '', before: '', logins: 'false' };
  const start = { id: '1', name: 'm1', lines: [], next: '' };
  expect((await continueSearch(source, start, query, new AbortController().signal)).lines).toEqual([put]);
});
