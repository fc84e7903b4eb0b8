import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import type { RaftErrorCode } from '../src/index.js';

const readPage = (name: string): string => readFileSync(new URL(`../docs/${name}.md`, import.meta.url), 'utf8');

describe('the documentation', () => {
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
      CORRUPT: true,
      UNKNOWN_MEMBERS: true,
      STORAGE_FAILED: true,
      APPLY_FAILED: true,
      COMMAND_TOO_LARGE: true,
      MEMBER_REMOVED: true,
      RESULT_UNKNOWN: true,
      CLUSTER_MISMATCH: true,
      UNSAFE_CHANGE: true,
    };
    for (const each of Object.keys(codes)) expect(readPage('errors')).toMatch(new RegExp(`\\n\\| \`${each}\` +\\|`));
  });

  it('has an example of the driver that prints what it says', () => {
    const [, printed, output] = /```ts\n([\s\S]*?)```\n\n```text\n([\s\S]*?)```/.exec(readPage('driver'))!;
    const { ES2022: target } = ts.ScriptTarget;
    const script = ts.transpile(printed!, { target, module: ts.ModuleKind.ES2022 });
    const args = ['--conditions=@kontiki/source', '--import=tsx', '--input-type=module', '--eval', script];
    const cwd = fileURLToPath(new URL('..', import.meta.url));
    const env = { ...process.env, FORCE_COLOR: '0' };
    expect(execFileSync(process.execPath, args, { cwd, env, encoding: 'utf8' })).toBe(output);
  });
});
