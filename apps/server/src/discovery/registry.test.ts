import { type Logger, noopLogger, SeededRandom } from '@kontiki/std';
import { ManualClock } from '@kontiki/std/testing';
import { describe, expect, it } from 'vitest';
import { joinByRegistry, type Registry } from './registry.js';

/** Keys in the order of their creation, as a map keeps them. */
class MemoryRegistry implements Registry {
  readonly keys: Map<string, string>;
  /** Requests that fail before the next one succeeds. */
  failures = 0;

  constructor(size?: string) {
    this.keys = new Map(size === undefined ? [] : [['/_etcd/registry/t/_config/size', size]]);
  }

  async get(key: string): Promise<string | undefined> {
    this.#fail();
    return this.keys.get(key);
  }

  async list(prefix: string): Promise<readonly { readonly key: string; readonly value: string }[]> {
    this.#fail();
    return [...this.keys].filter(([key]) => key.startsWith(prefix)).map(([key, value]) => ({ key, value }));
  }

  async put(key: string, value: string): Promise<void> {
    this.#fail();
    this.keys.set(key, value);
  }

  #fail(): void {
    if (this.failures === 0) return;
    this.failures--;
    throw new Error('no answer');
  }
}

function join(registry: Registry, id: string, name = `m${id}`, logger: Logger = noopLogger): Promise<string> {
  const clock = new ManualClock();
  const joined = joinByRegistry(
    { token: 't', id, member: `${name}=http://10.0.0.${id}:2380` },
    { registry, clock, random: new SeededRandom(1), logger },
  );
  let pending = true;
  void joined.catch(() => {}).finally(() => (pending = false));
  void (async () => {
    while (pending) {
      await new Promise((resolve) => setImmediate(resolve));
      clock.advance(1000);
    }
  })();
  return joined;
}

describe('members that register with one token', () => {
  it('all get the same list, in the order in which they registered, despite failed requests', async () => {
    const registry = new MemoryRegistry('3');
    registry.failures = 4;
    const lists = await Promise.all(['1', '2', '3'].map((id) => join(registry, id)));
    expect(new Set(lists).size).toBe(1);
    expect(lists[0]!.split(',').sort()).toEqual([
      'm1=http://10.0.0.1:2380',
      'm2=http://10.0.0.2:2380',
      'm3=http://10.0.0.3:2380',
    ]);
    // The first start may have been interrupted.
    expect(await join(registry, '2')).toBe(lists[0]);
  });

  it('are rejected if the cluster is complete, has no size, or two have one name', async () => {
    const full = new MemoryRegistry('1');
    await join(full, '1');
    await expect(join(full, '2')).rejects.toThrow('failed to join discovery cluster (discovery: cluster is full');
    expect([...full.keys.keys()]).not.toContain('/_etcd/registry/t/members/2');
    await expect(join(new MemoryRegistry(), '1')).rejects.toThrow('discovery: size key not found');
    for (const size of ['0', 'three', '']) {
      await expect(join(new MemoryRegistry(size), '1')).rejects.toThrow('discovery: size key is bad');
    }
    const namesakes = new MemoryRegistry('2');
    const both = await Promise.allSettled([join(namesakes, '1', 'default'), join(namesakes, '2', 'default')]);
    for (const each of both) expect(String((each as PromiseRejectedResult).reason)).toContain('named "default"');
  });
});
