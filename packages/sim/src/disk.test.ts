import type { File, FileSystem } from '@kontiki/std';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Machine, SimProcess } from './machine.js';
import { Simulation } from './simulation.js';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const textOf = (found: Uint8Array): string => new TextDecoder().decode(found);
const SEEDS = Array.from({ length: 200 }, (_, seed) => seed);

interface Bench {
  readonly simulation: Simulation;
  readonly machine: Machine;
  readonly disk: FileSystem;
  /** Runs the simulation until the call returns. */
  after<T>(call: Promise<T>): Promise<T>;
}

function bench(seed = 1): Bench {
  const simulation = new Simulation({ seed, nextIteration: setImmediate });
  const machine = simulation.machine('a');
  return { simulation, machine, disk: machine.boot().fileSystem, after: (call) => answered(simulation, call) };
}

async function answered<T>(simulation: Simulation, call: Promise<T>): Promise<T> {
  let done = false;
  call.then(
    () => {
      done = true;
    },
    () => {
      done = true;
    },
  );
  await simulation.run(simulation.nowMs + 10_000, () => done);
  expect(done).toBe(true);
  return call;
}

/** A folder `/d` with a file `a` that contains `safe`, all synced. */
async function withFile(seed = 1): Promise<Bench & { readonly file: File }> {
  const made = bench(seed);
  const { disk, after } = made;
  await disk.makeDirectory('/d');
  await after(disk.syncDirectory('/'));
  const file = await disk.open('/d/a', 'create');
  await file.write([bytes('safe')], 0);
  await after(file.datasync());
  await after(disk.syncDirectory('/d'));
  return { ...made, file };
}

