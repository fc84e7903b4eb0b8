import { hash } from 'node:crypto';
import { type Client, type ClientOptions, createClient } from '@kontiki/client';

interface Change {
  readonly revision: number;
  readonly key: string;
  /** Undefined for a delete. */
  readonly digest: string | undefined;
  readonly bytes: number;
  readonly receivedMs: number;
}

const digestOf = (key: string, revision: number, value: Uint8Array): string =>
  `${key} ${revision} ${hash('sha1', value)}`;

/** Every change of a cluster from its first revision on, as a watch has it: the reference for restores. */
export class KeyHistory implements AsyncDisposable {
  readonly #changes: Change[] = [];
  readonly #client: Client;
  #failure: unknown;

  constructor(options: ClientOptions) {
    this.#client = createClient(options);
    this.#follow().catch((error: unknown) => void (this.#failure = error));
  }

  /** Of all keys and values that were written. */
  get bytes(): number {
    return this.#changes.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** Of the keys that exist, and their values. */
  get currentBytes(): number {
    const last = new Map(this.#changes.map(({ key, digest, bytes }) => [key, digest === undefined ? 0 : bytes]));
    return [...last.values()].reduce((sum, bytes) => sum + bytes, 0);
  }

  /** The keys of another cluster, in the form of {@link keysAt}. */
  static async keysOf(client: Client): Promise<readonly string[]> {
    const { kvs } = await client.list({ prefix: '', as: 'bytes' }).all();
    return kvs.map(({ key, modRevision, value }) => digestOf(key, modRevision, value)).sort();
  }

  /** Each with its revision and a hash of its value. @throws Error if the watch has failed */
  keysAt(revision: number): readonly string[] {
    if (this.#failure !== undefined) throw this.#failure;
    const last = new Map(
      this.#changes.filter((each) => each.revision <= revision).map(({ key, digest }) => [key, digest]),
    );
    return [...last.values()].filter((digest) => digest !== undefined).sort();
  }

  /** The last revision that the watch had at a time. */
  revisionAt(timeMs: number): number {
    return this.#changes.findLast(({ receivedMs }) => receivedMs <= timeMs)?.revision ?? 1;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#client.close();
  }

  async #follow(): Promise<void> {
    for await (const event of this.#client.watch({ prefix: '' }, { from: 1, as: 'bytes' })) {
      const { key, revision } = event;
      const value = event.type === 'put' ? event.kv.value : undefined;
      const [digest, bytes] = [value && digestOf(key, revision, value), key.length + (value?.length ?? 0)];
      this.#changes.push({ revision, key, digest, bytes, receivedMs: Date.now() });
    }
  }
}
