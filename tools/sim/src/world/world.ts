import type { Host, Surroundings } from './host.js';
import { Run } from './run.js';

/** A run with its hosts. */
export class World extends Run implements Surroundings {
  readonly hosts: Map<string, Host> = new Map();
  readonly #branchListeners = new Set<(host: Host, branch: string) => void>();

  reach(host: Host, branch: string): void {
    this.count(`branch ${branch}`);
    this.record(branch, host.name);
    for (const listener of [...this.#branchListeners]) listener(host, branch);
  }

  /** @returns a function that removes the listener */
  onBranch(listener: (host: Host, branch: string) => void): () => void {
    this.#branchListeners.add(listener);
    return () => void this.#branchListeners.delete(listener);
  }
}
