import { randomBytes } from 'node:crypto';
import { appendFileSync, closeSync, existsSync, fstatSync, openSync, readSync, statSync, truncateSync } from 'node:fs';
import { LogSink } from '@kontiki/daemon/log';
import type { Clock, Timer } from '@kontiki/std';
import { type AuditFileOptions, AuditFiles } from './audit-files.js';
import { type AuditDiskUsage, measureDiskUsage } from './disk-usage.js';
import type { Effect } from './effects.js';
import {
  describeKeys,
  describeWrites,
  type KeyAccess,
  type KeyPolicy,
  MAX_LISTED,
  MAX_TEXT_LENGTH,
  positionsByList,
} from './keys.js';
import { RepeatedRefusals } from './repeated-refusals.js';
import type { Target } from './subjects.js';

export interface AuditLogOptions extends AuditFileOptions {
  readonly keys: KeyPolicy;
  readonly clock: Clock;
}

export interface AuditedCall
  extends Readonly<Partial<Pick<Effect, 'succeeded' | 'nested' | 'deleted' | 'deletes' | 'written'>>> {
  /** Service and method: `KV/Put`. */
  readonly method: string;
  /** `undefined` if the caller is not authenticated. */
  readonly user: string | undefined;
  /** The client's address as host:port. */
  readonly from: string;
  readonly target?: Target | undefined;
  readonly keys: readonly KeyAccess[];
  /** Number of further key ranges. */
  readonly omittedKeys?: number;
  readonly result: string;
  /** Whether the call has failed and certainly changed nothing. Its repetitions are only counted. */
  readonly isRefusal?: boolean;
  /** Whether keys were changed. */
  readonly outcome?: 'changed' | 'unchanged' | 'unknown' | undefined;
  /** The revision that the call has made. For a read-only method, that of its response. */
  readonly revision: number | undefined;
}

/** Lines of `/console/audit.json`. */
const MAX_RECENT = 500;
const MAX_RECENT_LENGTH = 4 * 1024 * 1024;
const COUNT_INTERVAL_MS = 60_000;
const MEASURE_TIMEOUT_MS = 1000;
const LINE_START = '{"time":';
/** Longer than any line. */
const TAIL_BYTES = 1024 * 1024;

/**
 * The audit log: one JSON object per line, in a hash chain. Lines are written after the response is sent, so a killed process
 * can lose the last ones. Lines that did not fit on a full disk are counted in the next line that is written.
 */
export class AuditLog {
  /** Identifies this start of the member. Revisions alone are ambiguous, because they repeat after a restore. */
  readonly run: string = randomBytes(9).toString('base64url');
  readonly #options: AuditLogOptions;
  readonly #files: AuditFiles;
  readonly #sink: LogSink;
  readonly #refusals = new RepeatedRefusals((fields) => this.#sink.write(this.#line(fields)));
  readonly #countTimer: Timer;
  readonly #recent: string[] = [];
  #recentLength = 0;
  #measuring: Promise<void> | undefined;
  #diskUsage: AuditDiskUsage | undefined;

