import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ControlPlane } from './control-plane.js';
import { ResumingWatcher } from './resuming-watcher.js';
import { responseOf, type Store } from './store.js';
import { until } from './until.js';

const WRITERS = 4;
const WRITE_PAUSE_MS = 100;
const WATCHERS = 12;
/** Each watcher resumes this much later than the one before, so that together they cover an election. */
const WATCHER_PAUSE_MS = 25;

/** Writers and watchers that run during faults, and the checks of what they saw. */
export class Traffic {
  readonly #plane: ControlPlane;
  readonly #store: Store;
  readonly #path: string;
  readonly #prefix: string;
  readonly #acknowledged: string[] = [];
  #writers: readonly Promise<void>[] = [];
  #watchers: readonly ResumingWatcher[] = [];
  /** What a watch at the API server has seen, and why it ended. */
  readonly #apiWatch = { names: [] as string[], errors: [] as string[] };
  #isWriting = true;
  #attempts = 0;
  #lastWriteMs = performance.now();
  #longestPauseMs = 0;

  private constructor(plane: ControlPlane, store: Store, namespace: string) {
    this.#plane = plane;
    this.#store = store;
    this.#path = `/api/v1/namespaces/${namespace}/secrets`;
    this.#prefix = `/registry/secrets/${namespace}/`;
  }

  /** @param namespace  one that does not exist yet */
  static async start(plane: ControlPlane, store: Store, namespace: string): Promise<Traffic> {
    const { metadata } = await plane.api.call('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
    const traffic = new Traffic(plane, store, namespace);
    const { endpoints, tls } = store;
    const watched = { endpoints, tls, prefix: traffic.#prefix, startRevision: Number(metadata.resourceVersion) };
    traffic.#watchers = Array.from(
      { length: WATCHERS },
      (_, i) => new ResumingWatcher({ ...watched, first: i, pauseMs: (i + 1) * WATCHER_PAUSE_MS }),
    );
    void traffic.#watchApi(metadata.resourceVersion);
    traffic.#writers = Array.from({ length: WRITERS }, () => traffic.#write());
    return traffic;
  }

  /** Resolves when more writes have been acknowledged than can be in flight now. */
  async progress(): Promise<void> {
    const goal = this.#acknowledged.length + 2 * WRITERS;
    await until('writes are acknowledged', () => this.#acknowledged.length >= goal);
  }

  /** Ends the writes and checks everything. @returns figures of the run @throws Error that names what is wrong */
  async verify(): Promise<string> {
    await this.#stopWriting();
    const watches = [this.#apiWatch, ...this.#watchers];
    const logged = this.#plane.apiServerLog().match(/^.*no leader.*$/gm) ?? [];
    const errors = (): readonly string[] => watches.flatMap((watch) => watch.errors);
    assert.ok(
      errors().length + logged.length === 0,
      `${errors().length} watches ended with [${[...new Set(errors())].join('; ')}], ` +
        `and the API server logged "no leader" ${logged.length} times\n${logged[0] ?? ''}`,
    );

    const listed = new Set((await this.#plane.api.list(this.#path)).map(({ metadata }) => metadata.name));
    const lost = this.#acknowledged.filter((name) => !listed.has(name));
    assert.deepEqual(lost, [], 'the API server does not list acknowledged writes');
    const range = { key: Buffer.from(this.#prefix), rangeEnd: Buffer.from(`${this.#prefix}~`), keysOnly: true };
    for (const { client, process } of this.#store.members) {
      const { kvs } = await responseOf(client.kv.range(range));
      const stored = kvs
        .toSorted((a, b) => a.modRevision - b.modRevision)
        .map(({ key }) => Buffer.from(key).toString().slice(this.#prefix.length));
      assert.deepEqual(new Set(stored), listed, `${process.endpoint} has other objects than the API server lists`);
      await until('the watches have all writes', () => {
        return errors().length > 0 || watches.every(({ names }) => names.length >= stored.length);
      });
      assert.deepEqual(errors(), []);
      for (const { names } of watches)
        assert.deepEqual(names, stored, 'a watch did not have each write once, in order');
    }
    const resumptions = this.#watchers.reduce((sum, watcher) => sum + watcher.resumptions, 0);
    return (
      `${this.#acknowledged.length} of ${this.#attempts} writes acknowledged, none lost, ` +
      `longest pause ${Math.round(this.#longestPauseMs)} ms; ${resumptions} watches resumed, none ended with "no leader"`
    );
  }

  async stop(): Promise<void> {
    await Promise.all([this.#stopWriting(), ...this.#watchers.map((watcher) => watcher.stop())]);
  }

  async #stopWriting(): Promise<void> {
    this.#isWriting = false;
    await Promise.all(this.#writers);
  }

  async #write(): Promise<void> {
    while (this.#isWriting) {
      const name = `write-${this.#attempts++}`;
      try {
        await this.#plane.api.call('POST', this.#path, { metadata: { name } });
        this.#acknowledged.push(name);
        this.#longestPauseMs = Math.max(this.#longestPauseMs, performance.now() - this.#lastWriteMs);
        this.#lastWriteMs = performance.now();
      } catch {
        // A write that was in flight at a member that ended may or may not have taken effect.
      }
      await sleep(WRITE_PAUSE_MS);
    }
  }

  /** The API server ends its watches when its own watch of the store has failed. */
  async #watchApi(resourceVersion: string): Promise<void> {
    const { names, errors } = this.#apiWatch;
    try {
      for await (const { type, object } of this.#plane.api.watch(this.#path, resourceVersion)) {
        if (type === 'ADDED') names.push(object.metadata.name);
        else errors.push(`${type} ${object.message}`);
      }
      errors.push('the API server has ended the watch');
    } catch (error) {
      errors.push(String(error));
    }
  }
}