describe('a disk', () => {
  it('copies the buffers of a write', async () => {
    const { file, machine } = await withFile();
    const buffer = bytes('once');
    await file.write([buffer], 0);
    buffer.fill(0);
    expect(textOf(machine.disk.contents('/d/a'))).toBe('once');
  });

  it('fails as Node does', async () => {
    const { disk } = await withFile();
    await expect(disk.open('/d/a', 'create')).rejects.toMatchObject({ code: 'EEXIST' });
    await expect(disk.open('/d/b', 'read')).rejects.toMatchObject({ code: 'ENOENT' });
    await expect(disk.open('/d', 'read')).rejects.toMatchObject({ code: 'EISDIR' });
    await expect(disk.open('/none/b', 'create')).rejects.toMatchObject({ code: 'ENOENT' });
    await expect(disk.list('/none')).rejects.toMatchObject({ code: 'ENOENT' });
    await expect(disk.list('/d/a')).rejects.toMatchObject({ code: 'ENOTDIR' });
    await expect(disk.remove('/d')).rejects.toMatchObject({ code: 'EISDIR' });
    await disk.makeDirectory('/e');
    await expect(disk.rename('/e', '/d')).rejects.toMatchObject({ code: 'ENOTEMPTY' });
    await expect(disk.rename('/e', '/d/a')).rejects.toMatchObject({ code: 'ENOTDIR' });
    await expect(disk.rename('/f', '/g')).rejects.toMatchObject({ code: 'ENOENT' });
    const reader = await disk.open('/d/a', 'read');
    await expect(reader.write([bytes('x')], 0)).rejects.toMatchObject({ code: 'EBADF' });
    await reader.close();
    await expect(reader.size()).rejects.toMatchObject({ code: 'EBADF' });
  });

  it('keeps synced contents under synced names through any power cut', async () => {
    for (const seed of SEEDS) {
      const { file, machine } = await withFile(seed);
      await file.write([bytes('UNSYNCED')], 4);
      machine.powerCut();
      expect(machine.disk.paths()).toEqual(['/d/a']);
      expect(textOf(machine.disk.contents('/d/a').subarray(0, 4))).toBe('safe');
    }
  });

  it('loses, keeps or tears unsynced writes, at any byte or sector', async () => {
    const found = new Set<string>();
    for (const seed of SEEDS) {
      const { file, machine } = await withFile(seed);
      await file.write([new Uint8Array(600).fill(0x41)], 4);
      machine.powerCut();
      const after = machine.disk.contents('/d/a');
      const size = [4, 604].includes(after.length) ? '' : ' short';
      found.add(`${after[4] ?? '-'} ${after[600] ?? '-'}${size}`);
    }
    expect(found).toContain('- -');
    expect(found).toContain('65 65');
    expect(found).toContain('65 - short');
    expect(found).toContain('0 65');
    expect(found).toContain('65 0');
  });

  it('may lose or keep unsynced names, but a rename is atomic', async () => {
    const found = new Set<string>();
    for (const seed of SEEDS) {
      const { disk, machine } = await withFile(seed);
      await disk.rename('/d/a', '/d/b');
      await (await disk.open('/d/c', 'create')).close();
      machine.powerCut();
      found.add(machine.disk.paths().join(' '));
    }
    expect([...found].sort()).toEqual(['/d/a', '/d/b', '/d/b /d/c']);
  });

  it('renames atomically between folders, and folders with their contents', async () => {
    const found = new Set<string>();
    for (const seed of SEEDS) {
      const { disk, machine, after } = await withFile(seed);
      await disk.makeDirectory('/e');
      await after(disk.syncDirectory('/'));
      await disk.rename('/d/a', '/e/a');
      if (seed % 2 === 0) await after(disk.syncDirectory('/e'));
      machine.powerCut();
      found.add(machine.disk.paths().join(' '));
      if (seed % 2 === 0) expect(machine.disk.paths()).toEqual(['/e/a']);
      const next = machine.boot().fileSystem;
      await next.rename('/e', '/moved');
      expect(await next.exists('/e')).toBe(false);
    }
    expect([...found].sort()).toEqual(['/d/a', '/e/a']);
  });

  it('a sync makes the changes before its start durable, at its end', async () => {
    const ends = new Set<string>();
    for (const seed of SEEDS) {
      const { file, machine, simulation } = await withFile(seed);
      machine.disk.syncMs = { min: 10, max: 10 };
      await file.write([bytes('1')], 4);
      let synced = false;
      void file.datasync().then(() => {
        synced = true;
      });
      await file.write([bytes('2')], 5);
      await simulation.run(simulation.nowMs + 9);
      expect(synced).toBe(false);
      await simulation.run(simulation.nowMs + 2);
      expect(synced).toBe(true);
      machine.powerCut();
      const after = textOf(machine.disk.contents('/d/a'));
      expect(after.startsWith('safe1')).toBe(true);
      ends.add(after);
    }
    expect(ends).toContain('safe1');
    expect(ends).toContain('safe12');
  });

  it('delays only reads by readMs', async () => {
    const { file, machine, simulation } = await withFile(1);
    machine.disk.readMs = { min: 10, max: 10 };
    await file.write([bytes('1')], 4);
    let isRead = false;
    void file.read(new Uint8Array(1), 0).then(() => (isRead = true));
    await simulation.run(simulation.nowMs + 9);
    expect(isRead).toBe(false);
    await simulation.run(simulation.nowMs + 2);
    expect(isRead).toBe(true);
  });

  it('loses the changes of a failed sync, even if a later one succeeds', async () => {
    for (const seed of SEEDS.slice(0, 20)) {
      const { file, machine, after } = await withFile(seed);
      machine.disk.failSyncs(1);
      await file.write([bytes('LOST')], 0);
      await expect(after(file.datasync())).rejects.toMatchObject({ code: 'EIO' });
      await after(file.datasync());
      expect(textOf(machine.disk.contents('/d/a'))).toBe('LOST');
      machine.powerCut();
      expect(textOf(machine.disk.contents('/d/a'))).toBe('safe');
    }
  });

  it('keeps the writes of a killed process, but does not make them durable', async () => {
    const found = new Set<string>();
    for (const seed of SEEDS) {
      const { file, machine } = await withFile(seed);
      await file.write([bytes('seen')], 0);
      machine.kill();
      expect(textOf(machine.disk.contents('/d/a'))).toBe('seen');
      machine.powerCut();
      found.add(textOf(machine.disk.contents('/d/a')));
    }
    expect(found).toContain('safe');
    expect(found).toContain('seen');
  });

  it('a write beyond the capacity writes what fits', async () => {
    const { file, machine } = await withFile();
    machine.disk.capacityBytes = 6;
    await file.write([bytes('over')], 0);
    await expect(file.write([bytes('wx'), bytes('yz')], 4)).rejects.toMatchObject({ code: 'ENOSPC' });
    expect(textOf(machine.disk.contents('/d/a'))).toBe('overwx');
    expect(machine.disk.usedBytes).toBe(6);
  });

  it('locks a folder until it is released or the process ends', async () => {
    const { disk, machine } = await withFile();
    const lock = await disk.lock('/d');
    await expect(disk.lock('/d')).rejects.toThrow('in use');
    await lock.release();
    await disk.lock('/d');
    machine.kill();
    await machine.boot().fileSystem.lock('/d');
  });

  it('flips a bit permanently', async () => {
    const { machine } = await withFile();
    machine.disk.flipBit('/d/a', 9);
    expect(textOf(machine.disk.contents('/d/a'))).toBe('scfe');
    machine.powerCut();
    expect(textOf(machine.disk.contents('/d/a'))).toBe('scfe');
  });

  it('is empty after it was replaced', async () => {
    const { machine } = await withFile();
    machine.kill();
    machine.disk.wipe();
    expect(machine.disk.paths()).toEqual([]);
  });

  it('intercepts one call, which has no effect and never resolves if the process ended', async () => {
    const { simulation, machine, disk, file } = await withFile();
    let sprung = 0;
    machine.disk.interceptCall(2, () => {
      sprung++;
      machine.kill();
    });
    await file.write([bytes('1')], 4);
    expect(sprung).toBe(0);
    let settled = false;
    const settle = (): void => {
      settled = true;
    };
    file.write([bytes('2')], 5)?.then(settle, settle);
    disk.list('/').then(settle, settle);
    await simulation.run(1_000);
    expect([sprung, settled]).toEqual([1, false]);
    expect(textOf(machine.disk.contents('/d/a'))).toBe('safe1');
  });

  it('calls `before` for every operation, which can make it fail', async () => {
    const { machine, disk, file } = await withFile();
    const calls: string[] = [];
    machine.disk.before = (operation, path) => {
      calls.push(`${operation} ${path}`);
      if (operation === 'remove') throw new Error('no');
    };
    await file.write([bytes('1')], 0);
    await expect(disk.remove('/d/a')).rejects.toThrow('no');
    expect(await disk.exists('/d/a')).toBe(true);
    expect(calls).toEqual(['write /d/a', 'remove /d/a', 'exists /d/a']);
  });
});

