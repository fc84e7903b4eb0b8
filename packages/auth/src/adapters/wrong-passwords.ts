/** Few, because each of them can be tried again, without a delay, when the user gets a new password. */
const MAX_PER_PARTY = 16;
const MAX_PARTIES = 4096;

/** Not imported, so that the package still loads in a browser. Nothing is remembered there. */
const nodeCrypto = globalThis.process?.getBuiltinModule?.('node:crypto');

/**
 * The wrong passwords that each party has sent most recently, to tell a repetition from a new guess. It stores only
 * hashes, whose random key never leaves the process. The parties and passwords that were added longest ago are dropped.
 */
export class WrongPasswords {
  /** Both levels are in the order of the last `add`. */
  readonly #parties = new Map<string, Map<string, string>>();
  #key: Uint8Array | undefined;

  /** @returns the version with which the password was last added, or `undefined` if it is a new guess */
  find(party: string, password: string): string | undefined {
    return this.#parties.get(this.#digest(party))?.get(this.#digest(party, password));
  }

  /** @param version  identifies the credentials with which the password was compared */
  add(party: string, password: string, version = ''): void {
    if (nodeCrypto === undefined) return;
    const id = this.#digest(party);
    const passwords = this.#parties.get(id) ?? new Map<string, string>();
    setAsNewest(passwords, this.#digest(party, password), version, MAX_PER_PARTY);
    setAsNewest(this.#parties, id, passwords, MAX_PARTIES);
  }

  /** Forgets a password that has become valid, since this hash is much faster to test than the stored one. */
  delete(party: string, password: string): void {
    this.#parties.get(this.#digest(party))?.delete(this.#digest(party, password));
  }

  #digest(party: string, password = ''): string {
    if (nodeCrypto === undefined) return '';
    this.#key ??= nodeCrypto.randomBytes(32);
    // UTF-8 would give all unpaired surrogates the same bytes.
    return nodeCrypto
      .createHmac('sha256', this.#key)
      .update(`${party.length} ${party}${password}`, 'utf16le')
      .digest('base64');
  }
}

function setAsNewest<V>(map: Map<string, V>, key: string, value: V, maxSize: number): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > maxSize) map.delete(map.keys().next().value!);
}
