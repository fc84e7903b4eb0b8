/*
 * Measures backup and restore for some sizes of data: sizes.ts [--s3] MEGABYTES…
 * With `--s3` the backup is encrypted and in object storage. Half of the data is in the full snapshot, half in changes.
 */
import { execFile, execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Client, findBackupProgram, repositoryRoot, S3Server, ServerProcess } from '@kontiki-tools/harness';

const VALUE_BYTES = 10_000;
const KEYS_IN_TXN = 100;
const MAIN = join(repositoryRoot, 'apps', 'ctl', 'dist', 'main.js');
const REPORT = 'data:text/javascript,process.on("exit", () => console.error(JSON.stringify(process.resourceUsage())))';

const s3 = process.argv.includes('--s3') ? await S3Server.start(findBackupProgram('weed')!) : undefined;
try {
  for (const megabytes of process.argv.slice(2).map(Number).filter(Boolean)) await measure(megabytes);
} finally {
  await s3?.dispose();
}

async function measure(megabytes: number): Promise<void> {
  const member = await ServerProcess.start({ kind: 'kontiki', flags: ['--quota-backend-bytes=8589934592'] });
  const client = new Client(member.endpoint);
  try {
    const identity = join(member.directory, 'key');
    const keygen = (...args: readonly string[]): string =>
      String(execFileSync(findBackupProgram('age-keygen')!, args, { stdio: 'pipe' }));
    if (s3 !== undefined) keygen('-o', identity);
    const place = s3 === undefined ? 'backup' : `s3://backups/${megabytes}`;
    const to = [
      `--to=${place}`,
      '--once',
      ...(s3 === undefined ? [] : [`--recipient=${keygen('-y', identity).trim()}`]),
    ];
    const from = [`--from=${place}`, ...(s3 === undefined ? [] : [`--identity-file=${identity}`])];
    const timed = async (name: string, ...args: readonly string[]): Promise<void> => {
      const startedMs = performance.now();
      const words = [`--import=${REPORT}`, MAIN, `--endpoints=${member.endpoint}`, 'backup', ...args];
      const { stderr } = await promisify(execFile)(process.execPath, words, {
        cwd: member.directory,
        env: { ...s3?.env },
      });
      const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(
        stderr.trim().split('\n').at(-1)!,
      ) as NodeJS.ResourceUsage;
      const seconds = [(performance.now() - startedMs) / 1e3, (userCPUTime + systemCPUTime) / 1e6].map((each) =>
        each.toFixed(1),
      );
      console.log(
        `${megabytes} MB, ${name}: ${seconds[0]} s, ${seconds[1]} s of CPU, ${Math.round((maxRSS * 1024) / 1e6)} MB of memory`,
      );
    };
    let keys = 0;
    const fillHalf = async (): Promise<void> => {
      const value = randomBytes(VALUE_BYTES);
      for (let bytes = 0; bytes < megabytes * 5e5; bytes += KEYS_IN_TXN * VALUE_BYTES) {
        const success = Array.from({ length: KEYS_IN_TXN }, () => ({
          request: { $case: 'requestPut' as const, value: { key: Buffer.from(`key/${keys++}`), value } },
        }));
        // The same puts again do no harm after a time-out.
        while (!(await client.kv.txn({ success })).ok) if (member.pid === undefined) throw new Error(member.log());
      }
    };
    await fillHalf();
    await timed('first backup, of one half', 'run', ...to);
    await fillHalf();
    await timed('backup of the other half as changes', 'run', ...to);
    await member.stop();
    await timed('restore', 'restore', ...from, '--at=latest', '--data-dir=restored');
  } finally {
    client.close();
    await member.dispose();
  }
}
