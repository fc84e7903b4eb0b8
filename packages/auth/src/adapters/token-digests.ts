/** A proxy sends the tokens of many clients over one connection. */
const MAX_TOKENS_PER_CONNECTION = 64;

/**
 * The digests of the valid tokens that each connection has sent, because hashing a token costs as much as a small request. They say
 * nothing about whether a token is still valid, and are released with their connection.
 */
export class TokenDigests {
  /** Tokens are found by a hash table, since comparing with the last one would take longer the more of a guess is right. */
  readonly #byConnection = new WeakMap<object, Map<string, string>>();

  get(connection: object | undefined, token: string): string | undefined {
    return connection === undefined ? undefined : this.#byConnection.get(connection)?.get(token);
  }

  set(connection: object | undefined, token: string, digest: string): void {
    if (connection === undefined) return;
    const digests = this.#byConnection.get(connection) ?? new Map<string, string>();
    if (digests.size >= MAX_TOKENS_PER_CONNECTION) digests.delete(digests.keys().next().value!);
    this.#byConnection.set(connection, digests.set(token, digest));
  }
}
