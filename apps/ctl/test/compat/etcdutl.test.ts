import { copyFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createClient } from '@kontiki/client';
import { findEtcd, releaseOf, ServerProcess } from '@kontiki-tools/harness';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type CommandLine, readCommandLines } from './command-lines.js';
import { comparable, withoutUsage } from './comparable.js';
import { type Outcome, runKontikictl, runProcess } from './outcome.js';

const sections = readCommandLines(new URL('etcdutl.txt', import.meta.url));
const etcd = findEtcd();
const etcdutl = etcd === undefined || releaseOf(etcd) !== '3.7' ? '' : join(etcd, '..', 'etcdutl');
/** Of the SHA-256 behind a snapshot. */
const CHECKSUM_BYTES = 32;

/** Each program has a directory with the same files, and they go through the same commands. */
describe.skipIf(!existsSync(etcdutl))('kontikictl does what etcdutl 3.7 does', () => {
  const root = mkdtempSync(join(tmpdir(), 'kontiki-ctl-'));
  const theirs = join(root, 'theirs');
  const ours = join(root, 'ours');

  beforeAll(async () => {
    mkdirSync(theirs);
    const server = await ServerProcess.start({ kind: 'etcd' });
    try {
      await using client = createClient({ endpoints: server.clientUrl });
      for (const value of ['1', '2', '3']) for (const key of ['a', 'b']) await client.put(key, value);
      await client.delete('b');
      await client.compact(3);
      const chunks: Uint8Array[] = [];
      for await (const chunk of client.maintenance.snapshot()) chunks.push(chunk);
      writeFileSync(join(theirs, 'snapshot.db'), Buffer.concat(chunks));
      await server.stop();
      cpSync(server.dataDirectory, join(theirs, 'data'), { recursive: true });
    } finally {
      await server.dispose();
    }
    // etcdutl changes files it only looks at: what is restored must be untouched.
    copyFileSync(join(theirs, 'snapshot.db'), join(theirs, 'fresh.db'));
    writeFileSync(join(theirs, 'bare.db'), readFileSync(join(theirs, 'snapshot.db')).subarray(0, -CHECKSUM_BYTES));
    cpSync(theirs, ours, { recursive: true });
  });
  afterAll(() => rmSync(root, { recursive: true, force: true }));

  describe.each(sections.map(({ title, lines }) => [title, lines] as const))('%s', (_title, lines) => {
    it.each(lines.map((line) => [line.text, line] as const))('%s', async (_text, line) => {
      const [expected, actual] = await Promise.all([
        runProcess([etcdutl, ...within(theirs, line).words], {}).then((outcome) => without(theirs, outcome)),
        runKontikictl(within(ours, line)).then((outcome) => without(ours, outcome)),
      ]);
      if (line.deviation === undefined) {
        expect(withoutUsage(comparable(actual))).toEqual(withoutUsage(comparable(expected)));
      } else expect(actual.code).toBe(expected.code);
    });
  });
});

function within(directory: string, line: CommandLine): CommandLine {
  return { ...line, words: line.words.map((word) => word.replaceAll('DIR', directory)) };
}

function without(directory: string, { code, stdout, stderr }: Outcome): Outcome {
  return { code, stdout: stdout.replaceAll(directory, 'DIR'), stderr: stderr.replaceAll(directory, 'DIR') };
}
