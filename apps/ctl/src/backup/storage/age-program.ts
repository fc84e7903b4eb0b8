/*
 * Decryption by the program `age`, which knows the plugins for hardware keys and asks for their PINs at the terminal.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { BackupError, damaged } from '../errors.js';

/** Any other failure may be one of the key, and says nothing about the file. */
const DAMAGE =
  /failed to (read|parse) (header|nonce)|bad header MAC|payload chunk|last chunk|trailing data|error: unexpected EOF/;

/**
 * @param path  of the file with the identities
 * @throws BackupError `KEY`, `CORRUPT`; what `encrypted` throws
 */
export async function* decryptByProgram(
  path: string,
  name: string,
  encrypted: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void, undefined> {
  const child = spawn('age', ['--decrypt', '--identity', resolve(path)]);
  await once(child, 'spawn').catch((cause: Error) => {
    const remedy = 'install age (https://age-encryption.org) and the plugin, both on PATH';
    throw new BackupError('KEY', `${path} has the key of a plugin, and age cannot be started: ${remedy}`, { cause });
  });
  let failure: { readonly error: unknown } | undefined;
  const input = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
    try {
      yield* encrypted;
    } catch (error) {
      failure = { error };
    }
  };
  // If it stops reading, its exit code tells why.
  const written = pipeline(input, child.stdin).catch(() => undefined);
  const ended = Promise.all([text(child.stderr), once(child, 'exit')]);
  try {
    yield* child.stdout;
    const [messages, [code]] = await ended;
    if (failure !== undefined) throw failure.error;
    if (code === 0) return;
    const reason = messages.match(/^age: error: .*/m)?.[0] ?? `age has ended with ${code ?? child.signalCode}`;
    if (DAMAGE.test(reason) && !reason.includes('plugin')) throw damaged(name, `it cannot be decrypted (${reason})`);
    throw new BackupError('KEY', `${name} cannot be decrypted with ${path} (${reason}): check the key and its plugin`);
  } finally {
    child.kill();
    await written;
  }
}
