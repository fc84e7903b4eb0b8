/** A place in a {@link Semaphore}, or in its queue. */
export interface Permit {
  readonly isGranted: boolean;
  /** Returns the weight, or leaves the queue. Idempotent. */
  release(): void;
}

export interface PermitOptions {
  /** Default 1. A weight above the capacity is granted when nothing else is. */
  readonly weight?: number;
  /** Owners take turns, and the permits of one owner are granted in order. Default: one owner for all. */
  readonly owner?: unknown;
}

interface Request extends Permit {
  isGranted: boolean;
  readonly weight: number;
  readonly owner: unknown;
  onGranted(): void;
}

/** Limits the total weight of the work in progress. The rest waits. */
export class Semaphore {
  readonly #capacity: number;
  /** By owner, in the order of their turns. No queue is empty. */
  readonly #queues = new Map<unknown, Set<Request>>();
  #used = 0;
  #isGranting = false;

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  get hasWaiters(): boolean {
    return this.#queues.size > 0;
  }

  /** @param onGranted  called by a later `release`, unless the permit is granted at once. Must not throw */
  acquire(onGranted: () => void, { weight = 1, owner }: PermitOptions = {}): Permit {
    const isGranted = !this.hasWaiters && this.#fits(weight);
    const request: Request = { isGranted, weight, owner, onGranted, release: () => this.#release(request) };
    if (isGranted) this.#used += weight;
    else this.#queues.set(owner, (this.#queues.get(owner) ?? new Set()).add(request));
    return request;
  }

  /** Runs the work with a permit: synchronously, if there is room. */
  async run<T>(work: () => Promise<T>, options?: PermitOptions): Promise<T> {
    let permit!: Permit;
    const granted = new Promise<void>((resolve) => {
      permit = this.acquire(resolve, options);
    });
    try {
      if (!permit.isGranted) await granted;
      return await work();
    } finally {
      permit.release();
    }
  }

  #fits(weight: number): boolean {
    return this.#used === 0 || this.#used + weight <= this.#capacity;
  }

  #release(request: Request): void {
    const queue = this.#queues.get(request.owner);
    if (request.isGranted) this.#used -= request.weight;
    else if (queue?.delete(request) === true && queue.size === 0) this.#queues.delete(request.owner);
    request.isGranted = false;
    if (this.#isGranting) return;
    this.#isGranting = true;
    while (this.#grantNext());
    this.#isGranting = false;
  }

  #grantNext(): boolean {
    const [queue] = this.#queues.values();
    const [next] = queue ?? [];
    if (queue === undefined || next === undefined || !this.#fits(next.weight)) return false;
    queue.delete(next);
    this.#queues.delete(next.owner);
    if (queue.size > 0) this.#queues.set(next.owner, queue);
    this.#used += next.weight;
    next.isGranted = true;
    next.onGranted();
    return true;
  }
}
