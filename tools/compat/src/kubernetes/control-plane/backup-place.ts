import assert from 'node:assert/strict';
import { join } from 'node:path';
import { findBackupProgram, repositoryRoot, S3Server } from '@kontiki-tools/harness';
import { until } from './until.js';
import type { Workspace } from './workspace.js';

export const PLACE = 's3://backups/kubernetes';

/** A real S3 server and a key of age, with `kontikictl backup` for them. */
export class BackupPlace implements AsyncDisposable {
  readonly s3: S3Server;
  readonly recipient: string;
  readonly #workspace: Workspace;
  readonly #clientFlags: readonly string[];

  private constructor(workspace: Workspace, clientFlags: readonly string[], s3: S3Server, recipient: string) {
    this.#workspace = workspace;
    this.#clientFlags = clientFlags;
    this.s3 = s3;
    this.recipient = recipient;
  }

  /** @param clientFlags  with which `kontikictl` reaches the cluster */
  static async start(workspace: Workspace, clientFlags: readonly string[]): Promise<BackupPlace> {
    const [weed, keygen] = [findBackupProgram('weed'), findBackupProgram('age-keygen')];
    assert.ok(weed !== undefined && keygen !== undefined, 'run tools/setup/install-backup-programs.sh');
    await workspace.run(keygen, ['-o', 'backup.key']);
    const recipient = (await workspace.run(keygen, ['-y', 'backup.key'])).trim();
    return new BackupPlace(workspace, clientFlags, await S3Server.start(weed), recipient);
  }

  /** The arguments with which `env` runs `kontikictl backup`. */
  get command(): readonly string[] {
    const variables = Object.entries(this.s3.env).map(([name, value]) => `${name}=${value}`);
    const main = join(repositoryRoot, 'apps', 'ctl', 'dist', 'main.js');
    return [...variables, process.execPath, main, ...this.#clientFlags, 'backup'];
  }

  /** Runs a subcommand that reads the backup. @returns its output */
  read(...args: readonly string[]): Promise<string> {
    return this.readWithoutKey(...args, '--identity-file=backup.key');
  }

  readWithoutKey(...args: readonly string[]): Promise<string> {
    return this.#workspace.run('env', [...this.command, ...args, `--from=${PLACE}`]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.s3.dispose();
  }
}

/** @param address  of the metrics of a backup service */
export async function backupMetric(address: string, name: string): Promise<number> {
  const text = await (await fetch(`http://${address}/metrics`)).text();
  return Number(new RegExp(`^kontiki_backup_${name} (.*)$`, 'm').exec(text)![1]);
}

/** Waits until a service can restore this moment. @param check  throws a FinalError if waiting is in vain */
export async function untilBackedUp(address: string, check: () => void = () => undefined): Promise<void> {
  const timeMs = Date.now();
  await until('the backup is up to date', async () => {
    check();
    return 1000 * (await backupMetric(address, 'newest_point_timestamp_seconds')) > timeMs;
  });
}
