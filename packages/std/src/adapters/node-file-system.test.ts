import fs, {
  constants,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { NodeFile, nodeFileSystem, nonBlockingFileSystem, syncDirectory } from './node-file-system.js';

const isWindows = process.platform === 'win32';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'kontiki-files-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const modeOf = (path: string): number => statSync(path).mode & 0o777;
const code = (code: string): object => expect.objectContaining({ code });

it.each([nodeFileSystem, nonBlockingFileSystem])(
  'closes files that are dropped, without an error: %#',
  async (files) => {
    setFlagsFromString('--expose-gc');
    const path = join(directory, 'file');
    writeFileSync(path, 'kept');
    const kept = await files.open(path, 'read');
    const open = vi.spyOn(fs.promises, 'open');
    syncBuiltinESMExports();
    onTestFinished(() => {
      open.mockRestore();
      syncBuiltinESMExports();
    });
    for (let count = 0; count < 100; count++) await files.open(path, 'write');
    // Node would end the process for each handle that is collected while it is open.
    const handles: FileHandle[] = await Promise.all(open.mock.results.map(({ value }) => value));
    const countOpen = (): number => {
      runInNewContext('gc')();
      return handles.filter(({ fd }) => fd >= 0).length;
    };
    await expect.poll(countOpen, { timeout: 10_000 }).toBe(0);
    expect([handles.length, await kept.size()]).toEqual([100, 4]);
    await kept.close();
  },
);

describe('folders', () => {
  it('can be created by several callers below the same new parent', async () => {
    for (let round = 0; round < 20; round++) {
      const paths = ['a/b/c', 'a/b', 'a', ''].map((name) => join(directory, `${round}`, name));
      await Promise.all(paths.map((path) => nodeFileSystem.makeDirectory(path)));
      expect(statSync(paths[0]!).isDirectory()).toBe(true);
    }
  });

  it('are created with their parents, accessible to the owner only, and may exist already', async () => {
    const deep = join(directory, 'a', 'b');
    await nodeFileSystem.makeDirectory(deep);
    await nodeFileSystem.makeDirectory(deep);
    if (!isWindows) expect([modeOf(join(directory, 'a')), modeOf(deep)]).toEqual([0o700, 0o700]);
    writeFileSync(join(deep, 'file'), '');
    await expect(nodeFileSystem.makeDirectory(join(deep, 'file'))).rejects.toEqual(code('EEXIST'));
  });

  it.runIf(process.platform === 'linux')('are refused where the system allows none', async () => {
    await expect(nodeFileSystem.makeDirectory('/proc/kontiki/data')).rejects.toEqual(code('ENOENT'));
  });

  it('list names sorted by code units, whatever the order on the disk', async () => {
    for (const name of ['b', 'a', 'C', '10', '9', 'ä']) writeFileSync(join(directory, name), '');
    expect(await nodeFileSystem.list(directory)).toEqual(['10', '9', 'C', 'a', 'b', 'ä']);
    await expect(nodeFileSystem.list(join(directory, 'no'))).rejects.toEqual(code('ENOENT'));
  });

  it('tell how much can be written to their disk', async () => {
    expect(await nodeFileSystem.availableBytes!(directory)).toBeGreaterThan(0);
    await expect(nodeFileSystem.availableBytes!(join(directory, 'no'))).rejects.toEqual(code('ENOENT'));
  });

  it.skipIf(isWindows)('are synced, and report disk errors', async () => {
    await nodeFileSystem.syncDirectory(directory);
    await expect(nodeFileSystem.syncDirectory(join(directory, 'no'))).rejects.toEqual(code('ENOENT'));
  });

  it.skipIf(isWindows).each([
    ['EINVAL', 'read-only', 'ignored'],
    ['EINVAL', 'writable', 'reported'],
    ['EROFS', 'read-only', 'reported'],
    ['EIO', 'read-only', 'reported'],
  ])('a sync that fails with %s on a %s disk is %s', async (failure, disk, outcome) => {
    const error = (code: string): Error => Object.assign(new Error(code), { code });
    vi.spyOn(fs, 'fsync').mockImplementation((_, done) => done(error(failure)));
    if (disk === 'read-only') vi.spyOn(fs.promises, 'access').mockRejectedValue(error('EROFS'));
    syncBuiltinESMExports();
    onTestFinished(() => {
      vi.restoreAllMocks();
      syncBuiltinESMExports();
    });
    const sync = nodeFileSystem.syncDirectory(directory);
    await (outcome === 'ignored' ? sync : expect(sync).rejects.toEqual(code(failure)));
  });

  it('are not synced on Windows, where that is not possible', async () => {
    await syncDirectory(join(directory, 'no'), 'win32');
  });
});

describe('names', () => {
  it('can be checked, renamed over others, and removed', async () => {
    const [a, b] = [join(directory, 'a'), join(directory, 'b')];
    writeFileSync(a, 'new');
    writeFileSync(b, 'old');
    expect(await nodeFileSystem.exists(a)).toBe(true);
    await nodeFileSystem.rename(a, b);
    expect(await nodeFileSystem.exists(a)).toBe(false);
    expect(readFileSync(b, 'utf8')).toBe('new');
    await nodeFileSystem.remove(b);
    expect(await nodeFileSystem.list(directory)).toEqual([]);
    await expect(nodeFileSystem.remove(b)).rejects.toEqual(code('ENOENT'));
    await expect(nodeFileSystem.rename(a, b)).rejects.toEqual(code('ENOENT'));
  });

  it.skipIf(isWindows)('are missing below a file; an unreadable one is an error', async () => {
    writeFileSync(join(directory, 'file'), '');
    expect(await nodeFileSystem.exists(join(directory, 'file', 'below'))).toBe(false);
    symlinkSync('loop', join(directory, 'loop'));
    await expect(nodeFileSystem.exists(join(directory, 'loop', 'below'))).rejects.toEqual(code('ELOOP'));
  });
});

describe('open', () => {
  it('creates a file for the owner only, and fails if it exists', async () => {
    const path = join(directory, 'file');
    const file = await nodeFileSystem.open(path, 'create');
    expect(file.path).toBe(path);
    if (!isWindows) expect(modeOf(path)).toBe(0o600);
    await file.write([Buffer.from('x')], 0);
    await file.close();
    await expect(nodeFileSystem.open(path, 'create')).rejects.toEqual(code('EEXIST'));
    expect(readFileSync(path, 'utf8')).toBe('x');
  });

  it('fails for missing files, and keeps the content of open ones', async () => {
    const path = join(directory, 'file');
    await expect(nodeFileSystem.open(path, 'read')).rejects.toEqual(code('ENOENT'));
    await expect(nodeFileSystem.open(path, 'write')).rejects.toEqual(code('ENOENT'));
    writeFileSync(path, 'hello');
    const writer = await nodeFileSystem.open(path, 'write');
    await writer.write([Buffer.from('J')], 0);
    await writer.close();
    const reader = await nodeFileSystem.open(path, 'read');
    const buffer = new Uint8Array(5);
    expect(await reader.read(buffer, 0)).toBe(5);
    expect(Buffer.from(buffer).toString()).toBe('Jello');
    await expect(async () => reader.write([Buffer.from('x')], 0)).rejects.toEqual(code('EBADF'));
    await reader.close();
  });
});

describe('a file', () => {
  it('returns fewer bytes only at the end of the file', async () => {
    const path = join(directory, 'file');
    writeFileSync(path, 'abcdef');
    const file = await nodeFileSystem.open(path, 'read');
    const buffer = new Uint8Array(4).fill(0x2e);
    expect(await file.read(buffer, 4)).toBe(2);
    expect(Buffer.from(buffer).toString()).toBe('ef..');
    expect(await file.read(buffer, 6)).toBe(0);
    expect(await file.read(buffer, 60)).toBe(0);
    expect(await file.read(new Uint8Array(0), 0)).toBe(0);
    await file.close();
  });

  it('writes more chunks than the system accepts in one call', async () => {
    const file = await nodeFileSystem.open(join(directory, 'file'), 'create');
    const chunks = Array.from({ length: 5000 }, (_, i) => Buffer.from(i % 7 === 0 ? '' : `${i},`));
    await file.write(chunks, 3);
    await file.write([], 0);
    await file.write([new Uint8Array(0)], 0);
    const meant = Buffer.concat([Buffer.alloc(3), ...chunks]);
    expect(await file.size()).toBe(meant.length);
    expect(readFileSync(file.path).equals(meant)).toBe(true);
    await file.datasync();
    await file.close();
  });

  it('behaves like an array of bytes', async () => {
    const step = fc.oneof(
      fc.tuple(fc.constant('write' as const), fc.array(fc.uint8Array({ maxLength: 20 }), { maxLength: 4 }), fc.nat(60)),
      fc.tuple(fc.constant('truncate' as const), fc.nat(80)),
      fc.tuple(fc.constant('read' as const), fc.nat(60), fc.nat(40)),
    );
    let n = 0;
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 20 }), async (steps) => {
        const file = await nodeFileSystem.open(join(directory, `file-${n++}`), 'create');
        let twin: number[] = [];
        for (const each of steps) {
          if (each[0] === 'write') {
            await file.write(each[1], each[2]);
            const bytes = each[1].flatMap((chunk) => [...chunk]);
            if (bytes.length > 0) while (twin.length < each[2]) twin.push(0);
            twin.splice(each[2], bytes.length, ...bytes);
          } else if (each[0] === 'truncate') {
            await file.truncate(each[1]);
            twin = Array.from({ length: each[1] }, (_, i) => twin[i] ?? 0);
          } else {
            const buffer = new Uint8Array(each[2]);
            const count = await file.read(buffer, each[1]);
            expect([...buffer.subarray(0, count)]).toEqual(twin.slice(each[1], each[1] + each[2]));
          }
          expect(await file.size()).toBe(twin.length);
        }
        await file.close();
      }),
      { numRuns: 50 },
    );
  });

  it('keeps its descriptor until a write in another thread has ended, also by an error', async () => {
    let isClosed = false;
    const handle = { close: async () => void (isClosed = true) };
    const calls: ((error: Error | null, written: number) => void)[] = [];
    const file = new NodeFile('file', handle as unknown as FileHandle, {
      writeAsync: (_fd, _chunks, _at, done) => calls.push(done),
      maxSyncBytes: 0,
    });
    const writing = file.write([new Uint8Array(2)], 0);
    const closing = file.close();
    calls[0]!(null, 1);
    await new Promise(setImmediate);
    expect(isClosed).toBe(false);
    calls[1]!(new Error('EIO'), 0);
    await expect(writing).rejects.toThrow('EIO');
    await closing;
    expect(isClosed).toBe(true);
  });

  it('continues after partial reads and writes', async () => {
    const portions = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 5 });
    const chunks = fc.array(fc.uint8Array({ maxLength: 12 }), { maxLength: 6 });
    await fc.assert(
      fc.property(portions, chunks, fc.nat(5), async (portion, parts, position) => {
        const disk = new Uint8Array(100);
        let calls = 0;
        const little = (asked: number): number => Math.min(asked, portion[calls++ % portion.length]!);
        const write = (buffers: readonly NodeJS.ArrayBufferView[], at: number): number => {
          const whole = Buffer.concat(buffers as readonly Uint8Array[]);
          const written = little(whole.length);
          // Without an error, a disk that accepts nothing would be retried forever.
          expect(written).toBeGreaterThan(0);
          disk.set(whole.subarray(0, written), at);
          return written;
        };
        const file = new NodeFile('file', {} as FileHandle, {
          readAsync: (_, buffer, offset, length, at, done) => {
            const bytesRead = little(length);
            buffer.set(disk.subarray(at, at + bytesRead), offset);
            queueMicrotask(() => done(null, bytesRead));
          },
          writeSync: (_, buffers, at) => write(buffers, at ?? 0),
          writeAsync: (_, buffers, at, done) => queueMicrotask(() => done(null, write(buffers, at))),
          maxSyncBytes: 20,
        });
        const meant = Buffer.concat(parts);
        await file.write(parts, position);
        expect(Buffer.from(disk.subarray(position, position + meant.length))).toEqual(meant);
        const back = new Uint8Array(meant.length);
        expect(await file.read(back, position)).toBe(meant.length);
        expect(Buffer.from(back)).toEqual(meant);
      }),
      { numRuns: 300 },
    );
  });
});

