import { randomBytes } from 'node:crypto';
import * as fs from 'node:fs/promises';
import { join } from 'node:path';
import { type DirectoryLock, DirectoryLockedError } from '../ports/file-system.js';
import { BEAT_MS, type BeatState, beatName, claimByHeartbeat, highestBeat, PATIENCE_MS } from './heartbeat-lock.js';

/** What earlier releases write into the file instead of removing it. */
const RELEASED = 'released';

export interface HeartbeatOptions {
  /** Identifies this host until its next boot. */
  readonly host: string;
  /** Whether no other process of this host owns the directory, so that a recent file of this host has no live owner. */
  readonly isFreeOnHost: boolean;
  readonly beatMs?: number;
  readonly patienceMs?: number;
}

/** Locks the directory among the processes of all hosts, with the guarantees of {@link claimByHeartbeat}. */
export async function lockByHeartbeat(directory: string, options: HeartbeatOptions): Promise<DirectoryLock> {
  const { host, isFreeOnHost, beatMs = BEAT_MS, patienceMs = PATIENCE_MS } = options;
  const id = `${host} ${process.pid} ${randomBytes(6).toString('hex')}`;
  const pathOf = (name: string): string => join(directory, name);
  let holder = '';
  /** Contents that have not changed for the whole time. They name their owner, so the wait need not be repeated. */
  const stale = new Set<string>();
  const number = await claimByHeartbeat(
    {
      names: () => fs.readdir(directory),
      create: (name, text) => create(pathOf(name), text),
      remove: (name) => fs.rm(pathOf(name), { force: true }),
      async watch(name) {
        const first = await read(pathOf(name));
        if (first === undefined) return 'missing';
        if (stale.has(first) || (isFreeOnHost && first.startsWith(`${host} `))) return 'dead';
        holder = describeOwner(first);
        const state = await awaitChange(pathOf(name), first, beatMs, patienceMs);
        // A file is empty for a moment while it is created.
        if (state === 'dead' && first !== '') stale.add(first);
        return state;
      },
    },
    `${id} 0`,
  );
  if (number === undefined) throw new DirectoryLockedError(directory, holder);
  return new Heartbeat(directory, number, id, beatMs);
}

/** @returns a description of the live owner of the directory; undefined if there is none. Changes nothing. */
export async function findHeartbeatOwner(directory: string): Promise<string | undefined> {
  const path = join(directory, beatName(highestBeat(await fs.readdir(directory))));
  const first = await read(path);
  if (first === undefined) return undefined;
  return (await awaitChange(path, first, BEAT_MS, PATIENCE_MS)) === 'alive' ? describeOwner(first) : undefined;
}

/** @param first  the present content of the file */
async function awaitChange(path: string, first: string, beatMs: number, patienceMs: number): Promise<BeatState> {
  if (first === RELEASED) return 'dead';
  for (let waitedMs = 0; waitedMs < patienceMs; waitedMs += beatMs / 2) {
    await new Promise((resolve) => setTimeout(resolve, beatMs / 2));
    const text = await read(path);
    if (text === undefined) return 'missing';
    if (text !== first) return text === RELEASED ? 'dead' : 'alive';
  }
  return 'dead';
}

function describeOwner(text: string): string {
  return `process ${text.split(' ')[1] ?? 'unknown'}, perhaps of another host`;
}

/** Changes the owner's file periodically until the directory is released or lost. */
class Heartbeat implements DirectoryLock {
  readonly lost: Promise<DirectoryLockedError>;
  readonly #directory: string;
  readonly #number: number;
  readonly #path: string;
  readonly #id: string;
  readonly #timer: NodeJS.Timeout;
  #lose!: (error: DirectoryLockedError) => void;
  #beats = 0;
  #beating: Promise<void> = Promise.resolve();

  constructor(directory: string, number: number, id: string, beatMs: number) {
    this.#directory = directory;
    this.#number = number;
    this.#path = join(directory, beatName(number));
    this.#id = id;
    this.lost = new Promise((resolve) => {
      this.#lose = resolve;
    });
    this.#timer = setInterval(() => {
      this.#beating = this.#beating.then(() => this.#beat());
    }, beatMs);
    this.#timer.unref();
  }

  async release(): Promise<void> {
    clearInterval(this.#timer);
    await this.#beating;
    if (await this.#isMine()) await fs.rm(this.#path, { force: true });
  }

  async #beat(): Promise<void> {
    try {
      if (await this.#isMine()) return await this.#write(`${this.#id} ${++this.#beats}`);
      clearInterval(this.#timer);
      this.#lose(new DirectoryLockedError(this.#directory, 'another process, which considered this one dead'));
    } catch {
      // The disk does not respond. Writes to it report the error, and the next beat may succeed.
    }
  }

  async #isMine(): Promise<boolean> {
    if (highestBeat(await fs.readdir(this.#directory)) !== this.#number) return false;
    // After a takeover and a release, the next owner begins with the first number again.
    return (await read(this.#path))?.startsWith(`${this.#id} `) === true;
  }

  /** Overwrites the file in place, which also works on a full disk. */
  async #write(text: string): Promise<void> {
    const file = await fs.open(this.#path, 'r+');
    try {
      await file.truncate(text.length);
      await file.write(text, 0);
    } finally {
      await file.close();
    }
  }
}

async function create(path: string, text: string): Promise<boolean> {
  try {
    await fs.writeFile(path, text, { flag: 'wx', mode: 0o600 });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
}

async function read(path: string): Promise<string | undefined> {
  try {
    return await fs.readFile(path, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}
