import { type Client, ok } from '@kontiki-tools/harness';

const KEYS = 2000;
const WRITERS = 4;
const VALUE_BYTES = 2000;
/** Writes from one compaction to the next. Every second one is followed by a defragmentation. */
const COMPACTION_WRITES = 100;
const CALL = { timeoutMs: 20_000 };

/** The writes that one member has acknowledged. All of them are: the load ends before the member is stopped. */
export class History {
  /** By revision. */
  readonly #writes: { readonly key: string; readonly tag: string }[] = [];
  #count = 0;

  get revision(): number {
    return Math.max(1, this.#writes.length - 1);
  }

  /** Writes, compacts and defragments until `isDone`. */
  async load(client: Client, isDone: () => boolean): Promise<void> {
    const write = async (): Promise<void> => {
      while (!isDone()) {
        const count = ++this.#count;
        const [key, tag] = [`k${(count * 7919) % KEYS}`, `v${count}`];
        const value = Buffer.from(tag.padEnd(VALUE_BYTES));
        const { revision } = (await ok(client.kv.put({ key: Buffer.from(key), value }, CALL))).header!;
        this.#writes[revision] = { key, tag };
        if (count % COMPACTION_WRITES === 0) await client.kv.compact({ revision }, CALL);
        if (count % (2 * COMPACTION_WRITES) === 0) await ok(client.maintenance.defragment({}, CALL));
      }
    };
    await Promise.all(Array.from({ length: WRITERS }, write));
  }

  /** Loads until so many more writes were sent. */
  write(client: Client, count: number): Promise<void> {
    const end = this.#count + count;
    return this.load(client, () => this.#count >= end);
  }

  /**
   * Compares all keys of a member with the history up to its revision, then forgets what is later and tries a write.
   * @returns what is wrong
   */
  async rewind(client: Client, minRevision: number): Promise<string | undefined> {
    const { header, kvs } = await ok(client.kv.range({ key: Buffer.from('k'), rangeEnd: Buffer.from('l') }, CALL));
    const { revision } = header!;
    if (revision < minRevision || revision > this.revision) {
      return `revision ${revision} is not between ${minRevision} and ${this.revision}`;
    }
    this.#writes.length = revision + 1;
    const expected = new Map<string, string>();
    for (const [at, write] of this.#writes.entries()) if (write) expected.set(write.key, `${write.tag}@${at}`);
    for (const { key, value, modRevision } of kvs) {
      const [name, found] = [Buffer.from(key).toString(), `${Buffer.from(value).toString().trim()}@${modRevision}`];
      if (found !== expected.get(name)) return `${name} is ${found}, but was ${expected.get(name)} at ${revision}`;
    }
    if (kvs.length !== expected.size) return `${kvs.length} keys, but there were ${expected.size} at ${revision}`;
    const reply = await client.kv.put({ key: Buffer.from('k0'), value: Buffer.from('again') }, CALL);
    if (!reply.ok) return `a write fails: ${reply.details}`;
    this.#writes[reply.response.header!.revision] = { key: 'k0', tag: 'again' };
    return undefined;
  }
}
