/*
 * Encryption in the format of age (https://age-encryption.org/v1).
 */
import { Decrypter, Encrypter, identityToRecipient } from 'age-encryption';
import { BackupError, damaged } from '../errors.js';
import type { Decryptor, Encryptor } from './encryption.js';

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
      const message = `--recipient ${recipient} is not a public key of age, which \`age-keygen -y\` prints as age1…`;
      throw new BackupError('KEY', message, { cause });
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
 * @param text  of a file as `age-keygen` writes it: secret keys, one in each line, and comments
 * @throws BackupError `KEY`
 */
export async function ageDecryptor(path: string, text: string): Promise<Decryptor> {
  const decrypter = new Decrypter();
  const recipients: string[] = [];
  const remedy = 'name the file that `age-keygen` has written, without a passphrase';
  for (const [i, line] of text.split('\n').entries()) {
    const identity = line.trim();
    if (identity === '' || identity.startsWith('#')) continue;
    try {
      decrypter.addIdentity(identity);
      recipients.push(await identityToRecipient(identity));
    } catch {
      // The cause may quote the key.
      throw new BackupError('KEY', `line ${i + 1} of ${path} is not a secret key of age: ${remedy}`);
    }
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
