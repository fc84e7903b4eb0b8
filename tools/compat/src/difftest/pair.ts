import { type ServerKind, ServerProcess } from '@kontiki-tools/harness';
import { type Server, ServerSession } from './server-session.js';

/** Histories raise the alarm NOSPACE, which Kontiki would end by itself. */
const STRICT = ['--nospace-recovery=false'];

export interface PairOptions {
  /** The kind of the server under test. */
  readonly against: ServerKind;
  readonly etcd?: string;
  /** Additional flags of the server under test. */
  readonly extraFlags?: readonly string[];
  /** Creates the server under test if it is not a process. */
  readonly createServerUnderTest?: () => Promise<Server>;
  /** Places a proxy between the test and the server under test, for planted differences. */
  readonly wrap?: (server: Server) => Promise<Server>;
}

/** The reference server and the server under test, in the same state as long as no difference was found. */
export class Pair {
  readonly left: ServerSession;
  readonly right: ServerSession;
  /** Number of runs on this pair. */
  runs = 0;
  /** The last successful compaction; 0 if there is none. */
  compacted = 0n;
  /** Whether revision 0 was compacted since the last restart. */
  compactedAtZero = false;

  private constructor(left: ServerSession, right: ServerSession) {
    this.left = left;
    this.right = right;
  }

  static async start(options: PairOptions): Promise<Pair> {
    // Durability is not tested here: without fsync and with a low password cost, runs are several times faster.
    const flags = ['--unsafe-no-fsync', '--log-level=warn', '--bcrypt-cost=4'];
    // The start can take long on a busy machine.
    const common = { readyMs: 600_000, ...(options.etcd === undefined ? {} : { etcd: options.etcd }) };
    const started = await Promise.allSettled<Server>([
      ServerProcess.start({ kind: 'etcd', flags, ...common }),
      options.createServerUnderTest?.() ??
        ServerProcess.start({
          kind: options.against,
          flags: [...flags, ...(options.against === 'kontiki' ? STRICT : []), ...(options.extraFlags ?? [])],
          ...common,
        }),
    ]);
    const servers = started.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
    const failed = started.find((result) => result.status === 'rejected');
    const [left, right] = servers;
    if (failed !== undefined || left === undefined || right === undefined) {
      await Promise.all(servers.map((server) => server.dispose()));
      throw failed?.reason ?? new Error('servers did not start');
    }
    const underTest = options.wrap === undefined ? right : await options.wrap(right);
    return new Pair(await ServerSession.open(left), await ServerSession.open(underTest));
  }

  get sides(): readonly [ServerSession, ServerSession] {
    return [this.left, this.right];
  }

  async dispose(): Promise<void> {
    await Promise.all(this.sides.map((side) => side.dispose()));
  }
}

/** Reuses one pair for many runs: starting two servers takes longer than a hundred histories. */
export class PairKeeper {
  readonly #options: PairOptions;
  #pair: Pair | undefined;
  #starting: Promise<Pair> | undefined;
  #started = 0;
  #isClosed = false;

  constructor(options: PairOptions) {
    this.#options = options;
  }

  /** Number of pairs that were started. */
  get started(): number {
    return this.#started;
  }

  /** Returns the present pair, or a new one if there is none or `fresh` requires unused servers. */
  async take(fresh: boolean): Promise<Pair> {
    if (this.#isClosed) throw new Error('the comparison has ended');
    if (this.#pair !== undefined && fresh && this.#pair.runs > 0) await this.discard();
    if (this.#pair === undefined) {
      this.#starting = Pair.start(this.#options);
      this.#pair = await this.#starting;
      this.#started += 1;
    }
    return this.#pair;
  }

  /** Discards the pair: after a difference the servers are no longer in the same state. */
  async discard(): Promise<void> {
    await this.#pair?.dispose();
    this.#pair = undefined;
  }

  /** Discards the pair, also one that is being started. A history that was interrupted goes on for a while, and gets no other one. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#starting?.catch(() => undefined);
    await this.discard();
  }
}
