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
});