describe('a disk and its reference model', () => {
  const NAMES = ['a', 'b', 'c'];
  const name = fc.constantFrom(...NAMES);
  const step = fc.oneof(
    fc.record({ kind: fc.constant('write' as const), name, at: fc.nat(8), text: fc.string({ maxLength: 6 }) }),
    fc.record({ kind: fc.constant('truncate' as const), name, length: fc.nat(12) }),
    fc.record({ kind: fc.constant('rename' as const), name, to: name }),
    fc.record({ kind: fc.constant('remove' as const), name }),
    fc.record({ kind: fc.constant('datasync' as const), name }),
    fc.record({ kind: fc.constant('syncDirectory' as const) }),
    fc.record({ kind: fc.constant('powerCut' as const) }),
    fc.record({ kind: fc.constant('kill' as const) }),
  );

  it('have the same files after any history; a power cut adds nothing', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.array(step, { maxLength: 40 }), async (seed, steps) => {
        const { simulation, machine } = bench(seed);
        let process: SimProcess = machine.process!;
        let files = new Map<string, number[]>();
        const seen = (): Map<string, number[]> =>
          new Map(machine.disk.paths().map((path) => [path.slice(1), [...machine.disk.contents(path)]]));
        for (const each of steps) {
          const { fileSystem } = process;
          if (each.kind === 'powerCut' || each.kind === 'kill') {
            machine[each.kind]();
            process = machine.boot();
            // The result of a power cut is random; but every name must have been used, and no file may be longer than
            // possible.
            if (each.kind === 'kill') expect(seen()).toEqual(files);
            for (const [path, contents] of seen()) {
              expect(NAMES).toContain(path);
              expect(contents.length).toBeLessThan(15);
            }
            files = seen();
            continue;
          }
          if (each.kind === 'syncDirectory') {
            await answered(simulation, fileSystem.syncDirectory('/'));
            continue;
          }
          const path = `/${each.name}`;
          const contents = files.get(each.name);
          if (each.kind === 'write') {
            const file = await fileSystem.open(path, contents === undefined ? 'create' : 'write');
            const written = [...bytes(each.text)].slice(0, 6);
            await file.write([Uint8Array.from(written)], each.at);
            const after = contents ?? [];
            if (written.length > 0) {
              while (after.length < each.at) after.push(0);
              after.splice(each.at, written.length, ...written);
            }
            files.set(each.name, after);
          } else if (contents === undefined) {
            await expect(fileSystem.open(path, 'write')).rejects.toMatchObject({ code: 'ENOENT' });
          } else if (each.kind === 'truncate') {
            await (await fileSystem.open(path, 'write')).truncate(each.length);
            while (contents.length < each.length) contents.push(0);
            contents.length = each.length;
          } else if (each.kind === 'rename') {
            await fileSystem.rename(path, `/${each.to}`);
            files.delete(each.name);
            files.set(each.to, contents);
          } else if (each.kind === 'remove') {
            await fileSystem.remove(path);
            files.delete(each.name);
          } else await answered(simulation, (await fileSystem.open(path, 'write')).datasync());
          expect(seen()).toEqual(files);
        }
      }),
    );
  });

  it('a power cut has no effect after everything was synced', async () => {
    const writes = fc.array(fc.tuple(name, fc.nat(2_000), fc.uint8Array({ maxLength: 1_200 })), { maxLength: 20 });
    await fc.assert(
      fc.property(fc.nat(), writes, async (seed, list) => {
        const { simulation, machine, disk } = bench(seed);
        for (const [each, at, data] of list) {
          const file = await disk.open(`/${each}`, (await disk.exists(`/${each}`)) ? 'write' : 'create');
          await file.write([data], at);
          await answered(simulation, file.datasync());
        }
        await answered(simulation, disk.syncDirectory('/'));
        const state = (): unknown => machine.disk.paths().map((path) => [path, machine.disk.contents(path)]);
        const before = state();
        machine.powerCut();
        expect(state()).toEqual(before);
      }),
      { numRuns: 50 },
    );
  });
});

