/** The restore on the systemd page, whose blocks the guide tests cannot run. Only the machines are replaced. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { findBackupProgram, repositoryRoot } from '@kontiki-tools/harness';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { startMembers } from '../../src/local-members.js';

const keygen = findBackupProgram('age-keygen');
const bin = join(repositoryRoot, 'bin');
const page = readFileSync(join(repositoryRoot, 'docs', 'reference', 'service.md'), 'utf8');
const STUBS = `scp() { mkdir "$3" && cp -r "$2" "$3"; }; chown() { :; }; systemctl() { echo "$1"; }`;

let cwd: string;

function block(start: string): string {
  return new RegExp(`\`\`\`shell\n(${start}.*?)\`\`\``, 's').exec(page)![1]!.replaceAll('/var/lib/', `${cwd}/`);
}

async function sh(script: string): Promise<string> {
  const env = { PATH: `${bin}:${process.env['PATH']}`, ETCDCTL_DIAL_TIMEOUT: '30s', ETCDCTL_COMMAND_TIMEOUT: '30s' };
  return (await promisify(execFile)('bash', ['-c', `${STUBS}\n${script}`], { cwd, env })).stdout;
}

describe.skipIf(keygen === undefined)('the restore under systemd', () => {
  beforeEach(async () => {
    cwd = mkdtempSync(join(tmpdir(), 'kontiki-unit-'));
    await sh('mkdir -p kontiki/m1.data && echo old > kontiki/m1.data/db');
  });
  afterEach(() => rmSync(cwd, { recursive: true }));

  it('gives every member the data of the backup, and keeps the old data', async () => {
    const [client, peer] = ['http://m1:2379', 'http://m1:2380'];
    const flags = [`--listen-client-urls=${client}`, `--advertise-client-urls=${client}`, `--listen-peer-urls=${peer}`];
    const { server } = (await startMembers(join(bin, 'kontikid'), [{ host: 'm1', flags }]))[0]!;
    onTestFinished(() => server.dispose());
    await sh(`export ETCDCTL_ENDPOINTS=${server.clientUrl}; '${keygen}' -o backup.key && kontikictl put greeting hello &&
      kontikictl backup run --once --to kontiki-backup --recipient $('${keygen}' -y backup.key)`);
    expect(await sh(block('systemctl stop kontiki-backup'))).toMatch(/restorable: revisions? (2 to )?2/);

    await sh(`moment=2\n${block('peers=')}`);
    expect(await sh(`cd 10.0.0.1:\n${block('data=')}`)).toBe('start\n');
    for (const data of ['kontiki/m1.data', '10.0.0.2:/m2.data', '10.0.0.3:/m3.data']) {
      expect(readFileSync(join(cwd, data, 'member/snap/db')).includes('greeting'), data).toBe(true);
    }
    expect(await sh('cat kontiki/m1.data.old-*/db')).toBe('old\n');
  });

  it('leaves the data in place if the restored directory has not arrived', async () => {
    await expect(sh(block('data='))).rejects.toMatchObject({ stdout: '' });
    expect(await sh('cat kontiki/m1.data/db')).toBe('old\n');
  });
});
