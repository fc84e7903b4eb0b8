import { RaftError, type RaftErrorCode } from '@kontiki/raft';
import { Deferred } from '@kontiki/std';
import { describe, expect, it } from 'vitest';
import { ReadBarrier } from './read-barrier.js';

interface Counted {
  failed: number;
  timedOut: number;
}

async function pass(
  readIndex: () => Promise<number>,
  reached: (index: number) => Promise<void>,
): Promise<Counted & { error?: unknown }> {
  const counts: Counted = { failed: 0, timedOut: 0 };
  const metrics = {
    failed: { add: (by: number) => (counts.failed += by) },
    timedOut: { add: (by: number) => (counts.timedOut += by) },
  };
  try {
    await new ReadBarrier({ canReadLocally: false, readIndex, applied: { reached } } as never, metrics as never).pass();
    return counts;
  } catch (error) {
    return { ...counts, error };
  }
}

const now = (): Promise<void> => Promise.resolve();

describe('the read barrier', () => {
  it('waits until the read index of raft is applied', async () => {
    const waited: number[] = [];
    const counts = await pass(
      () => Promise.resolve(7),
      (index) => {
        waited.push(index);
        return now();
      },
    );
    expect([waited, counts]).toEqual([[7], { failed: 0, timedOut: 0 }]);
  });

  it.each<[RaftErrorCode, string, Counted]>([
    ['NO_LEADER', 'Timeout', { failed: 0, timedOut: 1 }],
    ['LEADER_CHANGED', 'LeaderChanged', { failed: 1, timedOut: 0 }],
    ['TOO_MANY_WAITING', 'RequestTooManyRequests', { failed: 1, timedOut: 0 }],
    ['STOPPED', 'Stopped', { failed: 0, timedOut: 0 }],
  ])('converts %s to %s, and counts it as etcd does', async (code, condition, counts) => {
    const { error, ...counted } = await pass(() => Promise.reject(new RaftError(code, 'no')), now);
    expect(error).toMatchObject({ name: 'ServerError', condition });
    expect(counted).toEqual(counts);
  });

  it('calls the reader synchronously if the local state is linearizable', () => {
    const readIndex = (): never => expect.fail('must not be called');
    const barrier = new ReadBarrier(
      { canReadLocally: true, readIndex, applied: undefined } as never,
      undefined as never,
    );
    let reads = 0;
    barrier.admit({ read: () => reads++, failed: expect.fail });
    expect(reads).toBe(1);
  });

  it('shares a request among readers that arrive together, and calls them in order', async () => {
    let requests = 0;
    const question = new Deferred<number>();
    const next = new Deferred<number>();
    const driver = {
      canReadLocally: false,
      readIndex: () => [question, next][requests]!.promise,
      applied: { reached: now },
    };
    const barrier = new ReadBarrier(driver as never, undefined as never);
    const read: string[] = [];
    const admit = (name: string): void => barrier.admit({ read: () => read.push(name), failed: expect.fail });
    admit('a');
    admit('b');
    requests++;
    admit('c');
    question.resolve(1);
    await expect.poll(() => read).toEqual(['a', 'b']);
    next.resolve(1);
    await expect.poll(() => read).toEqual(['a', 'b', 'c']);
  });

  it('asks the next leader after a change, once', async () => {
    const answers = [Promise.reject(new RaftError('LEADER_CHANGED', 'no')), Promise.resolve(7)];
    const reached: number[] = [];
    const applied = (index: number): Promise<void> => {
      reached.push(index);
      return now();
    };
    expect(await pass(() => answers.shift()!, applied)).toEqual({ failed: 0, timedOut: 0 });
    expect(reached).toEqual([7]);
  });

  it('counts every reader that fails', async () => {
    const counts: number[] = [];
    const question = Promise.reject(new RaftError('LEADER_CHANGED', 'no'));
    const driver = { canReadLocally: false, readIndex: () => question, applied: { reached: now } };
    const barrier = new ReadBarrier(driver as never, { failed: { add: (by: number) => counts.push(by) } } as never);
    const passing = [barrier.pass(), barrier.pass()];
    for (const each of passing) await expect(each).rejects.toMatchObject({ condition: 'LeaderChanged' });
    expect(counts).toEqual([2]);
  });

  it('passes on unknown errors', async () => {
    const bug = new TypeError('bug');
    expect(await pass(() => Promise.reject(bug), now)).toEqual({ error: bug, failed: 1, timedOut: 0 });
  });
});
