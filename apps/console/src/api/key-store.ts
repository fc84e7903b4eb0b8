import { endOfPrefix, fromBytes, type Key, Rights } from '@kontiki/transfer';
import { type ReadonlySignal, signal } from '@preact/signals';
import { Code, type Gateway, GatewayError } from './gateway.js';
import { grantLease, revokeLease } from './leases.js';
import { decodeRange, type KeyValue, type Range } from './range-response.js';
import { transact } from './transfer-store.js';
import { decodeWatch, type KeyEvent, PROGRESS_REQUEST, type WatchBody, watchRequest } from './watch-messages.js';

export type { KeyEvent };

export interface RangeOptions {
  /** Default: the current one. */
  readonly revision?: number | undefined;
  readonly limit?: number;
  readonly keysOnly?: boolean;
  readonly signal?: AbortSignal;
}

export interface ListOptions {
  /** Only keys that begin with it. */
  readonly prefix: Key;
  /** The first key to look at. Default: the first one with the prefix. */
  readonly from?: Key;
  /** Ends the names of folders. Default: there are none. */
  readonly separator?: string;
  /** Only keys that contain this text. */
  readonly find?: Key;
  /** Also those whose value contains it. */
  readonly inValues?: boolean;
  /** Whether folders have a `count`. */
  readonly hasCounts?: boolean;
  /** Whether keys have `details`. */
  readonly hasDetails?: boolean;
  /** Default: the current one. */
  readonly revision?: number | undefined;
}

/** A key, or a folder by the prefix of its keys. */
export type Entry =
  | { readonly key: Key; readonly details?: KeyDetails }
  /** Without a count if the user may read only some of its keys. */
  | { readonly folder: Key; readonly count?: number };

export interface KeyDetails extends Pick<KeyValue, 'modRevision' | 'lease'> {
  /** Of the value. */
  readonly size: number;
  /** Its first bytes, one character for each. */
  readonly start: string;
}

/** The key, or the prefix of the folder. */
export function nameOf(entry: Entry): Key {
  return 'key' in entry ? entry.key : entry.folder;
}

/** A part of a list. */
export interface ListPage {
  readonly entries: readonly Entry[];
  /** The number of keys that were looked at. */
  readonly searched: number;
  /** Where the next page begins; `undefined` after the last one. */
  readonly next: Key | undefined;
}

/** It takes place only if the key still has `expected` as its modification revision; 0 if it does not exist. */
export interface Put {
  readonly key: Key;
  readonly value: Uint8Array;
  readonly expected: number;
  /** Gives the key a lease of its own; 0 none. Default: it keeps the one that it has. */
  readonly ttlSeconds?: number | undefined;
}

/** After this time the keys that the member has are more useful than none. */
const MAX_CONFIRMATION_MS = 2000;

/** Pause between the progress requests of a synced watch. */
const PROGRESS_MS = 5000;

/** Keys through the gateway. Methods throw GatewayError. */
export class KeyStore {
  readonly #gateway: Gateway;
  readonly #isOutdated = signal(false);
  readonly #rights: () => Rights;

  constructor(gateway: Gateway, rights: () => Rights = () => Rights.ALL) {
    this.#rights = rights;
    this.#gateway = gateway;
  }

  /** Whether the last keys were read without a leader. They are those that the member has, and others may have later ones. */
  get isOutdated(): ReadonlySignal<boolean> {
    return this.#isOutdated;
  }

  /**
   * The first entries of a list that the user may read, in order. The server limits how many there are, and for how long
   * it searches.
   */
  async list(options: ListOptions): Promise<ListPage> {
    const { prefix } = options;
    const rights = this.#rights();
    const end = endOfPrefix(prefix);
    if (rights.canRead(prefix, end)) return this.#list(options);
    const entries: Entry[] = [];
    let searched = 0;
    for (let part = rights.firstReadable(options.from || prefix, end); part !== undefined;) {
      const page = await this.#list({ ...options, from: part.from }, part.end === '\0' ? '' : part.end);
      entries.push(...page.entries);
      searched += page.searched;
      if (page.next !== undefined) return { entries, searched, next: page.next };
      // A folder can contain several of the parts, and is listed once.
      const last = page.entries.at(-1);
      const ends: readonly Key[] = [part.end, last !== undefined && 'folder' in last ? endOfPrefix(last.folder) : ''];
      part = ends.includes('\0') ? undefined : rights.firstReadable(ends.toSorted()[1]!, end);
    }
    return { entries, searched, next: undefined };
  }

