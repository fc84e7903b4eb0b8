import { openWatch } from '../../kv/open-watch.js';
import type { Store } from '../../kv/store.js';
import type { CodecOrName } from '../../typed/codec.js';
import type { Key, Target } from '../../values/key.js';
import type { ResetEvent } from '../../watch/feed.js';
import type { WatchOptions } from '../../watch/options.js';
import type { Watch } from '../../watch/watch.js';
import type { ValueAs } from '../../wire/format.js';
import type { KeyEvent } from '../../wire/watch-response.js';

/**
 * The watch of a recipe. After a reconnect or a compaction it continues with a `reset` event, so a recipe must be able to
 * decide from the current state alone. Without `from`, it also starts with one.
 */
export function followState<V, K extends Key, A extends CodecOrName | undefined = undefined>(
  store: Store<V, never, K>,
  target: Target,
  {
    recover,
    ...options
  }: Pick<WatchOptions<A>, 'from' | 'only' | 'as' | 'progress' | 'signal'> & { readonly recover?: boolean },
): Watch<KeyEvent<ValueAs<A, V>, K> | ResetEvent<ValueAs<A, V>, K>> {
  const span = store.format.scope.span(target);
  return openWatch(store, span, { ...options, onCompacted: 'resync' }, { recover, stateOnly: true });
}
