/** The published files of every package: types for every `moduleResolution`, the manifest, and nothing that is not needed. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { publishedLibraries } from '@kontiki-tools/harness';
import { afterAll, describe, expect, it } from 'vitest';
import { packPackages } from '../../src/installation.js';
import { attwProblems, publintMessages, readTarball } from '../../src/package-checks.js';

const folder = mkdtempSync(join(tmpdir(), 'kontiki-tarballs-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
packPackages([...publishedLibraries().map((name) => `@kontiki/${name}`), 'kontiki'], folder);
packPackages(['kontikictl'], folder);

describe.each(readdirSync(folder))('%s', (name) => {
  const file = join(folder, name);
  const pack = readTarball(file);

  it('has no problems that attw or publint know', async () => {
    expect([...(await publintMessages(file)), ...(await attwProblems(file))]).toEqual([]);
  });

  it('contains only files that are of use, and all that its pages link to', () => {
    const files = pack.listFiles();
    expect(files.filter((file) => /\.map$|tsbuildinfo|\.test\.|\/src\/|\/\.types\//.test(file))).toEqual([]);
    expect(files.filter((file) => file.endsWith('/LICENSE'))).toHaveLength(1);
    const pages = files.filter((file) => file.endsWith('.md'));
    expect(pages.length).toBeGreaterThan(0);
    const links = pages.flatMap((page) =>
      [...pack.readFile(page).matchAll(/\]\((?!https?:|#)([^)#]+)/g)].map(([, link]) => posix.join(page, '..', link!)),
    );
    expect(links.filter((link) => !pack.fileExists(link))).toEqual([]);
  });

  it('has a manifest with everything that a registry shows', () => {
    const manifest = JSON.parse(
      pack.readFile(pack.listFiles().find((file) => /^\/node_modules\/(@[^/]+\/)?[^/]+\/package\.json$/.test(file))!),
    );
    expect(manifest).toMatchObject({
      description: expect.stringMatching(/\.$/),
      keywords: expect.arrayContaining([expect.any(String)]),
      license: 'Apache-2.0',
      engines: { node: '>=26.15' },
    });
  });
});
