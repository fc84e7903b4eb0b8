import { expect, it } from 'vitest';
import { siteLinkOf } from './site-link.js';

const pages = [
  'README.md',
  'docs/README.md',
  'docs/guides/tls.md',
  'docs/decisions/0001-a.md',
  'packages/raft/README.md',
].map((file) => ({ file, title: file, markdown: '' }));

it('leads from file to file, from folder to index, and to nothing for other files', () => {
  expect(siteLinkOf('packages/raft/README.md', '../../docs/guides/tls.md#files', pages)).toBe('/guides/tls.md#files');
  expect(siteLinkOf('docs/guides/tls.md', '../../packages/raft', pages)).toBe('/packages/raft/index.md');
  expect(siteLinkOf('docs/guides/tls.md', '../../README.md', pages)).toBe('/index.md');
  expect(siteLinkOf('docs/guides/tls.md', '../README.md', pages)).toBe('/all-pages.md');
  expect(siteLinkOf('docs/guides/tls.md', '../decisions', pages)).toBe('/decisions/0001-a.md');
  expect(siteLinkOf('docs/guides/tls.md', '../../ops/rules.yml', pages)).toBeUndefined();
});
