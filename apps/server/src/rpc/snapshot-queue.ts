import { RpcError } from '@kontiki/daemon/grpc';
import { errors } from '@kontiki/proto';
import { type Clock, type Logger, Semaphore } from '@kontiki/std';
import type { StreamCall } from './service.js';

/** For this long a client may read nothing of its snapshot while others wait. */
const MAX_STALL_MS = 30_000;
/** While memory is plentiful, so many times as many snapshots run. */
const SPARE_FACTOR = 4;

type Call = Pick<StreamCall<never, never>, 'cancelled' | 'peer' | 'drained' | 'stream'>;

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
  run(call: Call, send: () => Promise<void>): Promise<void> {
    const weight = this.#hasSpareMemory() ? 1 : SPARE_FACTOR;
    const sent = this.#running.run(async () => (call.cancelled ? undefined : send()), { weight });
    if (this.#running.hasWaiters) this.#logger.warn('a snapshot waits for the memory of others', { remote: call.peer });
    return sent;
  }

  /** Waits until the client has read what was sent, or ends its call in favour of those that wait. */
  async drained(call: Call): Promise<void> {
    const timer = this.#clock.every(MAX_STALL_MS, () => {
      if (!this.#running.hasWaiters) return;
      const reason = 'the snapshot was not read for 30 s, and other snapshots were waiting for its memory';
      this.#logger.warn(`ended a call: ${reason}`, { remote: call.peer });
      call.stream!.end(new RpcError(errors.GrpcCode.Unavailable, `${reason}: try again`));
      stopWaiting();
    });
    let stopWaiting!: () => void;
    await new Promise<void>((resolve) => {
      stopWaiting = resolve;
      void call.drained().then(resolve);
    });
    timer.cancel();
  }
}
