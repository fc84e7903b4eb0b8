import { ElectionSafety } from '../checks/raft/election-safety.js';
import type { Host } from '../world/host.js';

/** What the members of one cluster have done. A node that an operator has set up wrongly has a history of its own. */
export class History {
  readonly elections: ElectionSafety = new ElectionSafety();
  /** The commands in the order in which they were first applied anywhere. */
  readonly commands: string[];
  readonly proposed: Set<string>;
  /** Commands whose error has promised that they are never applied. */
  readonly refused: Set<string> = new Set();

  /** @param commands  those that it must begin with. It may continue with others that were proposed in `parent` until now */
  constructor(commands: readonly string[] = [], parent?: History) {
    this.commands = [...commands];
    this.proposed = new Set(parent?.proposed);
  }

  /** A member has this command at this position of its list. */
  check({ world, name }: Host, command: string, position: number): void {
    const { commands } = this;
    if (!this.proposed.has(command)) world.fail('one cluster', `${name} has ${command} of another history`);
    if (position === commands.length && commands.includes(command))
      world.fail('at most once', `${command} is applied twice`);
    if ((commands[position] ??= command) === command) return;
    world.fail('state machine safety', `${name} has ${command} at ${position}, others ${commands[position]}`);
  }
}
