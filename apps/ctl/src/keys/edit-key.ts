import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { rpc } from '@kontiki/proto';
import { toBytes } from '../formats/text.js';
import { Exit, ExitCode } from '../process/exit.js';
import type { Host } from '../process/host.js';
import { exitWith } from '../session/exit-with.js';
import type { CallOptions, Session } from '../session/session.js';

const { methods } = rpc.KVDefinition;
const LF = 0x0a;
const CR = 0x0d;

export interface EditOptions {
  readonly session: Session;
  readonly limited: CallOptions;
  readonly host: Pick<Host, 'env' | 'execute'>;
}

/**
 * Opens the value of a key in the user's editor. What was typed stays in its file when it cannot be written.
 *
 * @returns the revision of the write; `undefined` if the value is unchanged
 */
export async function editKey(name: string, { session, limited, host }: EditOptions): Promise<number | undefined> {
  const key = toBytes(name);
  const { kvs } = await session.call(methods.range, { key }, limited).catch(exitWith());
  const before = kvs[0];
  const oldValue = before?.value ?? new Uint8Array();
  // Only the owner can look into it. The name tells editors what is in the file.
  const directory = await mkdtemp(join(tmpdir(), 'kontikictl-'));
  const file = join(directory, fileNameOf(name));
  let isDone = false;
  try {
    await writeFile(file, oldValue, { mode: 0o600 });
    const editor = host.env['VISUAL'] || host.env['EDITOR'] || (process.platform === 'win32' ? 'notepad' : 'vi');
    const code = await host.execute(editorCommand(editor, file), {}, { isInteractive: true }).catch((error: Error) => {
      isDone = true;
      const variable = host.env['VISUAL'] ? 'VISUAL' : 'EDITOR';
      throw new Exit(ExitCode.Error, `cannot start the editor (${error.message}): set ${variable} to an installed one`);
    });
    const kept = `your text is in ${file}`;
    if (code !== 0)
      throw new Exit(ExitCode.Error, `${editor} has ended with code ${code}: ${name} stays as it is, and ${kept}`);
    const value = withoutAddedEnd(await readFile(file), oldValue);
    isDone = Buffer.compare(value, oldValue) === 0;
    if (isDone) return undefined;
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
    return header?.revision ?? 0;
  } finally {
    if (isDone) await rm(directory, { recursive: true, force: true });
  }
}

/** Windows drops a dot at the end of a name, and takes names such as `aux.json` for devices. */
export function fileNameOf(key: string): string {
  const name = basename(key).replace(/[^\w.-]|\.$/g, '_') || 'value';
  return /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i.test(name) ? `_${name}` : name;
}

/** @param editor  may have arguments of its own. Windows has no `sh` to split them; there, double quotes group words. */
export function editorCommand(editor: string, file: string, platform: NodeJS.Platform = process.platform): string[] {
  if (platform !== 'win32') return ['sh', '-c', `${editor} "$1"`, 'sh', file];
  if (existsSync(editor)) return [editor, file];
  const words = editor.match(/(?:"[^"]*"|[^\s"])+/g) ?? [editor];
  return [...words.map((word) => word.replaceAll('"', '')), file];
}

/** Editors end the last line, which a value need not have. */
function withoutAddedEnd(value: Uint8Array, before: Uint8Array): Uint8Array {
  if (value.at(-1) !== LF || before.at(-1) === LF) return value;
  // In a file with CRLF they add both. A CR that the value ended with is its own.
  return value.subarray(0, value.at(-2) === CR && before.at(-1) !== CR ? -2 : -1);
}
