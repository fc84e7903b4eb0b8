import { equal, match } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { answered } from '../key-space.js';
import { fillLarge, largeRange, PATIENCE } from '../loads/large-keys.js';
import { SnapshotTools } from '../loads/snapshot-tools.js';
import { type ProgramOptions, timeProgram } from '../programs.js';
import type { BenchServer } from '../server.js';
import { occurrences, type Pair, type Stage } from './part.js';

export interface CommandOptions extends Omit<ProgramOptions, 'output'> {
  /** The command works on files, so etcd's tool is etcdutl. */
  readonly isOffline?: boolean;
  /** What the output must match. */
  readonly prints?: RegExp;
  /** A text that the output must have once for each key. */
  readonly printsEach?: string;
}

/** A member with the keys of an input, and the command-line tools of its kind. */
export class Tool extends SnapshotTools {
  readonly server: BenchServer;
  /** The file with the output of the last command. */
  readonly output: string;
  readonly #keys: number;

  private constructor(server: BenchServer, { scratch, size }: Stage) {
    super(server);
    this.server = server;
    this.output = join(scratch, 'output');
    this.#keys = size;
  }

  static async open(stage: Stage, kind: 'kontiki' | 'etcd', valueBytes?: number): Promise<Tool> {
    const tool = new Tool(await stage.start(kind), stage);
    await fillLarge(tool.server.client, stage.size, valueBytes);
    return tool;
  }

  /** @param words  separated by spaces, or a list @returns milliseconds @throws Error if the output is wrong */
  async run(words: string | readonly string[], options: CommandOptions = {}): Promise<number> {
    const { isOffline, prints, printsEach } = options;
    const program = isOffline ? this.offline : [...this.online, '--command-timeout=600s'];
    const args = typeof words === 'string' ? words.split(' ') : words;
    const seconds = await timeProgram([...program, ...args], { ...options, output: this.output });
    if (prints) match(readFileSync(this.output, 'latin1'), prints);
    if (printsEach) equal(occurrences(printsEach, readFileSync(this.output)), this.#keys);
    return seconds * 1e3;
  }

  /** @returns the revision of the delete */
  async deleteKeys(): Promise<number> {
    return answered(await this.server.client.kv.deleteRange(largeRange(), PATIENCE)).header!.revision;
  }
}

/** Makes pairs that do the same job with the tools of each server. */
export function besideEtcd(ours: Tool, theirs: Tool) {
  return (name: string, job: (tool: Tool) => Promise<number>, versus = 'etcdctl'): Pair => ({
    name,
    versus,
    ours: () => job(ours),
    theirs: () => job(theirs),
  });
}
