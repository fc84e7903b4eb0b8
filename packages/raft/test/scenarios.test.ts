import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { runScenario } from '../src/testing/scenario.js';

const folder = new URL('./scenarios/', import.meta.url);

describe('scenarios: every output matches the file (rewritten by `vitest -u`)', () => {
  it.each(readdirSync(folder))('%s', async (file) => {
    const path = new URL(file, folder);
    await expect(runScenario(readFileSync(path, 'utf8'))).toMatchFileSnapshot(fileURLToPath(path));
  });
});
