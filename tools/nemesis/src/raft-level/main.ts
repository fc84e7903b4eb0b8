import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { integerArgument } from '@kontiki-tools/harness';
import { Command } from 'commander';
import { RaftLevelRun } from './run.js';

const options = new Command('raft-level')
  .description('Takes three members of @kontiki/raft/level under load through kills, a new member and a lost quorum.')
  .option('--megabytes <n>', 'size of the database; the disk needs six times as much', integerArgument(1), 2000)
  .option('--kills <n>', 'number of kills', integerArgument(0), 30)
  .option('--seed <n>', 'seed of load and kills; the timing is not repeatable', integerArgument(0), 1)
  .parse()
  .opts<{ megabytes: number; kills: number; seed: number }>();

const folder = mkdtempSync(join(tmpdir(), 'raft-level-'));
process.once('SIGINT', () => process.exit(130));
process.once('SIGTERM', () => process.exit(143));
process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
// Other work on the machine shows in all times.
const print = (line: string): void => console.log(`${line} (load average ${loadavg()[0]!.toFixed(1)})`);
const run = new RaftLevelRun({ ...options, folder, print });
await run.run();
for (const violation of run.violations) console.log(`VIOLATION: ${violation}`);
console.log(`${run.violations.length} violations`);
process.exitCode = run.violations.length === 0 ? 0 : 1;
