import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { GuideSession } from '../../src/guides/guide-session.js';
import { writePackage } from '../../src/guides/machines.js';
import { findPrograms } from '../../src/guides/programs.js';
import { Sandbox } from '../../src/guides/sandbox.js';

export const MACHINES = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.9'];

/** Kills each run when it has finished one step, until a run ends by itself. Steps that a run repeats do not count. */
const INTERRUPTED = `declare -A killed_at
interrupted() {
  for run in $(seq \${runs:-40}); do
    rm -f progress; mkfifo progress
    "$@" > progress 2>&1 &
    local pid=$! line
    while IFS= read -r line; do
      echo "$line"
      [[ $line =~ ^\\[([0-9]+)/([0-9]+)\\]\\ (.*) ]] && ((BASH_REMATCH[1] > 1)) || continue
      local place="$((BASH_REMATCH[2] - BASH_REMATCH[1])) \${BASH_REMATCH[3]}"
      [ -n "\${killed_at[$place]:-}" ] || { killed_at[$place]=1; kill -KILL $pid; break; }
    done < progress
    wait $pid; local code=$?
    [ $code = 137 ] || return $code
  done
  return 99
}`;

/** Writes through all members until the file `stop` exists, and records each result. */
export const WRITER = `rm -f stop; : > written
(i=0; until [ -e stop ]; do i=$((i + 1)); kontikictl put load/$i x > /dev/null 2>&1 && echo load/$i >> written; sleep 1; done) &
writer=$!`;

/** An operator's shell, with the four machines of the guides. */
export class DeployedMachines {
  #sandbox!: Sandbox;
  #session!: GuideSession;

  static async create(machines = MACHINES) {
    const rig = new DeployedMachines();
    rig.#sandbox = await Sandbox.create(`<!-- machines ${machines.join(' ')} -->`, findPrograms());
    rig.#session = new GuideSession(rig.#sandbox, { timeoutMs: 900_000 });
    await rig.run(INTERRUPTED);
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
