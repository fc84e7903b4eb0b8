import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import * as deprecated from '../src/deprecated.js';
import * as main from '../src/index.js';
import * as node from '../src/node.js';

const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');

describe('the README', () => {
  it('lists every export that is not deprecated', () => {
    const names = [...Object.keys(main), ...Object.keys(node)].filter((name) => !(name in deprecated));
    for (const name of names) expect(readme).toContain(`\`${name}\``);
  });
});
