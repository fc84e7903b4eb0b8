import type { StreamCall } from '@kontiki/grpc';
import { rpc } from '@kontiki/proto';
import { Deferred } from '@kontiki/std';
import { decodeRequest } from './decode-request.js';
import { PATIENCE_MS, ResumingStream, type StreamDependencies } from './resuming-stream.js';
import { metadataOf } from './upstream.js';

const { leaseKeepAlive } = rpc.LeaseDefinition.methods;
/** Renewals that may wait in one stream before reading from the client is paused. */
const MAX_UNANSWERED = 1000;

/**
 * Serves a stream of renewals. Each is forwarded at once, and those without a response are repeated at the next server.
 *
 * Renewals of different clients are not combined: a TTL is only true if the lease was renewed after the request, and
 * the server ends a stream with the first renewal that is not permitted.
 */
export async function serveKeepAlives(call: StreamCall, dependencies: StreamDependencies): Promise<void> {
  const unanswered: Uint8Array[] = [];
  const ended = new Deferred<void>();
  let onAnswer: (() => void) | undefined;
  const stream: ResumingStream = new ResumingStream(dependencies, {
    path: leaseKeepAlive.path,
    metadata: metadataOf(call),
    patienceMs: PATIENCE_MS,
    resumed() {
      for (const request of unanswered) stream.send(request);
    },
    received(response) {
      unanswered.shift();
      const hasRoom = call.write(response);
      onAnswer?.();
      return hasRoom ? undefined : call.drained();
    },
    failed: (error) => ended.reject(error),
  });
  const answered = (): Promise<void> =>
    new Promise((resolve) => {
      onAnswer = resolve;
    });
  const forwardRequests = async (): Promise<void> => {
    for (let request = await call.read(); request !== undefined; request = await call.read()) {
      // Without what a client has added to it, so that the memory of waiting requests is bounded.
      unanswered.push(rpc.LeaseKeepAliveRequest.encode(decodeRequest(leaseKeepAlive, request)).finish());
      stream.send(unanswered.at(-1)!);
      if (unanswered.length >= MAX_UNANSWERED) await answered();
    }
    while (unanswered.length > 0) await answered();
  };
  // The lease of a client that has left must end, so its renewals are not repeated.
  call.onCancel(() => ended.resolve());
  try {
    await Promise.race([forwardRequests(), ended.promise]);
  } finally {
    stream.close();
  }
}
