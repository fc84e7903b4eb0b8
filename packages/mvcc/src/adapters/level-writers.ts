interface Writes {
  count: number;
  isWriting: boolean;
}

/** What `abstract-level` tells of a sublevel. */
interface Nested {
  readonly parent?: Nested | null;
  readonly prefix?: string;
}

/** By database and prefix: each call of `sublevel` returns another object for the same records. */
const writesOf = new WeakMap<object, Map<string, Writes>>();

/**
 * LevelDB's lock keeps out other processes, but not a second backend on the same database, which would overwrite the versions of the
 * first. So a backend may write only as long as no other one has written since it was opened.
 */
export class SingleWriter {
  readonly #writes: Writes;
  #knownCount: number;

  constructor(db: object) {
    let root: Nested = db;
    while (root.parent) root = root.parent;
    const { prefix = '' }: Nested = db;
    const byPrefix = writesOf.get(root) ?? new Map<string, Writes>();
    this.#writes = byPrefix.get(prefix) ?? { count: 0, isWriting: false };
    writesOf.set(root, byPrefix.set(prefix, this.#writes));
    this.#knownCount = this.#writes.count;
  }

  /** @throws Error if another backend has written */
  check(): void {
    if (!this.#writes.isWriting && this.#writes.count === this.#knownCount) return;
    throw new Error('another backend has written to this database: open only one, or give each its own sublevel');
  }

  /** @throws as {@link check}, without a call of `write` */
  async run(write: () => Promise<void>): Promise<void> {
    const writes = this.#writes;
    this.check();
    writes.isWriting = true;
    try {
      await write();
    } finally {
      writes.isWriting = false;
      this.#knownCount = ++writes.count;
    }
  }
}
