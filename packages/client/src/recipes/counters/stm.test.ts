import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TestEnvironment } from '../../../test/support/environment.js';
import type { Client } from '../../client.js';
import { json } from '../../typed/codec.js';
import { type Isolation, stm, type Tx } from '../index.js';

let environment: TestEnvironment;
let client: Client;
beforeEach(() => {
  environment = new TestEnvironment();
  client = environment.client();
});
afterEach(() => environment.close());

describe('a transaction as a function', () => {
  it('sees its own writes, and other clients see them only after the commit', async () => {
    await client.put('a', '1');
    const result = await stm(client, async (tx) => {
      expect(await tx.get('a')).toBe('1');
      tx.put('a', '2');
      tx.put('b', 'new');
      tx.delete('b');
      expect([await tx.get('a'), await tx.get('b'), (await tx.entry('a'))?.value]).toEqual(['2', undefined, '1']);
      expect((await client.get('a'))?.value).toBe('1');
      return 'done';
    });
    expect([result, (await client.get('a'))?.value, await client.get('b')]).toEqual(['done', '2', undefined]);
  });

  it('treats texts that are stored as the same key as one', async () => {
    await stm(client, async (tx) => {
      tx.put('a\ud83d', '1');
      tx.put('a\ud83e', `${await tx.get('a\ud83f')}2`);
    });
    expect((await client.get('a\ud83d'))?.value).toBe('12');
  });

  it('writes nothing if its function throws', async () => {
    const failing = stm(client, (tx) => {
      tx.put('a', '1');
      throw new Error('mine');
    });
    await expect(failing).rejects.toThrow('mine');
    expect(await client.get('a')).toBeUndefined();
  });

  it('runs again after a conflict, with the current values', async () => {
    await client.put('n', '1');
    const seen: unknown[] = [];
    await stm(client, async (tx) => {
      seen.push(await tx.get('n'));
      if (seen.length === 1) await client.put('n', '10');
      tx.put('n', `${Number(await tx.get('n')) + 1}`);
    });
    expect([seen, (await client.get('n'))?.value]).toEqual([['1', '10'], '11']);
  });

  it('fails after the maximum number of attempts', async () => {
    const unlucky = stm(
      client,
      async (tx) => {
        tx.put('n', `${await tx.get('n')}`);
        await client.put('n', 'theirs');
      },
      { attempts: 3 },
    );
    await expect(environment.until(unlucky)).rejects.toMatchObject({ code: 'FAILED_PRECONDITION' });
    await expect(stm(client, () => 0, { attempts: 0 })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  });

  it('reads prefetched keys in one request', async () => {
    await client.put('a', '1');
    const etcd = environment.etcd.faults;
    const sum = stm(
      client,
      async (tx) => {
        // Nobody is asked any more.
        etcd.answer('NoSpace', Number.POSITIVE_INFINITY);
        return [await tx.get('a'), await tx.get('b')];
      },
      { prefetch: ['a', 'b'] },
    );
    expect(await sum).toEqual(['1', undefined]);
    etcd.heal();
  });

  it('runs again if its snapshot is compacted', async () => {
    await client.put('a', '1');
    let runs = 0;
    const read = async (tx: Tx): Promise<unknown> => {
      const a = await tx.get('a');
      if (++runs === 1) {
        await client.put('a', '2');
        await environment.etcd.faults.compact();
      }
      return [a, await tx.get('b')];
    };
    expect(await environment.until(stm(client, read))).toEqual(['2', undefined]);
  });

  it('does not run again if the outcome of the commit is unknown', async () => {
    environment.etcd.faults.loseAnswers(1, { method: 'Txn' });
    await expect(stm(client, (tx) => tx.put('a', '1'))).rejects.toMatchObject({ code: 'MAYBE_APPLIED' });
    expect((await client.get('a'))?.version).toBe(1);
  });

  it('writes and reads typed values', async () => {
    const store = client.namespace('n/').store({ value: json<{ n: number }>() });
    const copy = await stm(store, async (tx) => {
      const value = { n: 1 };
      tx.put('a', value);
      value.n = 2;
      return tx.get('a');
    });
    expect([copy, (await store.get('a'))?.value]).toEqual([{ n: 1 }, { n: 1 }]);
  });
});

describe('isolation', () => {
  /** Runs a transaction during which another client changes `x` and `y`. */
  async function during(isolation: Isolation, body: (tx: Tx) => Promise<void>): Promise<[runs: number, x: string]> {
    await client.put('x', '0');
    await client.put('y', '0');
    let runs = 0;
    await stm(
      client,
      async (tx) => {
        runs++;
        await body(tx);
      },
      { isolation },
    );
    return [runs, (await client.get('x'))!.value];
  }
  const change = async (): Promise<void> => {
    await client
      .txn()
      .then((t) => [t.put('x', '1'), t.put('y', '1')])
      .commit();
  };
  const levels: readonly Isolation[] = ['serializable-snapshot', 'serializable', 'repeatable-reads', 'read-committed'];
  const runsOf = async (body: () => (tx: Tx) => Promise<void>): Promise<number[]> => {
    const runs: number[] = [];
    for (const level of levels) runs.push((await during(level, body()))[0]);
    return runs;
  };
  /** Once per transaction. */
  const once = (): (() => Promise<void>) => {
    let isDone = false;
    return async () => {
      if (!isDone) await change();
      isDone = true;
    };
  };

  it('determines whether changes of keys that were read conflict', async () => {
    const body = () => {
      const changed = once();
      return async (tx: Tx): Promise<void> => {
        await tx.get('x');
        await changed();
        tx.put('z', '');
      };
    };
    expect(await runsOf(body)).toEqual([2, 2, 2, 1]);
  });

  it('determines whether changes of keys that were only written conflict', async () => {
    const body = () => {
      const changed = once();
      return async (tx: Tx): Promise<void> => {
        await tx.get('z');
        await changed();
        tx.put('x', 'mine');
      };
    };
    expect(await runsOf(body)).toEqual([2, 1, 1, 1]);
  });

  it('determines whether all reads are of one revision', async () => {
    const sums: string[] = [];
    for (const level of levels) {
      const changed = once();
      await during(level, async (tx) => {
        const x = await tx.get('x');
        await changed();
        sums.push(`${x}${await tx.get('y')}`);
      });
    }
    // What only reads is never in the wrong, unless what it read was never true together.
    expect(sums).toEqual(['00', '00', '01', '11', '01']);
  });

  it('applies to concurrent reads', async () => {
    const [sum] = await Promise.all([
      stm(client, async (tx) => (await Promise.all(['x', 'y'].map((key) => tx.get(key)))).join()),
      change(),
    ]);
    expect(['', ',', '1,1']).toContain(sum);
  });
});

describe('a forgotten await', () => {
  it.each([[[]], [['a', 'b']]])('writes nothing while a read is pending, with prefetch %j', async (prefetch) => {
    const strays: Promise<void>[] = [];
    const running = stm(
      client,
      async (tx) => {
        tx.put('c', '1');
        for (const key of ['a', 'b']) strays.push((async () => tx.put(key, `${await tx.get(key)}!`))());
        void Promise.allSettled(strays);
      },
      { prefetch },
    );
    await expect(running).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', message: expect.stringMatching(/await/) });
    for (const stray of strays) await expect(stray).rejects.toMatchObject({ code: 'CLOSED' });
    expect(await client.count({ prefix: '' })).toBe(0);
  });

  it.each(['get', 'entry'] as const)('writes nothing if the result of %s was never taken', async (method) => {
    const running = stm(client, async (tx) => {
      tx.put('b', `${tx[method]('a')}`);
      await tx.get('a');
      await tx.get('other');
    });
    await expect(running).rejects.toThrow('await it first');
    expect(await client.get('b')).toBeUndefined();
  });

  it('cannot write after its function has returned or thrown', async () => {
    const ended: Tx[] = [];
    await stm(client, (tx) => void ended.push(tx));
    await expect(stm(client, (tx) => Promise.reject(ended.push(tx)))).rejects.toBe(2);
    for (const tx of ended) {
      expect(() => tx.put('a', '1')).toThrow('has ended');
      expect(() => tx.delete('a')).toThrow('has ended');
    }
  });
});

it.each([false, true])('a function may return before its reads have ended, with a write: %s', async (writes) => {
  const priceOf = async (tx: Tx) => tx.get(`prices/${await tx.get('product')}`);
  const result = await stm(client, async (tx) => {
    const [account, _stock, _price] = [tx.get('account'), tx.get('stock'), priceOf(tx)];
    if (writes) tx.put('attempt', '1');
    return (await account) ?? 'no such user';
  });
  expect([result, await client.count({ prefix: '' })]).toEqual(['no such user', Number(writes)]);
});

it('a put of a key that was read with a lease must say what becomes of the lease', async () => {
  await client.put('a', '1', { ttl: '1h' });
  const { lease } = (await client.get('a'))!;
  const append = (options?: { lease: 'keep' | 'none' }) =>
    stm(client, async (tx) => tx.put('a', `${await tx.get('a')}!`, options));
  await expect(append()).rejects.toMatchObject({ code: 'FAILED_PRECONDITION', key: 'a' });
  await append({ lease: 'keep' });
  expect(await client.get('a')).toMatchObject({ value: '1!', lease });
  await append({ lease: 'none' });
  await append();
  expect(await client.get('a')).toMatchObject({ value: '1!!!', lease: undefined });
});
