import { RpcError } from '@kontiki/daemon/grpc';
import { startStallTimer } from '@kontiki/daemon/net';
import { errors } from '@kontiki/proto';
import { type Clock, type Logger, Semaphore } from '@kontiki/std';
import { STALL_GRACE_MS } from '../../../reads/compaction-holds.js';
import type { OutgoingMessage, StreamCall } from '../../service.js';

/** While memory is plentiful, so many times as many snapshots run. */
const SPARE_FACTOR = 4;

type Call = Pick<StreamCall<never, never>, 'cancelled' | 'peer' | 'drained' | 'stream' | 'writeWith'>;
/** Sends a snapshot. Its argument resolves when the client can take the next message, or has lost its call. */
type Send = (write: (message: OutgoingMessage) => Promise<void>) => Promise<void>;

/** Limits the snapshots that clients get at a time, since each holds a few MiB of buffers. The others wait, and hold nothing. */
export class SnapshotQueue {
  readonly #running: Semaphore;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #hasSpareMemory: () => boolean;

  constructor(maxSnapshots: number, clock: Clock, logger: Logger, hasSpareMemory: () => boolean = () => false) {
    this.#running = new Semaphore(SPARE_FACTOR * maxSnapshots);
    this.#hasSpareMemory = hasSpareMemory;
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Calls `send` in the turn of the call, unless it is cancelled by then. */
  run(call: Call, send: Send): Promise<void> {
    const weight = this.#hasSpareMemory() ? 1 : SPARE_FACTOR;
    const sent = this.#running.run(async () => (call.cancelled ? undefined : this.#transfer(call, send)), { weight });
    if (this.#running.hasWaiters) this.#logger.warn('a snapshot waits for the memory of others', { remote: call.peer });
    return sent;
  }

  /** Ends the call of a stalled client in favour of those that wait. */
  async #transfer(call: Call, send: Send): Promise<void> {
    let stopWaiting: (() => void) | undefined;
    const stall = startStallTimer({
      clock: this.#clock,
      graceMs: () => (stopWaiting !== undefined && this.#running.hasWaiters ? STALL_GRACE_MS : undefined),
      onStall: () => {
        const reason = 'the snapshot was read too slowly, and other snapshots were waiting for its memory';
        this.#logger.warn(`ended a call: ${reason}`, { remote: call.peer });
        call.stream!.end(new RpcError(errors.GrpcCode.Unavailable, `${reason}: try again`));
        stopWaiting?.();
      },
    });
    await send(async (message) => {
      stall.progressed(message.byteLength);
      if (call.writeWith(message)) return;
      await new Promise<void>((resolve) => {
        stopWaiting = resolve;
        void call.drained().then(resolve);
      });
      stopWaiting = undefined;
    }).finally(() => stall.cancel());
  }
}