it.runIf(process.platform === 'linux').each([
  ['non-blocking', 'write', true, true],
  ['non-blocking', 'write', false, false],
  ['non-blocking', 'read', true, false],
  ['blocking', 'write', true, false],
] as const)(
  '%s, opened to %s, durable writes preferred: %s, has O_DSYNC: %s',
  async (kind, mode, prefers, expected) => {
    const path = join(realpathSync(directory), 'file');
    writeFileSync(path, 'kept');
    const fileSystem = kind === 'blocking' ? nodeFileSystem : nonBlockingFileSystem;
    const file = await fileSystem.open(path, mode, { prefersDurableWrites: prefers });
    const descriptor = readdirSync('/proc/self/fd').find((name) => {
      try {
        return readlinkSync(`/proc/self/fd/${name}`) === path;
      } catch {
        // It was closed meanwhile.
        return false;
      }
    });
    const flags = /^flags:\s+(\d+)/m.exec(readFileSync(`/proc/self/fdinfo/${descriptor}`, 'latin1'))![1]!;
    const hasFlag = (Number.parseInt(flags, 8) & constants.O_DSYNC) !== 0;
    expect([hasFlag, file.hasDurableWrites, await file.size()]).toEqual([expected, expected, 4]);
    await file.close();
  },
);
