import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { BACKUP_HOME, BACKUP_VARIABLES, type Service } from '../plan/model.js';
import { copyFiles } from './machine.js';
import type { RemoteShell } from './remote-shell.js';

const NOBODY = 65534;

it.skipIf(process.platform !== 'linux' || process.getuid?.() !== 0)(
  "a deployment gives the backup's key to the unit's user, and to nobody else",
  async () => {
    const cwd = mkdtempSync(join(tmpdir(), 'kontiki-unit-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    mkdirSync(join(cwd, 'etc/default'), { recursive: true });
    for (const each of [cwd, join(cwd, 'etc')]) chmodSync(each, 0o755);
    const run = async (script: string): Promise<Buffer> => {
      const local = script
        .replaceAll('/etc/', `${cwd}/etc/`)
        .replace(/ (-[og]) kontiki\b/g, ` $1 ${NOBODY}`)
        .replaceAll('runuser -u kontiki', `setpriv --reuid ${NOBODY} --regid ${NOBODY} --clear-groups`);
      return execFileSync('bash', ['-ec', `umask 000\n${local}`], { cwd });
    };
    const paths = ['ca.crt', 'client.crt', 'client.key'].map((name) => `${BACKUP_HOME}/${name}`);
    const files = new Map([...paths, BACKUP_VARIABLES].map((path) => [path, Buffer.from('content')]));

    await copyFiles({ run } as unknown as RemoteShell, { role: 'backup', name: 'backup' } as Service, files);
    const readableBy = (id: number): readonly string[] =>
      paths.filter((path) => spawnSync('cat', [cwd + path], { cwd, uid: id, gid: id }).status === 0);
    expect(readableBy(NOBODY)).toHaveLength(3);
    expect(readableBy(NOBODY - 1)).toEqual([]);
    // The variables have the secrets of S3, and are in a directory that everybody can read.
    expect([...files.keys()].map((path) => statSync(cwd + path).mode & 0o777)).toEqual([0o600, 0o600, 0o600, 0o600]);
  },
);
