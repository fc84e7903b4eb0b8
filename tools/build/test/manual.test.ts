import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { manualFiles } from '../src/distribution/manual.js';

const files = new Map(manualFiles().map(([path, content]) => [path, Buffer.from(content).toString()]));

it('every relative link in the packaged manual leads to a file or folder of the manual', () => {
  const exists = (path: string): boolean => [...files.keys()].some((each) => `${each}/`.startsWith(`${path}/`));
  const dead = [...files]
    .filter(([path]) => path.endsWith('.md'))
    .flatMap(([path, markdown]) =>
      [...markdown.replace(/^ *```.*?^ *```|`[^`]*`/gms, '').matchAll(/(?:\]\(|^\[.+\]: +)([^)#\s]+)/gm)]
        .map(([, target]) => target!)
        .filter((target) => !/^[a-z]+:/.test(target))
        .filter((target) => !exists(posix.join(posix.dirname(path), target).replace(/\/$/, '')))
        .map((target) => `${path}: ${target}`),
    );
  expect(dead).toEqual([]);
});

it('the manual has the pages outside of docs that programs and guides name', () => {
  const pages = ['CHANGELOG.md', 'SECURITY.md', 'ADVISORIES.md', 'packages/client/docs/recipes.md'];
  expect([...files.keys()]).toEqual(expect.arrayContaining(pages));
});

it('a link to a file that the manual lacks says where that file is', () => {
  expect(files.get('docs/guides/helm.md')).toContain(
    '`values.yaml` (`deploy/helm/kontiki/values.yaml` in the repository)',
  );
});

it('the guides lack the hidden commands with which tests damage a cluster', () => {
  expect(files.get('docs/guides/lose-the-quorum.md')).toContain('## Recover from a surviving member');
  expect([...files].filter(([, text]) => /^<!-- trial/m.test(text)).map(([path]) => path)).toEqual([]);
});
