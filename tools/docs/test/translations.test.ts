import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { readRepositoryPages } from '../src/repository-pages.js';

const pages = readRepositoryPages(fileURLToPath(new URL('../../..', import.meta.url)));
const translations = pages.flatMap(({ file, markdown }) => {
  const source = file === 'docs/zh/README.md' ? 'README.md' : file.replace(/^docs\/zh\//, 'docs/');
  const original = pages.find((page) => page.file === source && page.file !== file);
  return original === undefined ? [] : [{ file, markdown, original: original.markdown }];
});

it('there are translations', () => expect(translations).not.toEqual([]));

it.each(translations)('$file has the commands, output and pictures of its original', ({ markdown, original }) => {
  expect(examplesOf(markdown)).toEqual(examplesOf(original));
});

/** Code blocks without their comments, and the names of pictures. */
function examplesOf(markdown: string): readonly string[] {
  return [...markdown.matchAll(/```\w+\n(.+?)```|!\[.*?\]\(.*?([^/)]+)\)/gs)].map(
    ([, code, picture]) => picture ?? code!.replace(/^\s*\/\/.*\n/gm, '').replace(/\s*(?:#| \/\/) .*$/gm, ''),
  );
}
