import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { GuideSession } from '../../src/guides/guide-session.js';
import { writePackage } from '../../src/guides/machines.js';
import { findPrograms } from '../../src/guides/programs.js';
import { Sandbox } from '../../src/guides/sandbox.js';

export const MACHINES = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.9'];

/** An operator's shell, with the four machines of the guides. */
export class DeployedMachines {
  #sandbox!: Sandbox;
  #session!: GuideSession;

  static async create() {
    const rig = new DeployedMachines();
    rig.#sandbox = await Sandbox.create(`<!-- machines ${MACHINES.join(' ')} -->`, findPrograms());
    rig.#session = new GuideSession(rig.#sandbox, { timeoutMs: 900_000 });
    return rig;
  }

  at(name: string) {
    return join(this.#sandbox.directory, name);
  }

  /** A file of a machine. */
  on(machine: string, path: string) {
    return join(this.#sandbox.directory, '..', 'machines', machine, path);
  }

  writePackage(name: string, options: Parameters<typeof writePackage>[1]) {
    writePackage(this.at(name), options);
  }

  /** Runs commands in the shell, which keeps its variables. */
  async try(script: string) {
    const [output, status] = [this.at('output'), this.at('status')];
    writeFileSync(this.at('script'), this.#sandbox.localize(script));
    const commands = ['. ~/script > ~/output 2>&1; echo $? > ~/status'];
    await this.#session.run({ line: 1, commands, ends: 'somehow' }, 'script');
    return { code: Number(readFileSync(status, 'utf8')), text: this.#sandbox.delocalize(readFileSync(output, 'utf8')) };
  }

  async run(script: string, expectedCode = 0) {
    const { code, text } = await this.try(script);
    expect(code, `${script}\n${text}`).toBe(expectedCode);
    return text;
  }

  /** The process of each member, and of the backup. */
  processes() {
    return MACHINES.map((machine, i) =>
      readFileSync(this.on(machine, `kontiki${i < 3 ? 'd' : '-backup'}.pid`), 'utf8'),
    );
  }

  async [Symbol.asyncDispose]() {
    await this.#session.end();
    this.#sandbox.remove();
  }
}
