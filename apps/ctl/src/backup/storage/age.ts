/*
 * Encryption in the format of age (https://age-encryption.org/v1).
 */
import { Decrypter, Encrypter, generateX25519Identity, identityToRecipient } from 'age-encryption';
import { BackupError, damaged } from '../errors.js';
import { decryptByProgram } from './age-program.js';
import type { Decryptor, Encryptor } from './encryption.js';

const PLUGIN_PREFIX = 'AGE-PLUGIN-';

/** A new secret key as `age-keygen` writes it, and its public key. */
export async function generateKey(): Promise<{ readonly text: string; readonly recipient: string }> {
  const identity = await generateX25519Identity();
  const recipient = await identityToRecipient(identity);
  return { text: `# public key: ${recipient}\n${identity}\n`, recipient };
}

/** @throws BackupError `KEY` */
export function ageEncryptor(publicKeys: readonly string[]): Encryptor {
  const encrypter = new Encrypter();
  const recipients = [...new Set(publicKeys)].sort();
  for (const recipient of recipients) {
    if (/AGE-SECRET-KEY-/i.test(recipient)) {
      throw new BackupError('KEY', '--recipient is a secret key: give its public key, which `age-keygen -y` prints');
    }
    try {
      encrypter.addRecipient(recipient);
    } catch (cause) {
      const reason = /^age1(?!tag|pq1)[a-z0-9-]+1/.test(recipient)
        ? 'needs a plugin to encrypt: give the form age1tag1… of that hardware key'
        : 'is not a public key of age, which `age-keygen -y` prints as age1…';
      throw new BackupError('KEY', `--recipient ${recipient} ${reason}`, { cause });
    }
  }
  return {
    recipients,
    encrypt: (plain) =>
      transform(
        plain,
        (stream) => encrypter.encrypt(stream),
        (error) => error,
      ),
  };
}

/**
 * @param text  of a file as `age-keygen` or a plugin writes it: secret keys, one in each line, and comments
 * @throws BackupError `KEY`
 */
export async function ageDecryptor(path: string, text: string): Promise<Decryptor> {
  const decrypter = new Decrypter();
  const recipients: string[] = [];
  const remedy = 'name the file that `age-keygen` has written, without a passphrase';
  for (const [i, line] of text.split('\n').entries()) {
    const identity = line.trim();
    if (identity === '' || identity.startsWith('#') || identity.startsWith(PLUGIN_PREFIX)) continue;
    try {
      decrypter.addIdentity(identity);
      recipients.push(await identityToRecipient(identity));
    } catch {
      // The cause may quote the key.
      throw new BackupError('KEY', `line ${i + 1} of ${path} is not a secret key of age: ${remedy}`);
    }
  }
  if (text.split('\n').some((line) => line.trim().startsWith(PLUGIN_PREFIX))) {
    return pluginDecryptor(path, text, recipients);
  }
  if (recipients.length === 0) throw new BackupError('KEY', `${path} has no secret key: ${remedy}`);
  return {
    recipients,
    decrypt: (name, encrypted) =>
      transform(
        encrypted,
        (stream) => decrypter.decrypt(stream),
        ({ message }) =>
          /^no identity matched/.test(message)
            ? new BackupError('KEY', `${name} is not encrypted for a key in ${path}: name another --identity-file`)
            : damaged(name, `it cannot be decrypted (${message})`),
      ),
  };
}

/** The public key of a plugin's identity cannot be computed. Plugins note it in a comment. @throws BackupError `KEY` */
function pluginDecryptor(path: string, text: string, others: readonly string[]): Decryptor {
  const noted = text.match(/\bage1[a-z0-9]+/g) ?? [];
  if (noted.length === 0) {
    const remedy = 'add the line `# public key: age1tag1…` with the recipient of the backup';
    throw new BackupError('KEY', `${path} has the key of a plugin without its public key: ${remedy}`);
  }
  return {
    recipients: [...new Set([...others, ...noted])],
    decrypt: (name, encrypted) => decryptByProgram(path, name, encrypted),
  };
}

/** @param explain  for errors of the library; those of the input are passed on */
async function* transform(
  input: AsyncIterable<Uint8Array>,
  through: (stream: ReadableStream<Uint8Array>) => Promise<ReadableStream<Uint8Array>>,
  explain: (error: Error) => Error,
): AsyncGenerator<Uint8Array, void, undefined> {
  const iterator = input[Symbol.asyncIterator]();
  let failure: { readonly error: unknown } | undefined;
  const stream = new ReadableStream<Uint8Array>({
    async pull(controller) {
      try {
        const { done, value } = await iterator.next();
        if (done) controller.close();
        else controller.enqueue(value);
      } catch (error) {
        failure = { error };
        throw error;
      }
    },
  });
  try {
    yield* await through(stream);
  } catch (error) {
    throw failure === undefined ? explain(error as Error) : failure.error;
  } finally {
    await iterator.return?.();
  }
}
