import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { beatName, claimByHeartbeat } from './heartbeat-lock.js';

interface Process {
  alive: boolean;
}

/**
 * A directory, and processes on several hosts whose operations on it are run one at a time in an order chosen by the
 * test.
 */
class LockSimulation {
  /** The creator of each file. */
  readonly files = new Map<string, Process>();
  readonly owners = new Set<Process>();
  together = 0;
  readonly #waiting: { readonly who: Process; readonly resume: () => void }[] = [];

  start(): Process {
    const who = { alive: true };
    void this.#claim(who);
    return who;
  }

  async #claim(who: Process): Promise<void> {
    const turn = (): Promise<void> => new Promise((resume) => this.#waiting.push({ who, resume }));
    const number = await claimByHeartbeat(
      {
        names: async () => {
          await turn();
          return [...this.files.keys()];
        },
        create: async (name) => {
          await turn();
          if (this.files.has(name)) return false;
          this.files.set(name, who);
          return true;
        },
        watch: async (name) => {
          await turn();
          const creator = this.files.get(name);
          if (creator === undefined) return 'missing';
          return creator.alive ? 'alive' : 'dead';
        },
        remove: async (name) => {
          await turn();
          this.files.delete(name);
        },
      },
      '',
    );
    if (number === undefined) return;
    if ([...this.owners].some(({ alive }) => alive)) this.together++;
    this.owners.add(who);
  }

  /** The owner removes its file and ends. */
  release(who: Process): void {
    if (!who.alive || !this.owners.has(who)) return;
    for (const [name, creator] of this.files) if (creator === who) this.files.delete(name);
    who.alive = false;
  }

  async step(choice: number): Promise<boolean> {
    const waiting = this.#waiting.filter(({ who }) => who.alive);
    const next = waiting[choice % waiting.length];
    if (next === undefined) return false;
    this.#waiting.splice(this.#waiting.indexOf(next), 1);
    next.resume();
    await new Promise((resolve) => setImmediate(resolve));
    return true;
  }

  async finish(): Promise<void> {
    while (await this.step(0));
  }
}

it('has one owner at a time, and eventually one, for any order of steps, releases and crashes', async () => {
  const seen = { owners: 0, deaths: 0 };
  await fc.assert(
    fc.property(
      fc.array(fc.record({ choice: fc.nat(30), event: fc.nat(15) }), { maxLength: 200, size: 'max' }),
      async (steps) => {
        const simulation = new LockSimulation();
        const processes = [simulation.start(), simulation.start()];
        for (const { choice, event } of steps) {
          const who = processes[choice % processes.length]!;
          if (event === 0 && who.alive) {
            who.alive = false;
            seen.deaths++;
          } else if (event === 1) processes.push(simulation.start());
          else if (event <= 3) for (const owner of simulation.owners) simulation.release(owner);
          await simulation.step(choice);
        }
        await simulation.finish();
        if (![...simulation.owners].some(({ alive }) => alive)) {
          simulation.start();
          await simulation.finish();
        }
        expect(simulation.together).toBe(0);
        expect([...simulation.owners].filter(({ alive }) => alive)).toHaveLength(1);
        seen.owners += simulation.owners.size;
      },
    ),
    { numRuns: 1000 },
  );
  expect(Math.min(seen.owners, seen.deaths)).toBeGreaterThan(500);
});

it('a slow claimant gives up when there is a higher number', async () => {
  const simulation = new LockSimulation();
  const dead = { alive: false };
  simulation.files.set(beatName(1), dead);
  simulation.start();
  // It has seen that number 1 is stale; meanwhile others own the directory one after another.
  await simulation.step(0);
  await simulation.step(0);
  for (let i = 0; i < 3; i++) {
    const quick = simulation.start();
    while (simulation.owners.size < i + 1) await simulation.step(1);
    if (i < 2) quick.alive = false;
  }
  await simulation.finish();
  expect(simulation.together).toBe(0);
  expect([...simulation.files.keys()]).toEqual([beatName(4)]);
});
