/** The rule "bounded memory": what a member holds for a request does not grow with the size of its result. */
import { rpc } from '@kontiki/proto';
import { KEY_METHODS } from './key-calls.js';

/** The longest value of any workload, with its key and the headers of a transaction. */
const ENTRY_BYTES = 4096;

/** Says what is wrong with a response that a member has built in memory, if anything. */
export function excessOf(path: string, message: Uint8Array, maxWholeBytes: number): string | undefined {
  if (message.length <= maxWholeBytes + ENTRY_BYTES) return undefined;
  if (KEY_METHODS.has(path)) return `a response of ${message.length} bytes to ${path}`;
  if (path !== rpc.WatchDefinition.methods.watch.path) return undefined;
  const previousBytes = new Map<number, number>();
  for (const { kv, prevKv } of rpc.WatchResponse.decode(message).events) {
    previousBytes.set(kv!.modRevision, (previousBytes.get(kv!.modRevision) ?? 0) + (prevKv?.value.length ?? 0));
  }
  const most = Math.max(...previousBytes.values());
  return most > maxWholeBytes + ENTRY_BYTES ? `${most} bytes of previous values of one revision` : undefined;
}

/** The bytes of all values of keys in the results of entries. */
export function bytesIn(results: unknown): number {
  if (typeof results !== 'object' || results === null || results instanceof Uint8Array) return 0;
  if ('value' in results && results.value instanceof Uint8Array) return results.value.length;
  return Object.values(results).reduce((sum: number, each) => sum + bytesIn(each), 0);
}
