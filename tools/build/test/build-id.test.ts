import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildId } from '../src/build-id.mjs';

const FILES = { 'pnpm-lock.yaml': '', 'packages/a/src/deep/a.ts': 'a', 'apps/server/src/main.ts': 'main' };

function idWith(changes: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), 'kontiki-build-id-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries({ ...FILES, ...changes })) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return buildId(['server'], root);
}

it.each(Object.keys(FILES))('the build id changes with %s', (path) => {
  expect(idWith({ [path]: 'changed' })).not.toBe(idWith({}));
});

it('the build id does not depend on the checkout, on tests or on other programs', () => {
  expect(idWith({ 'packages/a/src/a.test.ts': 'test', 'apps/ctl/src/main.ts': 'other' })).toBe(idWith({}));
});
