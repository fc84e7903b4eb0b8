import { describe, expect, it } from 'vitest';
import { inMemoryRepository } from '../src/repository.js';
import { documentedTests } from '../src/rules/documented-tests.js';

describe('linked tests', () => {
  const problems = (line: string): readonly string[] =>
    documentedTests(
      inMemoryRepository({
        'docs/a.md': `first\n${line}`,
        'src/lock.test.ts': "describe('a lock', () => {\n  it.each([1])('is exclusive %i times', () => {});\n});",
      }),
    ).map(({ file, line, problem }) => `${file}:${line} ${problem}`);

  it('accepts existing tests', () => {
    expect(problems('[a lock › is exclusive %i times](../src/lock.test.ts), [a lock](../src/lock.test.ts)')).toEqual(
      [],
    );
    expect(problems('[anything](../src/lock.ts)')).toEqual([]);
  });

  it('takes the titles from the comments after a link', () => {
    expect(problems('- [lock.test.ts](../src/lock.test.ts)\n  <!-- a lock -->\n  <!-- a lock › is fair -->')).toEqual([
      'docs/a.md:2 src/lock.test.ts has no test "is fair"',
    ]);
  });

  it('reports a test with another title, and a missing file', () => {
    expect(problems('[a lock](../src/lock.test.ts) [a lock › is exclusive](../src/lock.test.ts)')).toEqual([
      'docs/a.md:2 src/lock.test.ts has no test "is exclusive"',
    ]);
    expect(problems('[a lock](src/lock.test.ts)')).toEqual(['docs/a.md:2 there is no docs/src/lock.test.ts']);
  });
});
