import { randomBytes } from 'node:crypto';
import { rpc } from '@kontiki/proto';
import { quote } from '../formats/go/quote.js';
import { prefixEnd } from '../formats/prefix-end.js';
import { toBytes } from '../formats/text.js';
import { Exit, ExitCode } from '../process/exit.js';
import type { Host } from '../process/host.js';
import type { Log } from '../process/log.js';
import type { CallError } from '../session/call-error.js';
import { exitWith } from '../session/exit-with.js';
import { Session } from '../session/session.js';
import type { Settings } from '../session/settings.js';

const { methods } = rpc.KVDefinition;
const CLEANUP = { timeoutMs: 30_000 };

/** What is removed after the keys: their history, and the space that it took on the disk. */
export interface Cleanup {
  readonly compacts: boolean;
  readonly defragments: boolean;
}

/** Sessions that write at the same time. */
export class Writers implements AsyncDisposable {
  readonly sessions: readonly Session[];
  readonly #prefix: Uint8Array;
  readonly #host: Host;
  /** Of each write, in seconds. */
  readonly latencies: number[] = [];
  /** How often each error has occurred. */
  readonly errors: Map<string, number> = new Map();

  private constructor(sessions: readonly Session[], prefix: Uint8Array, host: Host) {
    this.sessions = sessions;
    this.#prefix = prefix;
    this.#host = host;
  }

  /** @throws Exit when there are keys with the prefix already: they would be deleted at the end */
  static async open(
    { settings, log }: { readonly settings: Settings; readonly log: Log },
    count: number,
    prefix: string,
    host: Host,
  ): Promise<Writers> {
    const sessions = await Promise.all(Array.from({ length: count }, () => Session.open(settings, log)));
    const writers = new Writers(sessions, toBytes(prefix), host);
    const { kvs } = await writers.first.call(methods.range, { ...writers.#range, limit: 1 }).catch(exitWith());
    if (kvs.length === 0) return writers;
    await writers[Symbol.asyncDispose]();
    const remedy = `Delete with 'etcdctl del --prefix ${prefix}' first`;
    throw new Exit(ExitCode.InvalidInput, `prefix ${quote(prefix)} has keys. ${remedy}`);
  }

  get first(): Session {
    return this.sessions[0]!;
  }

  get #range(): { readonly key: Uint8Array; readonly rangeEnd: Uint8Array } {
    return { key: this.#prefix, rangeEnd: prefixEnd(this.#prefix) };
  }

  /** Puts a key of its own, and remembers how that went. */
  async write(session: Session, keyBytes: number, valueBytes: number): Promise<void> {
    const key = Buffer.concat([this.#prefix, randomBytes(8), Buffer.alloc(keyBytes - 8)]);
    const startedMs = this.#host.now();
    await session.call(methods.put, { key, value: Buffer.alloc(valueBytes) }).catch(({ message }: CallError) => {
      this.errors.set(message, (this.errors.get(message) ?? 0) + 1);
    });
    this.latencies.push((this.#host.now() - startedMs) / 1000);
  }

  /** Deletes what was written, and where the options say so its traces in the history and on the disk. */
  async cleanUp({ compacts, defragments }: Cleanup): Promise<void> {
    const { stdout } = this.#host;
    const deleted = await this.first.call(methods.deleteRange, this.#range, CLEANUP).catch((error: CallError) => {
      stdout.write(`FAIL: Cleanup failed during key deletion: ERROR(${error.message})\n`);
    });
    if (compacts && deleted !== undefined) {
      const revision = deleted.header?.revision ?? 0;
      stdout.write(`Compacting with revision ${revision}\n`);
      await this.first.call(methods.compact, { revision, physical: true }, CLEANUP).catch(exitWith());
      stdout.write(`Compacted with revision ${revision}\n`);
    }
    if (!defragments) return;
    for (const endpoint of this.first.settings.endpoints) {
      stdout.write(`Defragmenting ${quote(endpoint)}\n`);
      const { defragment } = rpc.MaintenanceDefinition.methods;
      await this.first.call(defragment, {}, { ...CLEANUP, endpoint }).catch(exitWith());
      stdout.write(`Defragmented ${quote(endpoint)}\n`);
    }
  }

  /** @returns whether there were errors */
  reportErrors(): boolean {
    if (this.errors.size === 0) return false;
    this.#host.stdout.write('FAIL: too many errors\n');
    for (const [error, count] of this.errors) this.#host.stdout.write(`FAIL: ERROR(${error}) -> ${count}\n`);
    return true;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.sessions.map((session) => session[Symbol.asyncDispose]()));
  }
}
