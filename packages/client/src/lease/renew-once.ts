import { rpc } from '@kontiki/proto';
import type { CallExecutor } from '../call-executor.js';
import type { LeaseId } from '../ids.js';
import { LinkedAbortController } from '../linked-abort-controller.js';
import { KEEP_ALIVE } from './stream.js';

/** Also for callers without a time limit. */
const MAX_WAIT_MS = 2_500;

/** Makes one attempt to restart the TTL of a lease. @returns whether the server has confirmed it */
export async function renewOnce(
  calls: CallExecutor,
  id: LeaseId,
  timeoutMs: number,
  signal: AbortSignal | undefined,
): Promise<boolean> {
  calls.inFlight.begin();
  const end = new LinkedAbortController(signal);
  const timer = calls.options.clock.after(Math.min(timeoutMs, MAX_WAIT_MS), () => end.abort(undefined));
  try {
    const { stream } = await calls.stream(KEEP_ALIVE, end.signal);
    stream.send(rpc.LeaseKeepAliveRequest.encode({ ID: id }).finish());
    stream.end();
    let isRenewed = false;
    // Reads to the end, because servers limit the rate at which streams are cancelled.
    for (let messages = await stream.receive(); messages !== undefined; messages = await stream.receive()) {
      isRenewed ||= messages.some((message) => rpc.LeaseKeepAliveResponse.decode(message).TTL > 0);
    }
    return isRenewed;
  } catch {
    // A lasting cause also fails the caller's next request, which reports it.
    return false;
  } finally {
    timer.cancel();
    end.abort(undefined);
    calls.inFlight.end();
  }
}
