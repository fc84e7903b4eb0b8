import { randomBytes } from 'node:crypto';
import {
  appendFileSync,
  closeSync,
  existsSync,
  fstatSync,
  openSync,
  readdirSync,
  readSync,
  statSync,
  truncateSync,
} from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { LogSink, RotatingFile } from '@kontiki/daemon/log';
import type { Clock, Logger } from '@kontiki/std';
import { ChainedTarget } from './chained-target.js';
import type { Effect } from './effects.js';
import { CHAIN_START, type ChainPosition, positionOf } from './hash-chain.js';
import { describeKeys, describeWrites, type KeyAccess, type KeyPolicy, MAX_LISTED, MAX_TEXT_LENGTH } from './keys.js';
import type { Target } from './subjects.js';

export interface AuditLogOptions {
  readonly path: string;
  readonly keys: KeyPolicy;
  /** Size at which a new file is started. All files are kept. */
  readonly maxMegabytes: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

export interface AuditedCall extends Readonly<Partial<Pick<Effect, 'succeeded' | 'nested' | 'deleted' | 'written'>>> {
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
  /** Whether keys were changed. */
  readonly outcome?: 'changed' | 'unchanged' | 'unknown' | undefined;
  /** The revision that the call has made. For a read-only method, that of its response. */
  readonly revision: number | undefined;
}

/** Lines of `/console/audit.json`. */
const MAX_RECENT = 500;
const MAX_RECENT_LENGTH = 4 * 1024 * 1024;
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
  readonly #sink: LogSink;
  readonly #recent: string[] = [];
  #recentLength = 0;

  /** @throws the errors of `fs.openSync` */
  constructor(options: AuditLogOptions) {
    this.#options = options;
    const { path, maxMegabytes, logger } = options;
    const partialLine = removePartialLine(path);
    const rotation = { maxMegabytes, maxAgeDays: 0, maxBackups: 0, localTime: false, compress: false };
    const file = new RotatingFile(path, rotation, (error) =>
      logger.warn('rotation of the audit log failed', { error: String(error) }),
    );
    const target = new ChainedTarget(file, lastPositionOf(path), (line) => this.#remember(line));
    this.#sink = new LogSink(target, (count) => this.#line({ event: 'lines were lost', count }));
    this.#sink.write(this.#line({ event: 'begins', partialLine }));
  }

  record({ target, keys, written = [], omittedKeys = 0, nested, ...call }: AuditedCall): void {
    const { lists, omitted } = describeWrites(written, this.#options.keys);
    lists.at(-1)!.push(...(describeKeys(keys, this.#options.keys, omittedKeys + omitted) ?? []));
    for (const [at, list] of lists.entries()) {
      const line = this.#line({
        ...call,
        nested: at === 0 ? nested : undefined,
        run: call.outcome === 'changed' ? this.run : undefined,
        target: target && shortened(target),
        keys: list.length > 0 ? list : undefined,
        omittedWrites: (at === 0 && written.length > 0 && omittedKeys + omitted) || undefined,
        ...(lists.length > 1 && { part: at + 1, parts: lists.length }),
      });
      this.#sink.write(line);
    }
  }

  /** The last lines that this process has written, oldest first. */
  get recent(): readonly string[] {
    return this.#recent;
  }

  close(): Promise<void> {
    return this.#sink.close();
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

/** The end of the chain: in the file, or if that is empty, in the file before it. */
function lastPositionOf(path: string): ChainPosition {
  const stem = `${basename(path, extname(path))}-`;
  const rotated = existsSync(dirname(path))
    ? readdirSync(dirname(path)).filter((name) => name.startsWith(stem) && name.endsWith(extname(path)))
    : [];
  const newest = rotated.sort().at(-1);
  const files = newest === undefined ? [path] : [path, join(dirname(path), newest)];
  for (const file of files) {
    const position = existsSync(file) ? positionOf(lastLineOf(file)) : undefined;
    if (position !== undefined) return position;
  }
  return CHAIN_START;
}

function lastLineOf(path: string): string {
  return readEndOf(path).toString().split('\n').at(-2) ?? '';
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