  /** @throws the errors of `fs.openSync` */
  constructor(options: AuditLogOptions) {
    this.#options = options;
    const partialLine = removePartialLine(options.path);
    this.#files = new AuditFiles(options, {
      format: (fields) => this.#line(fields),
      onWritten: (line) => this.#remember(line),
    });
    this.#countTimer = options.clock.every(COUNT_INTERVAL_MS, () => this.#refusals.flush());
    this.#sink = new LogSink(this.#files, (count) => this.#line({ event: 'lines were lost', count }));
    this.#sink.write(this.#line({ event: 'begins', partialLine }));
  }

  record({ target, keys, written = [], deletes, omittedKeys = 0, nested, isRefusal, ...call }: AuditedCall): void {
    const { lists, omitted } = describeWrites(written, this.#options.keys);
    const positions = deletes && positionsByList(deletes, lists);
    lists.at(-1)!.push(...(describeKeys(keys, this.#options.keys, omittedKeys + omitted) ?? []));
    for (const [at, list] of lists.entries()) {
      const fields = {
        ...call,
        nested: at === 0 ? nested : undefined,
        run: call.outcome === 'changed' ? this.run : undefined,
        target: target && shortened(target),
        keys: list.length > 0 ? list : undefined,
        deletes: list.length > 0 ? positions?.[at] : undefined,
        omittedWrites: (at === 0 && written.length > 0 && omittedKeys + omitted) || undefined,
        ...(lists.length > 1 && { part: at + 1, parts: lists.length }),
      };
      // A client that retries may use a new port each time.
      const refusal = isRefusal && { ...fields, from: call.from.replace(/:\d+$/, '') };
      if (!refusal || !this.#refusals.count(refusal, this.#options.clock.now())) this.#sink.write(this.#line(fields));
    }
  }

  /** The last lines that this process has written, oldest first. */
  get recent(): readonly string[] {
    return this.#recent;
  }

  /** 0 if this process has deleted no file. */
  get lastExpiredLine(): number {
    return this.#files.lastExpiredLine;
  }

  /** Measures the files. If the disk is slow or fails, the result is the previous one, if any. */
  async diskUsage(): Promise<AuditDiskUsage | undefined> {
    const measuring = (this.#measuring ??= this.#measure());
    await new Promise<void>((resolve) => {
      const timer = this.#options.clock.after(MEASURE_TIMEOUT_MS, resolve);
      void measuring.then(resolve).then(() => timer.cancel());
    });
    return this.#diskUsage;
  }

  close(): Promise<void> {
    this.#countTimer.cancel();
    this.#refusals.flush();
    return this.#sink.close();
  }

  async #measure(): Promise<void> {
    try {
      this.#diskUsage = await measureDiskUsage(this.#options, this.#options.clock.now());
    } catch (error) {
      this.#options.logger.warn('cannot measure the size of the audit log', { error: String(error) });
    }
    this.#measuring = undefined;
  }

  #line(fields: object): string {
    return `${JSON.stringify({ time: new Date(this.#options.clock.now()).toISOString(), ...fields })}\n`;
  }

  #remember(line: string): void {
    this.#recent.push(line);
    this.#recentLength += line.length;
    while (this.#recent.length > MAX_RECENT || this.#recentLength > MAX_RECENT_LENGTH)
      this.#recentLength -= this.#recent.shift()!.length;
  }
}

/** Anybody can try to log in, with a name of any length. */
function shortened(target: Target): Target {
  const short = (text: string): string =>
    text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}...` : text;
  const entries = Object.entries(target).map(([name, value]) => {
    if (typeof value !== 'object') return [name, typeof value === 'string' ? short(value) : value];
    const more = value.length > MAX_LISTED ? [`${value.length - MAX_LISTED} more`] : [];
    return [name, [...value.slice(0, MAX_LISTED).map(short), ...more]];
  });
  return Object.fromEntries(entries);
}

/** Removes the partial line that a crash left at the end of the file. Other text remains, on a line of its own. @returns the removed text */
function removePartialLine(path: string): string | undefined {
  if (!existsSync(path)) return undefined;
  const end = readEndOf(path);
  const partialLine = end.subarray(end.lastIndexOf('\n') + 1);
  if (partialLine.length === 0) return undefined;
  const text = partialLine.toString();
  if (text.startsWith(LINE_START) || LINE_START.startsWith(text)) {
    truncateSync(path, statSync(path).size - partialLine.length);
    return text;
  }
  appendFileSync(path, '\n');
  return undefined;
}

function readEndOf(path: string): Buffer {
  const file = openSync(path, 'r');
  try {
    const { size } = fstatSync(file);
    const bytes = Buffer.alloc(Math.min(size, TAIL_BYTES));
    readSync(file, bytes, 0, bytes.length, size - bytes.length);
    return bytes;
  } finally {
    closeSync(file);
  }
}
