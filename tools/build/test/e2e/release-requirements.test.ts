/** What `release:package --build` says about a machine or a Node that cannot make the release files. */
import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { checkRequirements } from '../../src/distribution/requirements.js';
import { FUSE } from '../../src/executable/write-executable.js';
import { root } from '../../src/workspace.mjs';

const canPack = spawnSync('sh', ['-c', 'command -v dpkg-deb && command -v readelf']).status === 0;

describe.skipIf(process.platform !== 'linux' || !canPack)('the build of the release files', () => {
  let folder: string;
  let node: string;
  const writeNode = (version: string): void => writeFileSync(node, `#!/bin/sh\necho ${version}\n`, { mode: 0o755 });

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'kontiki-requirements-'));
    mkdirSync(join(folder, 'bin'));
    node = join(folder, 'bin', 'node');
  });

  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  it('says what is wrong with a Node', () => {
    const check = (): void => checkRequirements(node);
    expect(check).toThrow('does not exist');
    expect(() => checkRequirements(folder)).toThrow('is not a Node binary');
    writeNode('v24.0.0');
    expect(check).toThrow('is Node 24');
    writeNode('v26.15.0');
    expect(check).toThrow('licence file');
    writeFileSync(join(folder, 'LICENSE'), 'Copyright Node.js contributors');
    expect(check).toThrow('cannot contain a program');
    appendFileSync(node, `# ${FUSE}\n`);
    expect(check).toThrow('shared libraries');
  });

  it('names the system packages that are missing', () => {
    vi.stubEnv('PATH', folder);
    expect(() => checkRequirements(node)).toThrow(/system packages: .*dpkg binutils/);
  });

  it('refuses a Node without its licence before it builds, and accepts the one that its remedy gets', () => {
    writeNode('v26.15.0');
    const args = ['tools/build/src/distribution/main.ts', '--node', node, '--executables', join(folder, 'built')];
    const { status, stdout, stderr } = spawnSync('node_modules/.bin/tsx', args, { cwd: root, encoding: 'utf8' });
    expect([status, existsSync(join(folder, 'built'))]).toEqual([1, false]);
    expect(stdout).toMatch(/^.*Node 26.15 or newer.*\n$/);
    expect(stderr).toContain('licence file');

    const commands = stderr.match(/(?<=^ {2}).+/gm)!;
    const [, named] = /^npm run tool -- release:package --build --node (\S+)$/.exec(commands.pop()!)!;
    execFileSync('sh', ['-ec', commands.join('\n')], { cwd: folder });
    expect(() => checkRequirements(join(folder, named!))).not.toThrow();
  });
});
