/*
 * Measures how far the backup service is behind a member under steady writes, and its memory: pace.ts WRITES_A_SECOND SECONDS
 * The lag is the age of the oldest acknowledged write that is not stored yet. Linux only.
 */
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Client, freePorts, poll, ServerProcess } from '@kontiki-tools/harness';
import { BackupProcess, runTool } from './backup-process.js';

const KEYS = 20_000;
const VALUE_BYTES = 1_000;
const MAX_IN_FLIGHT = 1_000;

const [rate = 2_000, seconds = 120] = process.argv.slice(2).map(Number);
const member = await ServerProcess.start({ kind: 'kontiki' });
const client = new Client(member.endpoint);
const [port] = await freePorts(1);
const directory = join(member.directory, 'backup');
const service = new BackupProcess([member.endpoint], directory, '24h', [`--listen-metrics=127.0.0.1:${port}`]);
/** By revision. */
const acknowledgedMs: number[] = [];

async function storedRevision(): Promise<number> {
  const text = await fetch(`http://127.0.0.1:${port}/metrics`).then((response) => response.text(), String);
  return Number(/^kontiki_backup_newest_point_revision (\d+)$/m.exec(text)?.[1] ?? 0);
}

async function write(endMs: number): Promise<void> {
  const startMs = performance.now();
  let [sent, inFlight] = [0, 0];
  while (performance.now() < endMs) {
    for (; sent < ((performance.now() - startMs) * rate) / 1000 && inFlight < MAX_IN_FLIGHT; sent++) {
      inFlight++;
      const value = Buffer.from(randomBytes(VALUE_BYTES / 2).toString('hex'));
      void client.kv.put({ key: Buffer.from(`key/${sent % KEYS}`), value }).then((result) => {
        inFlight--;
        if (result.ok) acknowledgedMs[result.response.header!.revision] = performance.now();
      });
    }
    await setTimeout(5);
  }
}

try {
  service.start();
  if (!(await poll(async () => (await storedRevision()) > 0, { timeoutMs: 60_000 }))) throw new Error(service.log);
  const endMs = performance.now() + 1000 * seconds;
  const writing = write(endMs);
  const lagsMs: number[] = [];
  while (performance.now() < endMs) {
    await setTimeout(100);
    const missingMs = acknowledgedMs[(await storedRevision()) + 1];
    lagsMs.push(missingMs === undefined ? 0 : performance.now() - missingMs);
  }
  await writing;
  const peakKib = Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${service.pid}/status`, 'utf8'))![1]);
  await service.end('SIGTERM');
  const [median, worst] = [lagsMs.length >> 1, -1].map((at) =>
    (lagsMs.toSorted((a, b) => a - b).at(at)! / 1000).toFixed(1),
  );
  console.log(`${Math.round(acknowledgedMs.length / seconds)} writes a second for ${seconds} s`);
  console.log(`lag: median ${median} s, at most ${worst} s; peak memory ${Math.round((peakKib * 1024) / 1e6)} MB`);
  console.log(await runTool('backup', 'verify', '--from', directory));
} finally {
  client.close();
  await member.dispose();
}
