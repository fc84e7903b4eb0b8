import { setTimeout as sleep } from 'node:timers/promises';
import type { rpc } from '@kontiki/proto';
import type { Client, Cluster } from '@kontiki-tools/harness';
import { appendChanges, bytes, type Commit, changeOf, readSnapshot, type Snapshot } from '../check/index.js';

const SILENCE_MS = 5_000;

/**
 * The complete history of a cluster, from a plain watch at one member after the other. The client's responses are
 * compared with it, so it must not use the client library.
 */
export class History {
  readonly #cluster: Cluster;
  #log: Commit[] = [];
  #receivedMs: Map<number, number> = new Map();
  #next = 2;
  #running = true;
  #lastResponseMs = 0;
  readonly #done: Promise<void>;
  /** Violations in the watch responses themselves. */
  readonly faults: string[] = [];

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#done = this.#run();
  }

  /** It has everything below this revision. */
  get next(): number {
    return this.#next;
  }

  /** Returns the changes up to a revision and the times at which they were received; each only once. */
  take(revision: number): { readonly log: readonly Commit[]; readonly receivedMs: ReadonlyMap<number, number> } {
    const log = this.#log.filter((commit) => commit.revision <= revision);
    const receivedMs = this.#receivedMs;
    this.#log = this.#log.slice(log.length);
    this.#receivedMs = new Map([...receivedMs].filter(([at]) => at > revision));
    return { log, receivedMs };
  }

  /** All keys as of a revision, which must not be compacted. */
  async snapshot(revision: number): Promise<Snapshot> {
    const snapshot = await readSnapshot(this.#cluster.awake[0]!.client, revision);
    if (snapshot === undefined) throw new Error(`revision ${revision} is compacted, though it is the last`);
    return snapshot;
  }

  async close(): Promise<void> {
    this.#running = false;
    await this.#done;
  }

  async #run(): Promise<void> {
    for (let turn = 0; this.#running; turn++) {
      const { members } = this.#cluster;
      const member = members[turn % Math.max(1, members.length)];
      if (member?.awake === true) await this.#listen(member.connect());
      else await sleep(50);
    }
  }

  async #listen(client: Client): Promise<void> {
    let over = false;
    const stream = client.watch((response) => {
      if (over) return;
      this.#lastResponseMs = performance.now();
      if (response.canceled) {
        this.faults.push(`cancelled at ${this.#next}: ${response.compactRevision}, ${response.cancelReason}`);
        over = true;
      } else this.#take(response);
    });
    const all = bytes('\0');
    stream.send({
      requestUnion: { $case: 'createRequest', value: { key: all, rangeEnd: all, startRevision: this.#next } },
    });
    void stream.ended.then(() => {
      over = true;
    });
    // A member that is cut off or suspended does not respond: another one is asked.
    this.#lastResponseMs = performance.now();
    while (!over && this.#running && performance.now() - this.#lastResponseMs < SILENCE_MS) await sleep(20);
    over = true;
    stream.cancel();
    client.close();
  }

  #take(response: rpc.WatchResponse): void {
    appendChanges(this.#log, response.events.map(changeOf));
    for (const { kv } of response.events) {
      if (!this.#receivedMs.has(kv!.modRevision)) this.#receivedMs.set(kv!.modRevision, this.#lastResponseMs);
      this.#next = kv!.modRevision + 1;
    }
  }
}
