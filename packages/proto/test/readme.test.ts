import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import * as proto from '../src/index.js';

const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');

describe('the README', () => {
  it('names every namespace', () => {
    const namespaces = Object.entries(proto).filter(([, value]) => typeof value === 'object');
    expect(namespaces.length).toBe(15);
    for (const [name] of namespaces) expect(readme).toMatch(new RegExp(`^\\|.*\`${name}\`.*\\|`, 'm'));
  });

  it('has a line for every error of the reader', () => {
    const reader = readFileSync(new URL('../src/wire/reader.ts', import.meta.url), 'utf8');
    const utf8 = readFileSync(new URL('../src/wire/utf8.ts', import.meta.url), 'utf8');
    const texts = [...(reader + utf8).matchAll(/new (?:Range)?Error\([`'](.*?)(?:\$\{|[`'])/g)].map(
      ([, text = '']) => text,
    );
    expect(texts.length).toBe(11);
    const table = readme.slice(readme.indexOf('## Errors')).replaceAll(/\b(?:N|500)\b/g, '');
    for (const text of texts.filter((each) => !each.startsWith('groups nested'))) expect(table).toContain(text);
  });
});
