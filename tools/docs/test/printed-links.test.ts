/** Messages, findings of `doctor` and alert rules name pages of the manual. */
import { execFileSync } from 'node:child_process';
import { repositoryRoot } from '@kontiki-tools/harness';
import { expect, it } from 'vitest';
import { anchorsOf } from '../src/markdown.js';
import { readRepositoryPages } from '../src/repository-pages.js';

const anchors = new Map(readRepositoryPages(repositoryRoot).map(({ file, markdown }) => [file, anchorsOf(markdown)]));

function isDead(link: string): boolean {
  const [file, anchor] = link.split('#');
  return anchor === undefined ? !anchors.has(file!) : !anchors.get(file!)?.has(anchor);
}

it('the pages and headings that the programs, alert rules and deployments name exist', () => {
  const link =
    '(docs/((coming-from|guides|reference)/[a-z0-9.-]+|install|troubleshooting|production-checklist)|ADVISORIES|SECURITY)\\.md(#[a-z0-9-]+)?';
  const args = ['grep', '-ohE', link, '--', 'apps/*/src/*', 'packages/*/src/*', 'ops', 'deploy', ':!*.test.*'];
  const links = execFileSync('git', args, { cwd: repositoryRoot, encoding: 'utf8' }).trim().split('\n');
  expect(links.filter(isDead)).toEqual([]);
});
