import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Client, ServerProcess } from '@kontiki-tools/harness';
import { type Content, contentOf } from './content.js';
import { fill, PAST_REVISION } from './fill.js';

/** Has a folder for each release. */
export const RELEASES: string = fileURLToPath(new URL('../../test/fixtures/', import.meta.url));

/** How a member was ended before its directory was copied. */
export const ENDS = ['stopped', 'killed'] as const;
export type End = (typeof ENDS)[number];

/**
 * Records the data of a built server, which later releases must open.
 * @param checkout the checkout of that release, built
 */
export async function record(release: string, checkout: string): Promise<void> {
  process.env['KONTIKI_SERVER'] = join(checkout, 'apps', 'server', 'dist', 'main.js');
  const folder = join(RELEASES, release);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const end of ENDS) {
    const server = await ServerProcess.start({ kind: 'kontiki' });
    try {
      const content = await using(server, async (client) => {
        await fill(client);
        return contentOf(client, PAST_REVISION);
      });
      await (end === 'stopped' ? server.stop() : server.kill());
      execFileSync('tar', ['-czf', join(folder, `${end}.tar.gz`), '-C', server.dataDirectory, '.']);
      writeJson(join(folder, `${end}.json`), content);
    } finally {
      await server.dispose();
    }
  }
}

/** Returns what the built server reads from a data directory of a release. */
export async function reopened(release: string, end: End): Promise<Content> {
  const server = await ServerProcess.start({
    kind: 'kontiki',
    prepare: (directory) => {
      mkdirSync(directory, { recursive: true });
      // Without paths as arguments: the tar of Git for Windows takes `C:` for a host.
      const input = readFileSync(join(RELEASES, release, `${end}.tar.gz`));
      execFileSync('tar', ['-xzf', '-'], { cwd: directory, input });
    },
  });
  try {
    return JSON.parse(json(await using(server, (client) => contentOf(client, PAST_REVISION)))) as Content;
  } finally {
    await server.dispose();
  }
}

export function kept(release: string, file: string): string {
  return readFileSync(join(RELEASES, release, file), 'utf8');
}

async function using<T>(server: ServerProcess, work: (client: Client) => Promise<T>): Promise<T> {
  const client = new Client(server.endpoint);
  try {
    return await work(client);
  } finally {
    client.close();
  }
}

function writeJson(file: string, content: Content): void {
  writeFileSync(file, `${json(content)}\n`);
}

function json(content: Content): string {
  return JSON.stringify(content, (_key, value) => (typeof value === 'bigint' ? String(value) : value), 2);
}
