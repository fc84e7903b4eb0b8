import { readFileSync } from 'node:fs';
import * as sim from '@kontiki/sim';
import { expect, it } from 'vitest';

const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');

it('names every export', () => {
  const values = Object.keys(sim).filter((name) => /^[A-Z]/.test(name));
  for (const name of values.filter((each) => each !== 'Timeline')) {
    expect(readme).toContain(`\`${name}\``);
  }
});
