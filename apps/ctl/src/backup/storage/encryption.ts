/** The port for encrypting files, which takes public keys only. */
export interface Encryptor {
  /** The public keys, sorted. */
  readonly recipients: readonly string[];
  /** Must pass on what `plain` throws. */
  encrypt(plain: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array>;
}

/** The port for decrypting files. */
export interface Decryptor {
  /** The public keys that belong to its secret ones. */
  readonly recipients: readonly string[];
  /**
   * Must pass on what `encrypted` throws.
   * @throws BackupError `KEY` if the file is for other keys, `CORRUPT` if it is damaged
   */
  decrypt(name: string, encrypted: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array>;
}

export const ENCRYPTED_SUFFIX = '.age';
