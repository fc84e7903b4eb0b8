import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SeededRandom } from '../index.js';
import { claim, type LockDirectoryPort, vacate } from './directory-lock.js';

interface Socket {
  listening: boolean;
}

/** Closes its sockets when the process ends. */
class Process {
  alive = true;
  isReleasing = false;
  readonly sockets: Socket[] = [];

  letGo(): void {
    for (const socket of this.sockets) socket.listening = false;
  }
}

/** What earlier releases do: they never withdraw for another claimant, and leave their number behind. */
const claimAsBefore: typeof claim = async (directory) => {
  const numbersIn = (names: readonly string[]): number[] => names.map((name) => Number(name.slice(5))).filter(Boolean);
  for (;;) {
    const highest = Math.max(0, ...numbersIn(await directory.names()));
    if (highest > 0 && (await directory.answers(`LOCK.${highest}`))) return 'taken';
    const linked = await directory.link(`LOCK.${highest + 1}`);
    if (linked === 'gone') return 'again';
    if (linked === 'taken') continue;
    const names = await directory.names();
    let isAlone = true;
    for (const name of names.filter((one) => one.endsWith('.new') && one !== directory.ownName)) {
      if (await directory.answers(name)) isAlone = false;
      else await directory.remove(name);
    }
    for (const number of numbersIn(names)) if (isAlone && number <= highest) await directory.remove(`LOCK.${number}`);
    return { name: `LOCK.${highest + 1}` };
  }
};

/**
 * A directory, and processes whose operations on it are run one at a time in an order chosen by the test; a crashed
 * process makes no further operation.
 */
class LockSimulation {
  readonly files = new Map<string, Socket>();
  readonly #waiting: { who: Process; resume: () => void }[] = [];
  #names = 0;

  /** The operations of a process that locks the directory, in the same order as with real sockets. */
  async lock(who: Process, claimWith: typeof claim): Promise<boolean> {
    for (;;) {
      const ownName = `LOCK.${this.#names++}.new`;
      const socket = { listening: false };
      who.sockets.push(socket);
      await this.#turn(who);
      this.files.set(ownName, socket);
      // For a moment the socket file exists but does not accept connections.
      await this.#turn(who);
      socket.listening = true;
      const place = this.#place(who, ownName);
      const outcome = await claimWith(place);
      await place.remove(ownName);
      if (typeof outcome === 'object') return true;
      socket.listening = false;
      if (outcome === 'taken') return false;
    }
  }

  async release(who: Process): Promise<void> {
    const place = this.#place(who, `LOCK.${this.#names++}.new`);
    await this.#turn(who);
    this.files.set(place.ownName, who.sockets.at(-1)!);
    await vacate(place);
    await place.remove(place.ownName);
    who.letGo();
  }

  #place(who: Process, ownName: string): LockDirectoryPort {
    return {
      ownName,
      names: async () => {
        await this.#turn(who);
        const before = [...this.files.keys()];
        await this.#turn(who);
        // A directory that is read during a change may miss the changed entries.
        return before.filter((name) => this.files.has(name));
      },
      link: async (name) => {
        await this.#turn(who);
        const socket = this.files.get(ownName);
        if (socket === undefined) return 'gone';
        if (this.files.has(name)) return 'taken';
        this.files.set(name, socket);
        return 'linked';
      },
      remove: async (name) => {
        await this.#turn(who);
        this.files.delete(name);
      },
      answers: async (name) => {
        await this.#turn(who);
        return this.files.get(name)?.listening === true;
      },
    };
  }

  /** Runs one operation of the waiting process number `choice`; -1 is the one that ran last. */
  async step(choice: number, only?: Process): Promise<boolean> {
    const waiting = this.#waiting.filter(({ who }) => who.alive && who === (only ?? who));
    const next = waiting.at(choice % waiting.length);
    if (next === undefined) return false;
    this.#waiting.splice(this.#waiting.indexOf(next), 1);
    next.resume();
    await new Promise((resolve) => setImmediate(resolve));
    return true;
  }

  #turn(who: Process): Promise<void> {
    return new Promise((resume) => this.#waiting.push({ who, resume }));
  }
}

/** Processes that lock one directory, and the number of simultaneous owners. */
class Contest {
  readonly simulation = new LockSimulation();
  readonly started: Process[] = [];
  readonly owners = new Set<Process>();
  together = 0;

  start(claimWith: typeof claim = claim): void {
    const who = new Process();
    this.started.push(who);
    void this.simulation.lock(who, claimWith).then((owner) => {
      if (!owner) return;
      if (this.holders().length > 0) this.together++;
      this.owners.add(who);
    });
  }

  holders(): Process[] {
    return [...this.owners].filter((who) => !who.isReleasing && who.sockets.some(({ listening }) => listening));
  }

  release(who: Process): void {
    who.isReleasing = true;
    void this.simulation.release(who);
  }

  crash(who: Process): void {
    who.alive = false;
    who.letGo();
  }

