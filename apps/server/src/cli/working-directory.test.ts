import { assert, expect, it } from 'vitest';
import { parseCommandLine } from '../config/parse.js';
import { hasRelativePath } from './working-directory.js';

function dependsOnWorkingDirectory(flags: string): boolean {
  const parsed = parseCommandLine(['--data-dir=/data', ...flags.split(' ')], {}, () => '');
  assert('options' in parsed, JSON.stringify(parsed));
  return hasRelativePath(parsed.options);
}

it.each([
  '--data-dir=@',
  '--wal-dir=@',
  '--audit-log=@',
  '--log-outputs=stderr,@',
  '--cert-file=/c --key-file=@',
  '--peer-cert-file=/c --peer-key-file=/k --peer-trusted-ca-file=@',
  '--auth-token=jwt,sign-method=RS256,pub-key=@',
  '--listen-metrics-urls=unix://@',
])('finds the relative path in %s', (flags) => {
  expect(dependsOnWorkingDirectory(flags.replace('@', 'name:1'))).toBe(true);
  expect(dependsOnWorkingDirectory(flags.replace('@', '/name:1'))).toBe(false);
});
