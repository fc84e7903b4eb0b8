import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, closeSync, mkdirSync, openSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { promisify } from 'node:util';
import { canEnterNamespaces, isInNamespaces } from './namespaces.js';
import { compile, RigProgram } from './rig-program.js';

export type VolumeFileSystem = 'ext4' | 'xfs';

export interface VolumeSpeed {
  /** Of each request. Many can be in flight. */
  readonly latencyMs: number;
  /** Shared by reads and writes, as is the next. */
  readonly bytesPerSecond: number;
  readonly requestsPerSecond: number;
}

/** What has reached the device, with the journal of the file system. */
export interface VolumeWrites {
  readonly bytes: number;
  readonly requests: number;
}

/** Nothing is left to be initialized in the background. */
const MKFS_OPTIONS: Readonly<Record<VolumeFileSystem, readonly string[]>> = {
  ext4: ['-q', '-T', 'largefile', '-E', 'nodiscard,lazy_itable_init=0,lazy_journal_init=0'],
  xfs: ['-q', '-K'],
};

const run = promisify(execFile);
const mountPoints = new Set<string>();
// First: the directories that are removed at the exit contain them.
process.prependOnceListener('exit', () => {
  for (const directory of mountPoints) spawnSync('umount', ['--lazy', directory]);
});

/**
 * A file system of the kernel on a block device in memory, which can be as slow as a network volume, counts what is
 * written to it, and can lose its power. Needs `enterNamespaces`.
 */
export class Volume {
  readonly #device: RigProgram;
  /** The loop device, which the kernel removes when it is neither open nor mounted. */
  #loop: { readonly path: string; readonly descriptor: number } | undefined;
  #directory: string | undefined;
  #ofFormat: VolumeWrites = { bytes: 0, requests: 0 };

  private constructor(device: RigProgram) {
    this.#device = device;
  }

  /** What a volume needs and this machine does not have. */
  static lacks(fileSystem: VolumeFileSystem): string | undefined {
    if (process.getuid?.() !== 0 || !canEnterNamespaces()) return 'root on Linux, and the right to mount';
    if (spawnSync(`mkfs.${fileSystem}`, ['-V']).error !== undefined) return `mkfs.${fileSystem}`;
    try {
      compile('delayed-link');
      const trial = spawnSync(compile('block-device'), [String(2 ** 20), `${tmpdir()}/`], { input: 'attach\n' });
      return trial.status === 0 ? undefined : `FUSE and loop devices: ${String(trial.stderr).trim()}`;
    } catch (error) {
      return (error as Error).message;
    }
  }

  /** An empty volume without limits of speed. Only what is written to it takes memory. */
  static async create(fileSystem: VolumeFileSystem, gibibytes: number): Promise<Volume> {
    if (!isInNamespaces()) throw new Error('volumes are mounted only after enterNamespaces');
    const volume = new Volume(new RigProgram('block-device', [Math.ceil(gibibytes) * 2 ** 30, `${tmpdir()}/`]));
    try {
      await run(`mkfs.${fileSystem}`, [...MKFS_OPTIONS[fileSystem], await volume.#attach()]);
      volume.#ofFormat = await volume.#count();
      return volume;
    } catch (error) {
      await volume.close();
      throw error;
    }
  }

  /** @param directory  below the temporary directory; it is created */
  mount(directory: string): void {
    mkdirSync(directory, { recursive: true });
    execFileSync('mount', [this.#loop!.path, directory], { stdio: ['ignore', 'ignore', 'pipe'] });
    mountPoints.add(directory);
    this.#directory = directory;
    chmodSync(directory, 0o700);
  }

  /** @param speed  undefined: as fast as the machine is */
  async setSpeed(speed: VolumeSpeed | undefined): Promise<void> {
    const { latencyMs = 0, bytesPerSecond = 0, requestsPerSecond = 0 } = speed ?? {};
    await this.#device.send(`speed ${Math.round(latencyMs * 1e3)} ${bytesPerSecond} ${requestsPerSecond}`);
  }

  /** Writes what the page cache still holds. @returns all writes since the file system was made */
  async flush(): Promise<VolumeWrites> {
    await run('sync', ['--file-system', this.#directory!]);
    const { bytes, requests } = await this.#count();
    return { bytes: bytes - this.#ofFormat.bytes, requests: requests - this.#ofFormat.requests };
  }

  /**
   * Loses all that has not reached the device, tears the write in flight, and mounts the file system again.
   * @param kill  ends every process that uses the volume
   */
  async cutPower(kill: () => Promise<unknown>): Promise<void> {
    const directory = this.#directory!;
    await this.#device.send('cut');
    await kill();
    await this.#detach();
    await this.#attach();
    this.mount(directory);
  }

  /** No process may use it. */
  async close(): Promise<void> {
    try {
      await this.#detach();
    } finally {
      await this.#device.close();
    }
  }

  async #count(): Promise<VolumeWrites> {
    const [bytes = 0, requests = 0] = (await this.#device.send('count')).split(' ').map(Number);
    return { bytes, requests };
  }

  async #attach(): Promise<string> {
    const path = await this.#device.send('attach');
    this.#loop = { path, descriptor: openSync(path, 'r') };
    // The device keeps it open until the next command.
    await this.#count();
    return path;
  }

  async #detach(): Promise<void> {
    if (this.#directory !== undefined) {
      await run('umount', [this.#directory]);
      mountPoints.delete(this.#directory);
    }
    if (this.#loop !== undefined) closeSync(this.#loop.descriptor);
    [this.#directory, this.#loop] = [undefined, undefined];
  }
}