  async finish(): Promise<void> {
    // In random turns, as after random pauses.
    const random = new SeededRandom(1);
    while (await this.simulation.step(random.int(30) === 0 ? random.int(100) : -1));
  }
}

describe('claim', () => {
  it('has one owner at a time, and eventually one, for any order of steps, releases and crashes', async () => {
    const seen = { owners: 0, crashes: 0 };
    await fc.assert(
      fc.property(
        fc.array(fc.record({ choice: fc.nat(30), event: fc.nat(20), run: fc.nat(8) }), { maxLength: 80, size: 'max' }),
        fc.integer({ min: 1, max: 5 }),
        async (steps, processes) => {
          const contest = new Contest();
          let earlier: Process | undefined;
          for (let i = 0; i < processes; i++) contest.start();
          for (const { choice, event, run } of steps) {
            const who = contest.started[choice % contest.started.length]!;
            if (event === 0 && who.alive) {
              contest.crash(who);
              seen.crashes++;
            } else if (event === 1) for (const owner of contest.holders()) owner.letGo();
            else if (event === 2) contest.start();
            else if (event <= 6) for (const owner of contest.holders()) contest.release(owner);
            else if (event === 7 && earlier?.sockets.some(({ listening }) => listening) !== true) {
              if (earlier !== undefined) contest.crash(earlier);
              contest.start(claimAsBefore);
              earlier = contest.started.at(-1);
            }
            // Claimants withdraw for each other unless one of them gets ahead.
            for (let i = 0; i <= run; i++) await contest.simulation.step(i === 0 ? choice : -1);
          }
          await contest.finish();
          // A process that starts when all others have finished either finds an owner or becomes it.
          if (contest.holders().length === 0) {
            contest.start();
            await contest.finish();
          }
          expect(contest.together).toBe(0);
          expect(contest.holders()).toHaveLength(1);
          seen.owners += contest.owners.size;
        },
      ),
      { numRuns: 1000 },
    );
    // The runs must include crashes and owners to be meaningful.
    expect(Math.min(seen.owners, seen.crashes)).toBeGreaterThan(1000);
  });

  it.each([
    ['this release', claim, claim],
    ['an earlier release first', claimAsBefore, claim],
    ['an earlier release second', claim, claimAsBefore],
  ])('has one owner if the folder is released between the steps of two claimants: %s', async (_, first, second) => {
    const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i);
    const schedules = upTo(7).flatMap((a) => upTo(10).flatMap((b) => upTo(10).map((c) => [a, b, c] as const)));
    for (const [ofOwner, ofFirst, ofSecond] of schedules) {
      const contest = new Contest();
      const run = async (who: number, steps = 30): Promise<void> => {
        for (let i = 0; i < steps; i++) await contest.simulation.step(-1, contest.started[who]);
      };
      contest.start();
      await contest.finish();
      contest.release(contest.started[0]!);
      await run(0, ofOwner);
      contest.start(first);
      await run(1, ofFirst);
      await run(0);
      contest.start(second);
      await run(2, ofSecond);
      await run(1);
      await contest.finish();
      expect([ofOwner, ofFirst, ofSecond, contest.holders().length]).toEqual([ofOwner, ofFirst, ofSecond, 1]);
    }
  });

  it('leaves no name after a release, also of owners that crashed', async () => {
    const contest = new Contest();
    const { files } = contest.simulation;
    for (const name of ['LOCK.3', 'LOCK.dead.new']) files.set(name, { listening: false });
    contest.start();
    await contest.finish();
    contest.release(contest.started[0]!);
    await contest.finish();
    expect([...files.keys()]).toEqual([]);
  });

  it('uses a higher number than a stale file, and then removes unused files', async () => {
    const contest = new Contest();
    const { files } = contest.simulation;
    const others = ['LOCK.', 'LOCK.01', 'LOCK.x', 'LOCK.new', 'other'];
    for (const name of ['LOCK.9', 'LOCK.10', 'LOCK.dead.new', ...others]) files.set(name, { listening: false });
    contest.start();
    await contest.finish();
    expect([...files.keys()].sort()).toEqual([...others, 'LOCK.11'].sort());
  });

  it('waits while there is another claimant', async () => {
    const contest = new Contest();
    const { files } = contest.simulation;
    const rival = { listening: true };
    files.set('LOCK.busy.new', rival);
    contest.start();
    for (let i = 0; i < 100; i++) await contest.simulation.step(0);
    expect(contest.holders()).toEqual([]);
    rival.listening = false;
    await contest.finish();
    expect([...files.keys()]).toEqual(['LOCK.1']);
  });

  it('tries again with another number if its file was treated as stale', async () => {
    const contest = new Contest();
    contest.start();
    await contest.simulation.step(0);
    contest.simulation.files.clear();
    await contest.finish();
    expect([...contest.simulation.files.keys()]).toEqual(['LOCK.1']);
    expect(contest.holders()).toHaveLength(1);
  });
});
