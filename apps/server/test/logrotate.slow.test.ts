import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openLogger } from '@kontiki/daemon/log';
import { systemClock as clock } from '@kontiki/std/node';
import { repositoryRoot } from '@kontiki-tools/harness';
import { expect, it, onTestFinished } from 'vitest';
import { AuditLog } from '../src/audit/audit-log.js';
import { auditCommand } from '../src/audit/command.js';
import { createAuditSearch } from '../src/audit/search.js';

const unpacked = join(repositoryRoot, '.setup/programs/usr');
const logrotate = [`${unpacked}/sbin/logrotate`, '/usr/sbin/logrotate'].find(existsSync);
const env = { LD_LIBRARY_PATH: ['x86_64', 'aarch64'].map((cpu) => `${unpacked}/lib/${cpu}-linux-gnu`).join(':') };

it.skipIf(logrotate === undefined).each(['create', 'create delaycompress', 'copytruncate'])(
  'both logs continue after logrotate with %s',
  async (mode) => {
    const directory = mkdtempSync(join(tmpdir(), 'kontiki-logrotate-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const [path, serverLog] = [join(directory, 'audit.log'), join(directory, 'server.log')];
    const rules = [`"${path}" "${serverLog}" {`, 'rotate 9', 'compress', ...mode.split(' '), '}\n'];
    writeFileSync(join(directory, 'rules'), rules.join('\n'), { mode: 0o600 });
    const logger = openLogger({
      level: 'info',
      format: 'json',
      outputs: [{ kind: 'file', path: serverLog }],
      rotation: undefined,
    });
    for (const users of [['ann', 'bob'], ['eve']]) {
      const log = new AuditLog({ path, keys: 'plain', maxMegabytes: 100, clock, logger });
      for (const user of users) {
        log.record({ method: 'KV/Put', user, from: '', keys: [], result: 'OK', revision: 1 });
        logger.info(user);
        for (const file of [path, serverLog])
          await expect.poll(() => readFileSync(file, 'utf8'), { timeout: 10_000 }).toContain(`"${user}"`);
        execFileSync(logrotate!, ['--force', '--state=state', 'rules'], { cwd: directory, env });
      }
      await log.close();
    }
    logger.info('before an exit');
    logger.flushSync();
    expect(JSON.parse(readFileSync(serverLog, 'utf8')).msg).toBe('before an exit');
    await logger.close();

    const files = readdirSync(directory).flatMap((name) => (name.startsWith('audit') ? join(directory, name) : []));
    const printed: string[] = [];
    await auditCommand(['verify', ...files], (line) => printed.push(line));
    expect(printed).toEqual([expect.stringContaining('lines 1 to 5 are unchanged')]);
    const search = () => createAuditSearch({ path, keys: 'plain', isInHistory: () => true })(new URLSearchParams());
    expect(await search()).toMatchObject({ lines: [{ user: 'eve' }, { user: 'bob' }, { user: 'ann' }], missing: 0 });
    rmSync(`${path}.2.gz`);
    expect(await search()).toMatchObject({ missing: 1 });
  },
);
