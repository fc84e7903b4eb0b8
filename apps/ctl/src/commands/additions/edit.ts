import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { rpc } from '@kontiki/proto';
import type { Invocation, Run } from '../../command-line/command.js';
import { badArguments, Exit, ExitCode } from '../../exit.js';
import { toBytes } from '../../text.js';
import { type Connected, exitWith, withSession } from '../with-session.js';

const { methods } = rpc.KVDefinition;
const LF = 0x0a;
const CR = 0x0d;

export const edit: Run = async (invocation) => {
  const [name, ...more] = invocation.args;
  if (name === undefined || name === '' || more.length > 0) throw badArguments('edit takes one key');
  await withSession(invocation, (connected) => editKey(name, connected, invocation));
};

/** What was typed stays in its file when it cannot be written. */
async function editKey(name: string, { session, limited }: Connected, { host }: Invocation): Promise<void> {
  const key = toBytes(name);
  const { kvs } = await session.call(methods.range, { key }, limited).catch(exitWith());
  const before = kvs[0];
  const oldValue = before?.value ?? new Uint8Array();
  // Only the owner can look into it. The name tells editors what is in the file.
  const directory = await mkdtemp(join(tmpdir(), 'kontikictl-'));
  const file = join(directory, basename(name).replace(/[^\w.-]/g, '_') || 'value');
  let isDone = false;
  try {
    await writeFile(file, oldValue, { mode: 0o600 });
    const editor = host.env['VISUAL'] || host.env['EDITOR'] || 'vi';
    // It may have arguments of its own.
    const code = await host.execute(['sh', '-c', `${editor} "$1"`, 'sh', file], {}, { isInteractive: true });
    const kept = `your text is in ${file}`;
    if (code !== 0)
      throw new Exit(ExitCode.Error, `${editor} has ended with code ${code}: ${name} stays as it is, and ${kept}`);
    const value = withoutAddedEnd(await readFile(file), oldValue);
    isDone = Buffer.compare(value, oldValue) === 0;
    if (isDone) return host.stdout.write(`${name} is unchanged\n`);
    // No other write came between, and the lease stays.
    const modRevision = before?.modRevision ?? 0;
    const target = rpc.Compare_CompareTarget.MOD;
    const request = {
      compare: [{ key, target, targetUnion: { $case: 'modRevision' as const, value: modRevision } }],
      success: [{ request: { $case: 'requestPut' as const, value: { key, value, lease: before?.lease ?? 0n } } }],
    };
    const { succeeded, header } = await session
      .call(methods.txn, request, limited)
      .catch(exitWith(ExitCode.Error, (message) => `${message}: ${kept}`));
    if (!succeeded) throw new Exit(ExitCode.Error, `${name} has changed meanwhile and was not written: ${kept}`);
    isDone = true;
    host.stdout.write(`${name} was written at revision ${header?.revision ?? 0}\n`);
  } finally {
    if (isDone) await rm(directory, { recursive: true, force: true });
  }
}

/** Editors end the last line, which a value need not have. */
function withoutAddedEnd(value: Uint8Array, before: Uint8Array): Uint8Array {
  if (value.at(-1) !== LF || before.at(-1) === LF) return value;
  // In a file with CRLF they add both. A CR that the value ended with is its own.
  return value.subarray(0, value.at(-2) === CR && before.at(-1) !== CR ? -2 : -1);
}
