import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import type { RaftErrorCode } from '../src/index.js';

const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');

describe('the README', () => {
  it('has a line for every error code', () => {
    const codes: Record<RaftErrorCode, true> = {
      NO_LEADER: true,
      LEADER_CHANGED: true,
      PROPOSAL_DROPPED: true,
      PROPOSAL_TIMED_OUT: true,
      TOO_MANY_WAITING: true,
      DUPLICATE_ID: true,
      STOPPED: true,
      CHANGE_PENDING: true,
      INVALID_CHANGE: true,
      INVALID_MESSAGE: true,
      INVALID_OPTIONS: true,
      LOG_LOST: true,
      UNKNOWN_MEMBERS: true,
      STORAGE_FAILED: true,
      APPLY_FAILED: true,
      COMMAND_TOO_LARGE: true,
      MEMBER_REMOVED: true,
      RESULT_UNKNOWN: true,
    };
    for (const each of Object.keys(codes)) expect(readme).toMatch(new RegExp(`\\n\\| \`${each}\` +\\|`));
  });

  it('has an example of the driver that prints what it says', () => {
    const [, code, output] = /## The driver[\s\S]*?```ts\n([\s\S]*?)```\n\n```text\n([\s\S]*?)```/.exec(readme)!;
    const { ES2022: target } = ts.ScriptTarget;
    const script = ts.transpile(code!, { target, module: ts.ModuleKind.ES2022 });
    const args = ['--conditions=@kontiki/source', '--import=tsx', '--input-type=module', '--eval', script];
    const cwd = fileURLToPath(new URL('..', import.meta.url));
    expect(execFileSync(process.execPath, args, { cwd, encoding: 'utf8' })).toBe(output);
  });
});
