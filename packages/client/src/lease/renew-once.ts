import { rpc } from '@kontiki/proto';
import { LinkedAbortController } from '../async/linked-abort-controller.js';
import type { CallExecutor } from '../calls/call-executor.js';
import type { OpenStream } from '../calls/open-stream.js';
import type { LeaseId } from '../values/ids.js';
import { KEEP_ALIVE } from './stream.js';

/** Also for callers without a time limit. */
const MAX_WAIT_MS = 2_500;

/** Makes one attempt to restart the TTL of a lease. @returns the time that the server has confirmed, or 0 */
export async function renewOnce(
  calls: CallExecutor,
  id: LeaseId,
  timeoutMs: number,
  signal: AbortSignal | undefined,
): Promise<number> {
  calls.inFlight.begin();
  const end = new LinkedAbortController(signal);
  let open: OpenStream | undefined;
  const timer = calls.options.clock.after(Math.min(timeoutMs, MAX_WAIT_MS), () => {
    open?.hung();
    end.abort(undefined);
  });
  let ttlMs = 0;
  try {
    open = await calls.stream(KEEP_ALIVE, end.signal);
    const { stream } = open;
    stream.send(rpc.LeaseKeepAliveRequest.encode({ ID: id }).finish());
    const [response] = (await stream.receive()) ?? [];
    if (response !== undefined) ttlMs = 1_000 * rpc.LeaseKeepAliveResponse.decode(response).TTL;
    // Not before the response, which etcd's gRPC proxy would drop.
    stream.end();
    // Reads to the end, because servers limit the rate at which streams are cancelled.
    while ((await stream.receive()) !== undefined);
  } catch {
    // A lasting cause also fails the caller's next request, which reports it.
  } finally {
    timer.cancel();
    end.abort(undefined);
    calls.inFlight.end();
  }
  return ttlMs;
}