it('a frozen disk ends no sync until it thaws, and a disk tells its free space and its open files', async () => {
  const simulation = new Simulation({ seed: 1, nextIteration: setImmediate });
  const machine = simulation.machine('a');
  const { fileSystem, life } = machine.boot();
  machine.disk.capacityBytes = 10;
  const file = await fileSystem.open('/f', 'create');
  await file.write([Uint8Array.of(1, 2, 3)], 0);
  expect(await fileSystem.availableBytes!('/')).toBe(7);
  machine.disk.freeze();
  let isSynced = false;
  void file.datasync().then(() => (isSynced = true));
  await simulation.run(60_000);
  expect([isSynced, life.pendingTimers]).toEqual([false, 0]);
  machine.disk.thaw();
  expect(life.pendingTimers).toBe(1);
  await simulation.run(60_001);
  expect([isSynced, life.pendingTimers, machine.disk.openPaths()]).toEqual([true, 0, ['/f']]);
  await file.close();
  expect(machine.disk.openPaths()).toEqual([]);
});

describe('a durable write', () => {
  async function withDurableFile(seed = 1): Promise<Bench & { readonly file: File; readonly durable: File }> {
    const made = await withFile(seed);
    made.machine.disk.grantsDurableWrites = true;
    return { ...made, durable: await made.disk.open('/d/a', 'write', { prefersDurableWrites: true }) };
  }

  /** What the file can hold after the work and a power cut, with `.` for a zero. */
  async function outcomes(
    work: (made: Awaited<ReturnType<typeof withDurableFile>>) => Promise<void>,
  ): Promise<string[]> {
    const found = new Set<string>();
    for (const seed of SEEDS) {
      const made = await withDurableFile(seed);
      await work(made);
      made.machine.powerCut();
      found.add(textOf(made.machine.disk.contents('/d/a')).replaceAll('\0', '.'));
    }
    return [...found].sort();
  }

  it('is granted only to a file that prefers it, by a disk that has it', async () => {
    const { disk, durable, machine } = await withDurableFile();
    expect(durable.hasDurableWrites).toBe(true);
    expect((await disk.open('/d/a', 'write')).hasDurableWrites).toBe(false);
    machine.disk.grantsDurableWrites = false;
    expect((await disk.open('/d/a', 'write', { prefersDurableWrites: true })).hasDurableWrites).toBe(false);
  });

  it('keeps its own bytes through a power cut, and promises nothing for others', async () => {
    const found = await outcomes(async ({ file, durable, after }) => {
      await file.write([bytes('1')], 4);
      await after(durable.write([bytes('2'), bytes('3')], 5)!);
    });
    expect(found).toEqual(['safe.23', 'safe123']);
  });

  it('is not undone by an earlier write of its bytes', async () => {
    const found = await outcomes(async ({ file, durable, after }) => {
      await file.write([bytes('11')], 4);
      await after(durable.write([bytes('2')], 5)!);
    });
    expect(found).toEqual(['safe12']);
  });

  it('can be torn until it has ended', async () => {
    const found = await outcomes(async ({ durable, machine, simulation }) => {
      machine.disk.freeze();
      void durable.write([bytes('12')], 4);
      await simulation.run(simulation.nowMs + 1000);
    });
    expect(found).toEqual(expect.arrayContaining(['safe', 'safe1', 'safe12']));
  });

  it('fails as a sync does, and its bytes are lost also for a later sync', async () => {
    const found = await outcomes(async ({ durable, machine, after }) => {
      machine.disk.failSyncs(1);
      await expect(after(durable.write([bytes('1')], 4)!)).rejects.toMatchObject({ code: 'EIO' });
      await after(durable.datasync());
    });
    expect(found).toEqual(['safe']);
  });
});

describe('a call that runs at a power cut', () => {
  it('has no effect if its hook has cut the power', async () => {
    const { disk, machine } = await withFile();
    machine.disk.before = () => machine.powerCut();
    void disk.remove('/d/a');
    expect(machine.disk.paths()).toEqual(['/d/a']);
  });

  it('syncs nothing if its process has survived', async () => {
    const { disk, file, machine, after } = await withFile();
    const running = [file.datasync(), disk.syncDirectory('/d')];
    machine.disk.powerCut();
    const results = await after(Promise.allSettled([...running, file.datasync()]));
    expect(results).toMatchObject(Array(3).fill({ reason: { code: 'EIO' } }));
  });
});
