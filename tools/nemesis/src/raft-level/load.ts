import { setTimeout as sleep } from 'node:timers/promises';
import { checkLinearizable, History, type Model } from '@kontiki/sim';
import type { Random } from '@kontiki/std';
import type { MemberProcess } from './member-process.js';

/** Reads if there is no `to`; writes; or with `isSwap` writes if the value is `from`. */
interface Input {
  readonly key: string;
  readonly to?: string;
  readonly isSwap?: boolean;
  readonly from?: string | undefined;
}

interface Output {
  readonly value: string | boolean | undefined;
}

const REGISTER: Model<Input, Output, string | undefined> = {
  initial: undefined,
  keyOf: ({ key }) => key,
  print: String,
  step(state, { to, isSwap, from }, output) {
    if (to === undefined) return output === undefined || output.value === state ? { state } : undefined;
    const isWritten = isSwap !== true || from === state;
    if (isSwap === true && output !== undefined && output.value !== isWritten) return undefined;
    return { state: isWritten ? to : state };
  },
};

const CLIENTS = 6;
/** Calls after which the clients turn to another key, which keeps the search for an order short. */
const CALLS_PER_KEY = 200;

/** Clients that contend for registers, and writers of blocks, each through any member that is up. */
export class Load {
  /** The blocks that were acknowledged. */
  readonly blocks: Set<number> = new Set();
  readonly #history = new History<Input, Output>();
  readonly #members: readonly MemberProcess[];
  readonly #random: Random;
  #running: Promise<void>[] = [];
  #isStopped = false;
  #calls = 0;
  #nextBlock = 0;

  constructor(members: readonly MemberProcess[], random: Random) {
    this.#members = members;
    this.#random = random;
  }

  /** Writes blocks as fast as possible, until there are so many. */
  async fill(count: number): Promise<void> {
    const writer = async (): Promise<void> => {
      while (this.blocks.size < count) await this.#writeBlock();
    };
    await Promise.all(Array.from({ length: 12 }, writer));
  }

  /** @param blockPauseMs  between two blocks */
  start(blockPauseMs: number): void {
    const repeat = async (action: () => Promise<void>, pauseMs: number): Promise<void> => {
      while (!this.#isStopped) await Promise.all([action(), sleep(pauseMs)]);
    };
    const seen: (string | undefined)[] = [];
    this.#isStopped = false;
    this.#running = Array.from({ length: CLIENTS }, (_, client) => repeat(() => this.#useRegister(client, seen), 40));
    this.#running.push(repeat(() => this.#writeBlock(), blockPauseMs));
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#running);
  }

  check(): { readonly calls: number; readonly verdict: string } {
    const result = checkLinearizable(this.#history.operations(), REGISTER);
    return {
      calls: this.#history.size,
      verdict: result.kind === 'linearizable' ? result.kind : `${result.kind} at ${result.key}`,
    };
  }

  #any(): MemberProcess {
    const up = this.#members.filter(({ isUp }) => isUp);
    return up[this.#random.int(Math.max(1, up.length))] ?? this.#members[0]!;
  }

  async #writeBlock(): Promise<void> {
    const block = this.#nextBlock++;
    const member = this.#any();
    if (member.isUp)
      await member.call('fill', block).then(
        () => this.blocks.add(block),
        () => {},
      );
    else if (this.#members.some(({ failure }) => failure !== undefined)) throw new Error('the members have failed');
  }

  async #useRegister(client: number, seen: (string | undefined)[]): Promise<void> {
    const [member, kind, to, from] = [this.#any(), this.#random.int(4), `${this.#calls++}`, seen[client]];
    if (!member.isUp) return;
    const key = `register/${Math.floor(this.#calls / CALLS_PER_KEY)}`;
    const call = this.#history.call(client, kind < 2 ? { key } : { key, to, isSwap: kind === 3, from });
    try {
      if (kind < 2) call.returned({ value: (seen[client] = await member.call('get', key)) });
      else if (kind === 3) call.returned({ value: await member.call('swap', key, from, to) });
      else call.returned(await member.call('put', key, to).then(() => ({ value: undefined })));
    } catch {
      if (kind < 2) call.failed();
    }
  }
}
