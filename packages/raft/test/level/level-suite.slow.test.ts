import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { freePorts } from '@kontiki-tools/harness';
import { buildSync } from 'esbuild';
import { expect, it } from 'vitest';

/** The suite creates more than a thousand databases, and founding so many clusters of three takes minutes. */
const MEMBERS = process.env['KONTIKI_THOROUGH'] === '1' ? 3 : 1;
const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

it(`passes the test suite of abstract-level in a cluster of ${MEMBERS}`, async ({ signal }) => {
  const outfile = pathOf('../../node_modules/.cache/level-suite.mjs');
  buildSync({
    entryPoints: [pathOf('level-suite.mjs')],
    external: ['abstract-level', 'memory-level', 'tape'],
    conditions: ['@kontiki/source'],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
  });
  const args = [outfile, MEMBERS, ...(await freePorts(150 * MEMBERS))].map(String);
  const output = await new Promise<string>((resolve) =>
    execFile(process.execPath, args, { signal, maxBuffer: 2 ** 26 }, (error, stdout) =>
      resolve(stdout + (error ?? '')),
    ),
  );
  expect(output.match(/^not ok.*(\n {2}.*)*/gm)).toBeNull();
  expect(output.slice(-3000)).toMatch(/# pass +\d{4,}\s+# ok\s+$/);
}, 900_000);
