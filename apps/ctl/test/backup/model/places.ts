import type { Random } from '@kontiki/std';
import { MemoryFileSystem } from '@kontiki/std/testing';
import { DirectoryStorage } from '../../../src/backup/storage/directory-storage.js';
import type { Storage } from '../../../src/backup/storage/storage.js';
import { MemoryBucket } from '../memory-bucket.js';

/** Where a backup is, with the faults of that kind of place. */
export interface Place {
  /** For commands that only read or prune. */
  storage(): Storage;
  /** For one process that writes. `onOperation` may call `kill`. */
  storageOfWriter(onOperation: () => void): { readonly storage: Storage; kill(): void };
  /** A full disk, or a service that fails. */
  setFailing(isFailing: boolean): void;
  names(): readonly string[];
  alter(name: string, change: (bytes: Uint8Array) => Uint8Array): void;
}

const DIRECTORY = '/backup';

export class DirectoryPlace implements Place {
  readonly #random: Random;
  #fileSystem = new MemoryFileSystem();

  constructor(random: Random) {
    this.#random = random;
  }

  storage(): Storage {
    return new DirectoryStorage(this.#fileSystem, DIRECTORY);
  }

  storageOfWriter(onOperation: () => void): { readonly storage: Storage; kill(): void } {
    const fileSystem = this.#fileSystem;
    fileSystem.before = onOperation;
    const kill = (): void => {
      this.#fileSystem = this.#random.int(2) === 0 ? fileSystem.powerCut(this.#random) : fileSystem.restart();
    };
    return { storage: this.storage(), kill };
  }

  setFailing(isFailing: boolean): void {
    const used = this.#fileSystem.paths().reduce((sum, path) => sum + this.#fileSystem.contents(path).length, 0);
    this.#fileSystem.capacityBytes = isFailing ? used + this.#random.int(1500) : Number.POSITIVE_INFINITY;
  }

  names(): readonly string[] {
    return this.#fileSystem.paths().flatMap((path) => (path.endsWith('.tmp') ? [] : path.slice(DIRECTORY.length + 1)));
  }

  alter(name: string, change: (bytes: Uint8Array) => Uint8Array): void {
    this.#fileSystem.alter(`${DIRECTORY}/${name}`, change);
  }
}

export class BucketPlace implements Place {
  readonly #random: Random;
  readonly bucket = new MemoryBucket();
  #isFailing = false;

  constructor(random: Random) {
    this.#random = random;
  }

  storage(): Storage {
    return this.bucket.storage();
  }

  storageOfWriter(onOperation: () => void): { readonly storage: Storage; kill(): void } {
    let isDead = false;
    const storage = this.bucket.storage(() => {
      if (!isDead) onOperation();
      if (isDead) return 'refused';
      return this.#isFailing
        ? (['refused', 'response lost', 'repeated', 'cut'] as const)[this.#random.int(8)]
        : undefined;
    });
    const kill = (): void => {
      isDead = true;
    };
    return { storage, kill };
  }

  setFailing(isFailing: boolean): void {
    this.#isFailing = isFailing;
  }

  names(): readonly string[] {
    return [...this.bucket.objects.keys()].sort();
  }

  alter(name: string, change: (bytes: Uint8Array) => Uint8Array): void {
    this.bucket.objects.set(name, change(this.bucket.objects.get(name) ?? new Uint8Array(0)));
  }
}
