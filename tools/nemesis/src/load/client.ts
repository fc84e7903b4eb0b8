import { setTimeout as sleep } from 'node:timers/promises';
import type { RegisterInput } from '@kontiki/sim';
import type { Random } from '@kontiki/std';
import type { Client, Cluster, ClusterMember } from '@kontiki-tools/harness';
import type { Entry, Read, Write } from '../check/index.js';
import type { LoadRecord } from './record.js';

type Response = Pick<Read, 'calledAt' | 'returnedAt' | 'revision'>;

/** The keys that all clients read and write. */
const registerKeys: readonly string[] = ['r/0', 'r/1', 'r/2', 'r/3'];

/** A client of the load: makes one call after the other, at one member until it fails, then at the next. */
export class LoadClient {
  readonly #id: number;
  readonly #cluster: Cluster;
  readonly #random: Random;
  readonly #pauseMs: number;
  #record: LoadRecord;
  #member: ClusterMember | undefined;
  #client: Client | undefined;
  #count = 0;
  /** The last known entry of each register, for guards. */
  readonly #seen = new Map<string, Entry>();

  /** @param pauseMs the longest pause between two calls */
  constructor(id: number, cluster: Cluster, random: Random, record: LoadRecord, pauseMs: number) {
    this.#id = id;
    this.#cluster = cluster;
    this.#random = random;
    this.#record = record;
    this.#pauseMs = pauseMs;
  }

  /** Makes calls until `running` returns false, then returns after the last response or timeout. */
  async run(record: LoadRecord, running: () => boolean): Promise<void> {
    this.#record = record;
    while (running()) {
      const client = this.#connected();
      if (client === undefined || !(await this.#call(client))) {
        this.#leave();
        await sleep(20 + this.#random.int(80));
      }
      await sleep(this.#random.int(this.#pauseMs + 1));
    }
  }

  close(): void {
    this.#leave();
  }

  /** @returns whether there was a response */
  async #call(client: Client): Promise<boolean> {
    const { name: member, incarnation } = this.#member!;
    const percent = this.#random.int(100);
    const key = registerKeys[this.#random.int(registerKeys.length)]!;
    const value = `v${this.#id}-${++this.#count}`;
    const put = (key: string): Write => ({ kind: 'put', key, value, lease: 0n });
    let response: Response | undefined;
    if (percent < 25) response = await this.#write(client, put(key), { kind: 'put', key, value });
    else if (percent < 40) response = await this.#compareAndSwap(client, key, value);
    else if (percent < 65) response = await this.#get(client, key);
    else if (percent < 80) response = await this.#record.read(client, key, true, true);
    else response = await this.#write(client, put(`a/${this.#id}/${value}`));
    if (response === undefined) return false;
    const { calledAt, returnedAt, revision } = response;
    this.#record.revisions.push({ member, incarnation, calledAt, returnedAt, revision });
    return true;
  }

  /** Writes if the key is unchanged since this client last saw it; otherwise reads it. */
  #compareAndSwap(client: Client, key: string, value: string): Promise<Response | undefined> {
    const expected = this.#seen.get(key);
    const guard = { key, modRevision: expected?.modRevision ?? 0 };
    const write: Write = { kind: 'txn', guard, puts: [{ key, value }], deletes: [] };
    return this.#write(client, write, { kind: 'cas', key, expected: expected?.value, value });
  }

  /** @param input the write as an operation on a register, if its key is one */
  async #write(client: Client, write: Write, input?: RegisterInput): Promise<Response | undefined> {
    const record = this.#record;
    const call = input && record.registers.call(this.#id, input);
    const { calledAt, returnedAt, outcome, held } = await record.write(client, write);
    if (outcome.kind === 'acked') {
      if (input !== undefined && held !== undefined) this.#seen.set(input.key, held);
      call?.returned(outcome.changed ? { kind: 'done' } : { kind: 'held', value: held?.value });
      return { calledAt, returnedAt, revision: outcome.revision };
    }
    if (outcome.kind === 'refused') call?.failed();
    else if (input !== undefined) {
      call?.unknown();
      record.openInputs.push(input);
    }
    return undefined;
  }

  async #get(client: Client, key: string): Promise<Response | undefined> {
    const call = this.#record.registers.call(this.#id, { kind: 'get', key });
    const read = await this.#record.read(client, key, true);
    if (read === undefined) return void call.failed();
    const entry = read.entries.get(key);
    if (entry !== undefined) this.#seen.set(key, entry);
    call.returned({ kind: 'got', value: entry?.value });
    return read;
  }

  #connected(): Client | undefined {
    if (this.#client !== undefined) return this.#client;
    const { members } = this.#cluster;
    // Each client begins with its own member; later it tries all of them, including stopped ones, as real clients do.
    const choice = this.#member === undefined ? this.#id : this.#random.int(members.length);
    const member = members[choice % Math.max(1, members.length)];
    if (member === undefined) return undefined;
    this.#member = member;
    this.#client = member.connect();
    return this.#client;
  }

  #leave(): void {
    this.#client?.close();
    this.#client = undefined;
  }
}
