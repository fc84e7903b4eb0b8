/*
 * Becomes root on a machine, and passes the user's password to `sudo` if it asks.
 */
import type { Writable } from 'node:stream';
import { READY } from './ssh.js';

export const PASSWORD_PROMPT = 'kontiki-password:';
/** `ssh` may log the command, which must not look like the prompt. */
const SPLIT_PROMPT = PASSWORD_PROMPT.replace('-', '""-');

/** The user's login shell may be any, so this has no backslash and one line. */
export const BECOME_ROOT = `sh -c 's=; [ "$(id -u)" = 0 ] || s="sudo -S -p ${SPLIT_PROMPT}"; exec $s bash -c "echo ${READY}; exec bash"'`;

export type AskPassword = (prompt: string) => Promise<string>;

export class SudoDialogue {
  readonly #machine: string;
  readonly #askPassword: AskPassword;
  #hasAsked = false;

  constructor(machine: string, askPassword: AskPassword) {
    this.#machine = machine;
    this.#askPassword = askPassword;
  }

  /** Answers one prompt. Without a password it ends the input, and `sudo` fails. */
  async answer(input: Writable): Promise<void> {
    const prompt = `Password for sudo on ${this.#machine}${this.#hasAsked ? ', which has rejected the last one' : ''}: `;
    this.#hasAsked = true;
    const password = await this.#askPassword(prompt).catch(() => '');
    if (password === '') input.end();
    else input.write(`${password}\n`);
  }
}
