import { execFileSync } from 'node:child_process';
import { closeSync, mkdirSync, mkdtempSync, openSync, rmSync, statfsSync, truncateSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** `tmpfs` is in memory; `ext4` is an image in a temporary file. */
export type SmallDiskKind = 'tmpfs' | 'ext4';

const CHUNK = Buffer.alloc(1024 * 1024);

const mounted = new Set<SmallDisk>();
// First: removing a directory of a frozen disk would hang.
process.prependOnceListener('exit', () => {
  for (const disk of mounted) disk.unmount();
});

/** A file system of limited size, which another file can fill. Mounting needs root. */
export class SmallDisk {
  readonly #directory: string;
  readonly #image: string | undefined;
  #isFrozen = false;

  private constructor(directory: string, image: string | undefined) {
    this.#directory = directory;
    this.#image = image;
  }

  /** Whether this process may mount file systems. */
  static isPossible(kind: SmallDiskKind = 'tmpfs'): boolean {
    try {
      const directory = mkdtempSync(join(tmpdir(), 'kontiki-mount-'));
      try {
        SmallDisk.mount(directory, 4, kind).unmount();
        return true;
      } finally {
        rmSync(directory, { recursive: true });
      }
    } catch {
      return false;
    }
  }

  /** Mounts an empty disk over `directory`. @throws Error if that is not allowed */
  static mount(directory: string, megabytes: number, kind: SmallDiskKind = 'tmpfs'): SmallDisk {
    mkdirSync(directory, { recursive: true });
    let image: string | undefined;
    if (kind === 'tmpfs') run('mount', '-t', 'tmpfs', '-o', `size=${megabytes}m,mode=700`, 'kontiki', directory);
    else {
      image = join(mkdtempSync(join(tmpdir(), 'kontiki-image-')), 'disk');
      closeSync(openSync(image, 'w'));
      truncateSync(image, megabytes * CHUNK.length);
      // Without blocks that only root may use.
      run('mkfs.ext4', '-q', '-F', '-m', '0', image);
      run('mount', '-o', 'loop', image, directory);
    }
    const disk = new SmallDisk(directory, image);
    mounted.add(disk);
    return disk;
  }

  get availableBytes(): number {
    const { bavail, bsize } = statfsSync(this.#directory);
    return bavail * bsize;
  }

  /** Writes another file until nothing more fits. */
  fill(): void {
    const file = openSync(this.#filler, 'a');
    try {
      for (let size = CHUNK.length; size >= 1;) {
        try {
          writeSync(file, CHUNK, 0, size);
        } catch (error) {
          if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
          size = Math.floor(size / 16);
        }
      }
    } finally {
      closeSync(file);
    }
  }

  /** Removes that file. */
  free(): void {
    rmSync(this.#filler, { force: true });
  }

  /** Makes every change hang until {@link thaw}. @throws Error unless it is a mounted `ext4` */
  freeze(): void {
    // The directory would be one of another file system.
    if (!mounted.has(this) || this.#image === undefined) throw new Error('only a mounted ext4 disk can be frozen');
    run('fsfreeze', '--freeze', this.#directory);
    this.#isFrozen = true;
  }

  /** Idempotent. */
  thaw(): void {
    if (this.#isFrozen) run('fsfreeze', '--unfreeze', this.#directory);
    this.#isFrozen = false;
  }

  /** No process may use it. Idempotent. */
  unmount(): void {
    if (!mounted.delete(this)) return;
    this.thaw();
    run('umount', '--lazy', this.#directory);
    if (this.#image !== undefined) rmSync(join(this.#image, '..'), { recursive: true });
  }

  get #filler(): string {
    return join(this.#directory, 'other-file');
  }
}

function run(command: string, ...args: readonly string[]): void {
  execFileSync(command, args, { stdio: ['ignore', 'ignore', 'pipe'] });
}
