import { Heap } from '@kontiki/std';
import { beforeEach, describe, expect, it } from 'vitest';
import { TurnScheduler, type WaitingConnection } from './turn-scheduler.js';

let served: string[];
let due: (() => void)[];
let turns: TurnScheduler;
let nowMs: number;

beforeEach(() => {
  served = [];
  due = [];
  nowMs = 0;
  turns = new TurnScheduler({
    clock: { monotonic: () => nowMs, after: () => expect.unreachable() },
    floodPauseMs: 0,
    maxIterationMs: 2,
    nextIteration: (callback) => due.push(callback),
  });
});

function nextIteration(): void {
  for (const callback of due.splice(0)) callback();
}

/** A client whose chunks take a tenth of a millisecond. */
class TestConnection implements WaitingConnection {
  readonly #name: string;

  constructor(name: string) {
    this.#name = name;
  }

  send(): void {
    if (turns.isFree) this.receiveNext();
    else turns.enqueue(this);
  }

  receiveNext(): void {
    served.push(this.#name);
    turns.worked(this, 0.1, 0.1);
  }
}

describe('received data', () => {
  it('is processed at once while there is time in the event-loop iteration', () => {
    const lone = new TestConnection('lone');
    for (let iteration = 0; iteration < 100; iteration++) {
      for (let i = 0; i < 15; i++) lone.send();
      expect(served.splice(0)).toHaveLength(15);
      nextIteration();
    }
  });

  it('of a client that sends little is processed before that of a flood', () => {
    const noisy = Array.from({ length: 100 }, (_, i) => new TestConnection(`noisy ${i}`));
    for (let round = 0; round < 10; round++) for (const each of noisy) each.send();
    expect(served.length).toBeLessThan(25);
    expect(turns.isBusy).toBe(true);
    while (served.length < 450) nextIteration();
    const quiet = new TestConnection('quiet');
    expect(turns.isNext(quiet)).toBe(true);
    expect(noisy.filter((each) => turns.isNext(each))).toEqual([]);
    quiet.send();
    expect(served).not.toContain('quiet');
    nextIteration();
    expect(served).toContain('quiet');
    expect(served.length).toBeLessThan(500);
    while (due.length > 0) nextIteration();
    expect(served).toHaveLength(1001);
    expect(turns.isBusy).toBe(false);
  });

  it('is processed in shorter iterations while it waits beside a quiet client', () => {
    const noisy = Array.from({ length: 200 }, (_, i) => new TestConnection(`noisy ${i}`));
    for (const each of noisy) each.send();
    const first = served.splice(0).length;
    nextIteration();
    expect(served.splice(0)).toHaveLength(first);
    turns.quietRequest(nowMs);
    nextIteration();
    expect(served.length).toBeGreaterThan(1);
    expect(served.length).toBeLessThan(first / 2);
    // Something else takes most of the time.
    served = [];
    nowMs += 1_000;
    nextIteration();
    expect(served).toHaveLength(first);
    while (due.length > 0) nextIteration();
    served = [];
    for (const each of noisy) each.send();
    expect(served).toHaveLength(first);
  });

  it('may be processed before that of others if it is urgent, but not without a limit', () => {
    const others = Array.from({ length: 100 }, (_, i) => new TestConnection(`other ${i}`));
    for (const each of others) each.send();
    const eager = new TestConnection('eager');
    let passed = 0;
    for (; turns.isFreeForUrgent && passed < 1000; passed++) eager.receiveNext();
    expect(turns.isFree).toBe(false);
    expect(passed).toBeGreaterThan(10);
    expect(passed).toBeLessThan(30);
  });

  it('is processed one chunk at a time if each takes longer than an iteration', () => {
    const slow: WaitingConnection = {
      receiveNext() {
        served.push('slow');
        turns.worked(slow, 50, 1);
      },
    };
    for (let i = 0; i < 3; i++) turns.enqueue(slow);
    for (let i = 1; i <= 3; i++) {
      nextIteration();
      expect(served).toHaveLength(i);
    }
  });
});

describe('a flood', () => {
  /**
   * Simulates clients whose requests take 0.1 ms. Each sends the next one `thinkMs` after its response.
   * @returns the share of each second in which the server has worked
   */
  function simulate({
    clients = 300,
    quietEveryMs = 20,
    quietAtOnce = 1,
    floodPauseMs = 3,
    seconds = 3,
    thinkMs = (): number => 0,
  }) {
    const events = new Heap<() => void>();
    const after = (delayMs: number, callback: () => void) => {
      events.set(() => callback(), nowMs + delayMs);
      return { cancel() {} };
    };
    const scheduler = new TurnScheduler({
      clock: { monotonic: () => nowMs, after },
      maxIterationMs: 5,
      floodPauseMs,
      nextIteration: (callback) => after(0.001, callback),
    });
    const worked: number[] = new Array(seconds + 1).fill(0);
    for (let i = 0; i < clients; i++) {
      const client = {
        receiveNext() {
          nowMs += 0.1;
          worked[Math.floor(nowMs / 1000)]! += 0.1 / 1000;
          scheduler.worked(client, 0.1, 0.1);
          after(thinkMs(), () => scheduler.enqueue(client));
        },
      };
      scheduler.enqueue(client);
    }
    const quiet = () => {
      for (let i = 0; i < quietAtOnce; i++) scheduler.quietRequest(nowMs);
      after(quietEveryMs, quiet);
    };
    quiet();
    while (nowMs < seconds * 1000) {
      const { key: callback, priority } = events.peek()!;
      events.pop();
      nowMs = Math.max(nowMs, priority);
      callback();
    }
    return worked.slice(0, seconds);
  }

  it('gets a part of the time beside quiet clients, once it has lasted for a while', () => {
    const [first, , last] = simulate({});
    expect(first).toBeGreaterThan(0.5);
    expect(last).toBeGreaterThan(0.1);
    expect(last).toBeLessThan(0.3);
  });

  it.each([
    ['without pauses', { floodPauseMs: 0 }],
    ['of few clients', { clients: 50 }],
    ['beside a health probe', { quietEveryMs: 500 }],
    ['whose clients all seem idle after a stall', { quietEveryMs: 700, quietAtOnce: 300 }],
    ['of quiet clients', { quietEveryMs: 1, quietAtOnce: 50 }],
    ['whose clients wait for more than a second anyway', { clients: 15_000, seconds: 6 }],
  ])('%s gets all of the time', (_, options) => {
    expect(simulate(options).at(-1)).toBeGreaterThan(0.95);
  });

  it('ends if clients only wait because of the pauses', () => {
    const worked = simulate({ seconds: 64, thinkMs: () => (nowMs < 2_000 ? 0 : 60) });
    expect(worked[30]).toBeLessThan(0.3);
    expect(worked.at(-1)).toBeGreaterThan(0.45);
  });
});