  /** @param end  exclusive. Default: that of the prefix */
  async #list(options: ListOptions, end: Key = ''): Promise<ListPage> {
    const { prefix, from, separator, find, inValues, hasCounts, hasDetails, revision } = options;
    const parameters = Object.entries({
      prefix: btoa(prefix),
      from: btoa(from ?? ''),
      end: btoa(end),
      separator: btoa(separator ?? ''),
      find: btoa(find ?? ''),
      values: inValues === true ? 'true' : '',
      counts: hasCounts === true ? 'true' : '',
      details: hasDetails === true ? 'true' : '',
      revision: String(revision ?? ''),
    }).filter(([, value]) => value !== '');
    const page = await this.#read((serializable) => {
      const query = new URLSearchParams(serializable ? [...parameters, ['serializable', 'true']] : parameters);
      return this.#gateway.file<ListBody>(`keys.json?${query}`);
    });
    const entries = page.entries.map(({ key, folder, count, start, size = 0, modRevision = 0, lease = '' }): Entry => {
      if (key !== undefined)
        return {
          key: atob(key),
          ...(start !== undefined && { details: { size, modRevision, lease, start: atob(start) } }),
        };
      const name = atob(folder!);
      return { folder: name, ...(count !== undefined && this.#rights().canRead(name, endOfPrefix(name)) && { count }) };
    });
    return { ...page, entries, next: page.next && atob(page.next) };
  }

  /** The keys from `from` (inclusive) to `end` (exclusive), in order. The end `\0` means all keys from `from` on. */
  async range(from: Key, end: Key, options: RangeOptions = {}): Promise<Range> {
    return this.#range({ key: btoa(from || '\0'), range_end: btoa(end) }, options);
  }

  /** How many keys the range has. */
  async count(from: Key, end: Key, revision?: number): Promise<Range> {
    return this.#range({ key: btoa(from || '\0'), range_end: btoa(end), count_only: true }, { revision });
  }

  /** @returns the key-value, `undefined` if it does not exist, with the current revision of the store */
  async get(key: Key, revision?: number): Promise<{ readonly kv: KeyValue | undefined; readonly revision: number }> {
    const { kvs, revision: current } = await this.#range({ key: btoa(key) }, { revision });
    return { kv: kvs[0], revision: current };
  }

  /** @returns the revision; `undefined` if the key has changed, and nothing is written */
  async put({ key, value, expected, ttlSeconds }: Put): Promise<number | undefined> {
    // A lease that is left over after an error has no key, and ends by itself.
    const granted = ttlSeconds ? await grantLease(this.#gateway, ttlSeconds) : '';
    const lease = ttlSeconds === undefined && expected > 0 ? undefined : granted;
    const modRevision = await transact(this.#gateway, {
      conditions: [{ key, result: 'EQUAL', revision: expected }],
      operations: [{ type: 'put', key, value: fromBytes(value), lease }],
    });
    if (modRevision === undefined && granted !== '') await revokeLease(this.#gateway, granted).catch(() => {});
    return modRevision;
  }

  /**
   * Yields the changes of a range from a revision on, then those that follow, in batches of whole revisions.
   * @param onSynced  is called now and then with a revision up to which all changes have been yielded
   * @throws GatewayError `OutOfRange` if the revision is compacted
   */
  async *watch(
    from: Key,
    end: Key,
    revision: number,
    signal: AbortSignal,
    onSynced?: (revision: number) => void,
  ): AsyncGenerator<readonly KeyEvent[], void> {
    // A member answers a progress request only when it has sent the whole history. Only a WebSocket can repeat it.
    let askAtMs = 0;
    const poll = onSynced && (() => (performance.now() < askAtMs ? undefined : PROGRESS_REQUEST));
    let held: readonly KeyEvent[] = [];
    for await (const response of this.#gateway.stream<WatchBody>(
      'watch',
      watchRequest(from, end, revision),
      signal,
      poll,
    )) {
      const { events, progress, compacted } = decodeWatch(response);
      if (compacted > 0) throw new GatewayError(Code.OutOfRange, `revisions before ${compacted} are compacted`);
      if (progress > 0) {
        askAtMs = performance.now() + PROGRESS_MS;
        onSynced?.(progress);
      }
      // A fragment can end within a revision, whose other events a caller would skip after a lost connection.
      const all = [...held, ...events];
      held = response.fragment ? all.filter(({ kv }) => kv.modRevision === all.at(-1)!.kv.modRevision) : [];
      if (all.length > held.length) yield all.slice(0, all.length - held.length);
    }
    if (!signal.aborted) throw new GatewayError(Code.Unavailable, 'the server ended the watch');
  }

  async #range(range: object, { revision = 0, limit = 0, keysOnly = false, signal }: RangeOptions): Promise<Range> {
    const request = { ...range, revision: String(revision), limit: String(limit), keys_only: keysOnly };
    const message = await this.#read((serializable) =>
      // Fails at once instead of waiting for a leader.
      this.#gateway.message(
        'kv/range',
        { ...request, serializable },
        signal,
        serializable ? {} : { hasleader: 'true' },
      ),
    );
    return decodeRange(message);
  }

  /** Reads the latest state or, while no leader confirms it, that of this member. */
  async #read<Result>(read: (serializable: boolean) => Promise<Result>): Promise<Result> {
    let timer: ReturnType<typeof setTimeout> | undefined;
    // A member needs several seconds to notice that it leads no longer. Further reads do not wait as long again.
    const maxMs = this.#isOutdated.peek() ? MAX_CONFIRMATION_MS / 10 : MAX_CONFIRMATION_MS;
    const late = new Promise<undefined>((resolve) => {
      timer = setTimeout(() => resolve(undefined), maxMs);
    });
    const confirmed = read(false).then((result) => ({ result, isOutdated: false }));
    const inTime = await Promise.race([confirmed, late])
      .catch((error: unknown) => {
        if (!(error instanceof GatewayError) || error.code !== Code.Unavailable) throw error;
        return undefined;
      })
      .finally(() => clearTimeout(timer));
    if (inTime !== undefined) return this.#accept(inTime);
    const unconfirmed = read(true).then((result) => ({ result, isOutdated: true }));
    // There may be a leader, and only the connection be slow: then the confirmed response is the first one.
    return this.#accept(await Promise.race([confirmed.catch(() => unconfirmed), unconfirmed]));
  }

  #accept<Result>({ result, isOutdated }: { readonly result: Result; readonly isOutdated: boolean }): Result {
    this.#isOutdated.value = isOutdated;
    return result;
  }
}

/** With keys in base64. */
interface ListBody extends Pick<ListPage, 'searched'> {
  readonly entries: readonly (Partial<KeyDetails> & {
    readonly key?: string;
    readonly folder?: string;
    readonly count?: number;
  })[];
  readonly next?: string;
}
