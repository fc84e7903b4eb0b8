import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { Worker } from 'node:worker_threads';
import { checkOptionNames, Deferred, type OptionNames } from '@kontiki/std';
import { AuthError, withReason } from '../errors.js';
import { PASSWORD_BYTES_MAX, type Passwords } from '../passwords.js';

/** The limit of bcrypt. One more doubles the time. */
const COST_MAX = 31;

/** Runs in the worker, after the source of bcryptjs, whose exports are in `module`. */
const WORKER = `
  const bcrypt = module.exports;
  const { parentPort } = require('node:worker_threads');
  parentPort.on('message', ({ id, password, hash, cost }) => {
    try {
      const result = hash === undefined
        ? bcrypt.hashSync(password, cost)
        : bcrypt.compareSync(password, hash || bcrypt.genSaltSync(cost) + '.'.repeat(31));
      parentPort.postMessage({ id, result });
    } catch (error) {
      // No password matches a malformed hash, which etcd stores unchecked.
      parentPort.postMessage(hash ? { id, result: false } : { id, error: String(error) });
    }
  });
`;

let program: string | undefined;

/** The source of the worker. The build replaces the read with the file's text: see `tools/build/src/inline-bcrypt.mjs`. */
function workerProgram(): string {
  program ??= `${readFileSync(createRequire(import.meta.url).resolve('bcryptjs'), 'utf8')};${WORKER}`;
  return program;
}

export interface BcryptPasswordsOptions {
  /** 4 to 31; each step doubles the work. Default 10, about 70 ms. */
  readonly cost?: number;
  /** Maximum number of pending calls. Default 256. */
  readonly maxWaiting?: number;
}

const OPTION_NAMES: OptionNames<BcryptPasswordsOptions> = { cost: true, maxWaiting: true };

interface Task {
  readonly password: string;
  /** Compared with the password. If it is empty, the comparison fails after the same time. */
  readonly hash?: string;
  readonly cost: number;
}

interface Result {
  readonly id: number;
  readonly result?: string | boolean;
  readonly error?: string;
}

/** bcrypt hashes, compatible with etcd's, computed in a worker thread. */
export class BcryptPasswords implements Passwords {
  readonly #cost: number;
  readonly #maxWaiting: number;
  readonly #program = workerProgram();
  readonly #pending = new Map<number, Deferred<string | boolean>>();
  #worker: Worker | undefined;
  #next = 0;

  /** @throws RangeError for a cost that bcrypt does not have */
  constructor(options: BcryptPasswordsOptions = {}) {
    checkOptionNames('new BcryptPasswords', options, OPTION_NAMES);
    const { cost = 10, maxWaiting = 256 } = options;
    if (!(cost <= COST_MAX))
      throw new RangeError(`the cost of a password hash must be a number from 4 to ${COST_MAX}, is ${cost}`);
    this.#cost = cost;
    this.#maxWaiting = maxWaiting;
  }

  async hash(password: string): Promise<string> {
    if (Buffer.byteLength(password) > PASSWORD_BYTES_MAX) {
      throw new RangeError(`a password must have at most ${PASSWORD_BYTES_MAX} bytes`);
    }
    return (await this.#run({ password, cost: this.#cost })) as string;
  }

  async verify(password: string, hash: string | undefined): Promise<boolean> {
    const isEqual = await this.#run({ password, hash: hash ?? '', cost: this.#cost });
    return isEqual === true && Boolean(hash);
  }

  async close(): Promise<void> {
    await Promise.allSettled([...this.#pending.values()].map(({ promise }) => promise));
    await this.#worker?.terminate();
    this.#worker = undefined;
  }

  async #run(task: Task): Promise<string | boolean> {
    if (this.#pending.size >= this.#maxWaiting)
      throw withReason('too-many-pending-logins', new AuthError('TRY_LATER', 'too many pending password checks'));
    const id = this.#next++;
    const result = new Deferred<string | boolean>();
    this.#pending.set(id, result);
    this.#worker ??= this.#start();
    this.#worker.ref();
    this.#worker.postMessage({ id, ...task });
    return result.promise;
  }

  #start(): Worker {
    const worker = new Worker(this.#program, { eval: true });
    worker.on('message', ({ id, result, error }: Result) => {
      const pending = this.#pending.get(id);
      this.#pending.delete(id);
      if (this.#pending.size === 0) worker.unref();
      if (error === undefined) pending?.resolve(result!);
      else pending?.reject(new Error(`bcrypt: ${error}`));
    });
    worker.on('error', (cause) => {
      this.#worker = undefined;
      const pending = [...this.#pending.values()];
      this.#pending.clear();
      for (const result of pending) result.reject(new Error('the password worker has ended', { cause }));
    });
    return worker;
  }
}
