import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { freePorts } from '@kontiki-tools/harness';
import { buildSync } from 'esbuild';
import { expect, it } from 'vitest';

/** The suite creates more than a thousand databases, and founding so many clusters of three takes minutes. */
const MEMBERS = process.env['KONTIKI_THOROUGH'] === '1' ? 3 : 1;
const pathOf = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

const MODES = [
  { members: MEMBERS, options: {} },
  // The suite needs every database to open, so there can be no standbys.
  { members: 1, options: { exclusive: true, localReads: true } },
  ...(MEMBERS === 1
    ? []
    : [
        { members: 1, options: { exclusive: true } },
        { members: MEMBERS, options: { localReads: true } },
      ]),
];

it.for(MODES)("passes abstract-level's suite: %j", { timeout: 900_000 }, async ({ members, options }, { signal }) => {
  const outfile = pathOf('../../node_modules/.cache/level-suite.mjs');
  buildSync({
    entryPoints: [pathOf('level-suite.mjs')],
    external: ['abstract-level', 'memory-level', 'tape'],
    conditions: ['@kontiki/source'],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
  });
  const args = [outfile, JSON.stringify(options), members, ...(await freePorts(150 * members))].map(String);
  const output = await new Promise<string>((resolve) =>
    execFile(process.execPath, args, { signal, maxBuffer: 2 ** 26 }, (error, stdout) =>
      resolve(stdout + (error ?? '')),
    ),
  );
  expect(output.match(/^not ok.*(\n {2}.*)*/gm)).toBeNull();
  expect(output.slice(-3000)).toMatch(/# pass +\d{4,}\s+# ok\s+$/);
});
