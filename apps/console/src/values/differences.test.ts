import { diffLines, hunksOf } from '@kontiki/transfer/differences';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { diffPages } from './differences.js';
import { merge } from './merge.js';
import { lineEndOf, mergedText } from './merge-parts.js';

const text = fc.array(fc.constantFrom('a', 'b', 'c', ''), { maxLength: 12 }).map((lines) => lines.join('\n'));

describe('a difference', () => {
  it('contains both texts', async () => {
    await fc.assert(
      fc.property(text, text, (before, after) => {
        const lines = diffLines(before, after);
        if (lines.some(({ kind }) => kind === 'skipped')) return;
        const side = (other: string): string =>
          lines.flatMap((line) => (line.kind === 'skipped' || line.kind === other ? [] : [line.text])).join('\n');
        // The first version of a key removes nothing.
        if (before === '') expect(lines.every(({ kind }) => kind === 'added')).toBe(true);
        expect([side('added'), side('removed')]).toEqual([before, after]);
      }),
    );
  });

  it('finds one changed line among many equal ones, as in a long list in JSON', () => {
    const lines = Array.from({ length: 100_000 }, (_, i) => ['{', '"port": 80', '},'][i % 3]!);
    const [before, after] = [lines.join('\n'), lines.with(16, '"port": 81').with(90_001, '"port": 82').join('\n')];
    expect(diffPages(before, after)[0]!.match(/^[−+].*/gm)).toHaveLength(4);
    expect(merge(before, after, `first\n${before}`)).toEqual([{ kind: 'merged', text: `first\n${after}\n` }]);
  });

  it('replaces all between the first and the last change if it has no more time', () => {
    expect(hunksOf([...'xabcabcy'], [...'xcbacbay'], -1)).toEqual([{ from: 1, end: 7, lines: [...'cbacba'] }]);
  });

  it('leaves out equal lines that are far from a change', () => {
    const lines = Array.from({ length: 20 }, (_, i) => `line ${i}`);
    const changed = lines.with(10, 'new');
    expect(
      diffLines(lines.join('\n'), changed.join('\n')).map(
        (line) => `${line.kind} ${'text' in line ? line.text : line.count}`,
      ),
    ).toEqual([
      'skipped 7',
      'same line 7',
      'same line 8',
      'same line 9',
      'removed line 10',
      'added new',
      'same line 11',
      'same line 12',
      'same line 13',
      'skipped 6',
    ]);
  });
});

describe('a merge', () => {
  it('has the change of the only side that made one', async () => {
    await fc.assert(
      fc.property(text, text, (base, changed) => {
        expect(mergedText(merge(base, changed, base), new Map())).toBe(changed);
        expect(mergedText(merge(base, base, changed), new Map())).toBe(changed);
      }),
    );
  });

  it('has both changes if they are apart, and an equal change once', async () => {
    await fc.assert(
      fc.property(text, text, text, (first, second, changed) => {
        const joined = (...texts: string[]): string =>
          texts.map((each, i) => each.replace(/^/gm, `${i}`)).join('\n-\n');
        const parts = merge(joined(first, second), joined(changed, second), joined(first, changed));
        expect(parts).toEqual([{ kind: 'merged', text: `${joined(changed, changed)}\n` }]);
        expect(merge(first, changed, changed)).toEqual([{ kind: 'merged', text: `${changed}\n` }]);
      }),
    );
  });

  it.each([
    ['a\r\nd', 'a\r\nd\r\ne', 'a\r\nd\r\nf', 'a\r\nd\r\ne\r\nf'],
    ['a\r\nd', 'a\r\ne', 'a\r\nf', 'a\r\ne\r\nf'],
    ['d', 'd\ne', 'd\r\nf', 'd\ne\nf'],
  ])('keeps both changes at the end of %j', (base, mine, theirs, expected) => {
    const parts = merge(base, mine, theirs);
    expect(mergedText(parts, new Map([[1, 'both']]), lineEndOf(base, mine, theirs))).toBe(expected);
  });

  it('is with CRLF what it is with LF', async () => {
    await fc.assert(
      fc.property(text, text, text, fc.constantFrom('mine', 'theirs', 'both'), (base, mine, theirs, choice) => {
        fc.pre((base + mine + theirs).includes('\n'));
        const merged = (end: string): string => {
          const [a, b, c] = [base, mine, theirs].map((each) => each.replaceAll('\n', end));
          const parts = merge(a!, b!, c!);
          return mergedText(parts, new Map(parts.map((_, i) => [i, choice])), lineEndOf(a!, b!, c!));
        };
        expect(merged('\r\n')).toBe(merged('\n').replaceAll('\n', '\r\n'));
      }),
    );
  });

  it('can become the text of either side where both changed the same lines', () => {
    const parts = merge('host: a\nport: 1\nlog: no', 'host: mine\nport: 1\nlog: no', 'host: theirs\nport: 1\nlog: yes');
    expect(parts.map(({ kind }) => kind)).toEqual(['conflict', 'merged']);
    expect(mergedText(parts, new Map())).toBe('host: mine\nport: 1\nlog: yes');
    expect(mergedText(parts, new Map([[0, 'theirs']]))).toBe('host: theirs\nport: 1\nlog: yes');
    expect(mergedText(parts, new Map([[0, 'both']]))).toBe('host: mine\nhost: theirs\nport: 1\nlog: yes');
  });
});
