import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import * as main from '../src/index.js';
import * as node from '../src/node.js';

const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');

describe('the README', () => {
  it('lists every export', () => {
    const names = [...Object.keys(main), ...Object.keys(node)];
    for (const name of names) expect(readme).toContain(`\`${name}\``);
  });
});
