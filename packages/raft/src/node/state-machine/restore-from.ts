import { equals } from '@kontiki/std';
import { RaftError } from '../../errors.js';
import { SnapshotContent } from '../replicated-state-machine.js';

const UNREAD =
  'stateMachine.restore has returned before it had read the snapshot, so the state is incomplete: make it an async ' +
  'function that awaits snapshot.bytes(), snapshot.text() or all chunks, and then replaces the state';

/**
 * Calls the `restore` of a state machine, and checks that it has read the chunks, or has ended its loop over them.
 *
 * @param currentState  a state that equals the snapshot need not read it
 * @throws RaftError APPLY_FAILED if it has not; the error of `restore`, or of the chunks
 */
export async function restoreFrom(
  chunks: AsyncGenerator<Uint8Array, void, undefined>,
  restore: (content: SnapshotContent) => Promise<void> | void,
  currentState: () => Uint8Array | undefined = () => undefined,
): Promise<void> {
  let [hasRead, hasReturned, isUnread] = [false, false, false];
  let failure: { readonly error: unknown } | undefined;
  const iterator: AsyncIterableIterator<Uint8Array> = {
    [Symbol.asyncIterator]: () => iterator,
    async next() {
      try {
        const next = await chunks.next();
        if (hasReturned && next.done !== true && next.value.length > 0) isUnread = true;
        hasRead = true;
        // A read that was not awaited never ends: an end would pass a part for the whole, and nobody handles an error.
        if (isUnread) return new Promise<never>(() => {});
        if (next.done === true) return next;
        return { done: false, value: Buffer.from(next.value.buffer, next.value.byteOffset, next.value.length) };
      } catch (error) {
        failure = { error };
        throw error;
      }
    },
    return: async () => (hasRead && !hasReturned ? chunks.return() : { done: true, value: undefined }),
  };
  try {
    await restore(new SnapshotContent(iterator));
  } catch (error) {
    throw failure === undefined ? error : failure.error;
  }
  hasReturned = true;
  // What the snapshot must still have to equal the state.
  let rest = hasRead ? undefined : currentState();
  let skippedBytes = 0;
  for await (const chunk of chunks) {
    isUnread ||= chunk.length > 0 && (rest === undefined || !equals(chunk, rest.subarray(0, chunk.length)));
    if (isUnread) break;
    rest = rest?.subarray(chunk.length);
    skippedBytes += chunk.length;
  }
  isUnread ||= skippedBytes > 0 && rest?.length !== 0;
  if (failure !== undefined) throw failure.error;
  if (isUnread) throw new RaftError('APPLY_FAILED', UNREAD);
}
