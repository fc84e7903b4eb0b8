import type { MemberBackend } from '@kontiki/datadir';
import type { Backend, Records, ScanOptions, VersionLog } from '@kontiki/mvcc';
import type { FileBackend, HeldReadView } from '@kontiki/mvcc/files';

/**
 * Backend proxy whose target can be replaced at run time, when the leader sends a snapshot: other objects keep their reference to the proxy.
 */
export class SwappableBackend implements MemberBackend {
  #current: MemberBackend;

  constructor(current: MemberBackend) {
    this.#current = current;
  }

  get current(): MemberBackend {
    return this.#current;
  }

  /** @returns the previous backend, which the caller must close */
  swap(next: MemberBackend): MemberBackend {
    const before = this.#current;
    this.#current = next;
    return before;
  }

  get history(): VersionLog {
    return this.#current.history;
  }
  get(table: string, key: Uint8Array): Uint8Array | undefined {
    return this.#current.get(table, key);
  }
  put(table: string, key: Uint8Array, value: Uint8Array): void {
    this.#current.put(table, key, value);
  }
  delete(table: string, key: Uint8Array): void {
    this.#current.delete(table, key);
  }
  scan(table: string, options?: ScanOptions): AsyncIterable<Records> {
    return this.#current.scan(table, options);
  }
  tables(): readonly string[] {
    return this.#current.tables();
  }
  commit(options?: { readonly sync?: boolean }): Promise<void> {
    return this.#current.commit(options);
  }
  get pending(): Backend['pending'] {
    return this.#current.pending;
  }
  sizeBytes(): number {
    return this.#current.sizeBytes();
  }
  sizeInUseBytes(): number {
    return this.#current.sizeInUseBytes();
  }
  readView(): Promise<HeldReadView> {
    return this.#current.readView();
  }
  defragment(...args: Parameters<FileBackend['defragment']>): Promise<void> {
    return this.#current.defragment(...args);
  }
  saveIndexCache(...args: Parameters<FileBackend['saveIndexCache']>): Promise<void> {
    return this.#current.saveIndexCache(...args);
  }
  loadIndexCache(take: (part: Uint8Array, keep?: () => void) => void): Promise<number | undefined> {
    return this.#current.loadIndexCache(take);
  }
  close(): Promise<void> {
    return this.#current.close();
  }
}
