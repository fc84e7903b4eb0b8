import { rpc } from '@kontiki/proto';
import { type Clock, toLatin1 } from '@kontiki/std';
import { CallError, toCallError } from '../session/call-error.js';
import type { Session } from '../session/session.js';
import { type KeySelector, rangeOf } from './read/key-selection.js';

const { path: WATCH } = rpc.WatchDefinition.methods.watch;
/** A server ignores a request for progress while a watcher is behind. */
const ASK_MS = 100;
const SILENCE_MS = 30_000;

/** The selected keys that were written or deleted after one revision, at least up to another, in latin1. @throws CallError */
export async function findTouchedKeys(
  { client }: Pick<Session, 'client'>,
  clock: Clock,
  selectors: readonly KeySelector[],
  after: number,
  upTo: number,
): Promise<ReadonlySet<string>> {
  const touched = new Set<string>();
  if (after >= upTo) return touched;
  const stream = await client.stream(WATCH).catch((error: unknown) => Promise.reject(toCallError(error)));
  const send = (requestUnion: object): boolean =>
    stream.send(rpc.WatchRequest.encode(rpc.WatchRequest.create({ requestUnion } as never)).finish());
  for (const selector of selectors) {
    send({ $case: 'createRequest', value: { ...rangeOf(selector), startRevision: after + 1 } });
  }
  let silentMs = 0;
  const timer = clock.every(ASK_MS, () => {
    silentMs += ASK_MS;
    if (silentMs < SILENCE_MS) send({ $case: 'progressRequest', value: {} });
    else stream.cancel();
  });
  try {
    for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
      for (const message of messages) {
        const { header, created, canceled, cancelReason, compactRevision, events } = rpc.WatchResponse.decode(message);
        if (compactRevision > 0) throw CallError.of('Compacted');
        if (canceled) throw new CallError(cancelReason);
        for (const { kv } of events) touched.add(toLatin1(kv!.key));
        if (events.length === 0 && !created && header!.revision >= upTo) return touched;
        if (events.length > 0) silentMs = 0;
      }
    }
  } catch (error) {
    if (silentMs < SILENCE_MS) throw error instanceof CallError ? error : toCallError(error);
  } finally {
    timer.cancel();
    stream.cancel();
  }
  throw new CallError('the cluster does not tell which keys have changed since the dry run');
}
