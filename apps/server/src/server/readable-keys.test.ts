import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { checkPermissions } from '@kontiki/daemon/tls';
import { type LogFields, noopLogger } from '@kontiki/std';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { ServerOptions } from '../config/options.js';
import { parseCommandLine } from '../config/parse.js';
import { warnOfReadableKeys } from './readable-keys.js';

const isWindows = process.platform === 'win32';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kontiki-keys-'));
  for (const name of ['open', 'closed', 'token']) {
    writeFileSync(join(folder, name), 'x');
    chmodSync(join(folder, name), name === 'closed' ? 0o600 : 0o644);
  }
});
afterEach(() => rmSync(folder, { recursive: true }));

async function warned(...more: readonly string[]): Promise<unknown[]> {
  return warnedOn('linux', ...more);
}

async function warnedOn(platform: NodeJS.Platform, ...more: readonly string[]): Promise<unknown[]> {
  const lines: unknown[] = [];
  const logger = { ...noopLogger, warn: (_: string, fields?: LogFields) => void lines.push(fields?.['files']) };
  await warnOfReadableKeys(optionsOf(more), logger, platform);
  return lines;
}

function optionsOf(more: readonly string[]): ServerOptions {
  const at = (name: string): string => join(folder, name);
  const argv = [
    `--cert-file=c`,
    `--key-file=${at('open')}`,
    `--peer-cert-file=c`,
    `--peer-key-file=${at('open')}`,
    `--peer-client-cert-file=c`,
    `--peer-client-key-file=${at('closed')}`,
    `--auth-token=jwt,sign-method=RS256,priv-key=${at('token')}`,
    ...more,
  ];
  const outcome = parseCommandLine(argv, {}, () => '');
  if (outcome.kind !== 'run') throw new Error(JSON.stringify(outcome));
  return outcome.options;
}

it.skipIf(isWindows)('lists all keys that every user can read in one warning', async () => {
  expect(await warned()).toEqual([[join(folder, 'open'), join(folder, 'token')]]);
});

it.skipIf(isWindows)('logs nothing if the flag is set, or if no key is readable', async () => {
  expect(await warned('--allow-readable-key-files')).toEqual([]);
  for (const name of ['open', 'token']) chmodSync(join(folder, name), 0o640);
  expect(await warned()).toEqual([]);
});

it.skipIf(isWindows)('ignores missing keys', async () => {
  rmSync(join(folder, 'open'));
  expect(await warned()).toEqual([[join(folder, 'token')]]);
});

it('cannot tell on Windows: nothing is logged, and a flag that needs it is rejected', async () => {
  expect(await warnedOn('win32')).toEqual([]);
  await expect(checkPermissions(join(folder, 'closed'), false, 'win32')).rejects.toThrow('on Windows');
  if (!isWindows) await checkPermissions(join(folder, 'closed'), false, 'linux');
});
