import { posix } from 'node:path';
import type { Finding } from '../finding.js';
import type { Repository } from '../repository.js';

/** A link to a test file. The comments after it name its tests, with their groups: `<!-- a lock › is exclusive -->`. */
const TEST_LINK = /\[([^\]]+)\]\(([^)\s]+\.test\.ts)\)((?:\s*<!-- .+? -->)*)/g;

/** Tests that are linked in documents must exist with their titles. Without a comment, the label is the title. */
export function documentedTests(repository: Repository): Finding[] {
  return repository.files
    .filter((file) => file.endsWith('.md'))
    .flatMap((file) => {
      const page = repository.text(file);
      return [...page.matchAll(TEST_LINK)].flatMap(({ 1: label, 2: link, 3: comments, index }) => {
        const titles = [...comments!.matchAll(/<!-- (.+?) -->/g)].map(([, title]) => title!);
        const line = page.slice(0, index).split('\n').length;
        return (titles.length > 0 ? titles : [label!]).flatMap((title) => {
          const problem = missing(repository, posix.join(posix.dirname(file), link!), title);
          const remedy = 'Correct the title, or write the test';
          return problem === undefined ? [] : [{ file, line, rule: 'linked tests exist', problem, remedy }];
        });
      });
    });
}

function missing(repository: Repository, path: string, name: string): string | undefined {
  if (!repository.files.includes(path)) return `there is no ${path}`;
  const text = repository.text(path);
  const part = name.split(' › ').find((each) => !["'", '`', '"'].some((quote) => text.includes(quote + each + quote)));
  return part === undefined ? undefined : `${path} has no test "${part}"`;
}
