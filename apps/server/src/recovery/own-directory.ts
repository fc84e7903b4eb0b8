/*
 * The countdowns of leases are right only if the member has seen every renewal since they were recorded. A copy of its
 * directory may be older. So `member/snap/kontiki-place` describes itself, in a way that a copy of it does not fit.
 */
import { type File, type FileSystem, fromLatin1, toLatin1 } from '@kontiki/std';

const NAME = 'kontiki-place';

/** Tells whether the data directory is the one in which the member has last caught up. */
export class OwnDirectory {
  readonly #fileSystem: FileSystem;
  readonly #snap: string;
  #isOwn = false;

  private constructor(fileSystem: FileSystem, snap: string) {
    this.#fileSystem = fileSystem;
    this.#snap = snap;
  }

  /** @param snap  `member/snap` */
  static async open(fileSystem: FileSystem, snap: string): Promise<OwnDirectory> {
    const directory = new OwnDirectory(fileSystem, snap);
    if (!(await fileSystem.exists(`${snap}/${NAME}`))) return directory;
    const file = await fileSystem.open(`${snap}/${NAME}`, 'read');
    try {
      const bytes = new Uint8Array(100);
      const text = toLatin1(bytes.subarray(0, await file.read(bytes, 0)));
      directory.#isOwn = text === (await directory.#describe(file));
    } finally {
      await file.close();
    }
    return directory;
  }

  get isOwn(): boolean {
    return this.#isOwn;
  }

  /** To be called when the member has caught up: its leader has then confirmed or discarded the countdowns. */
  async adopt(): Promise<void> {
    if (this.#isOwn) return;
    this.#isOwn = true;
    const path = `${this.#snap}/${NAME}`;
    // A file that is torn or lost only makes leases longer.
    if (await this.#fileSystem.exists(path)) await this.#fileSystem.remove(path);
    const file = await this.#fileSystem.open(path, 'create');
    try {
      await file.write([fromLatin1(await this.#describe(file))], 0);
      await file.datasync();
    } finally {
      await file.close();
    }
    await this.#fileSystem.syncDirectory(this.#snap);
  }

  /** Neither changes with a rename, a remount or another owner. */
  async #describe(file: File): Promise<string> {
    const [times, identity] = [await this.#fileSystem.times?.(`${this.#snap}/${NAME}`), await file.identity?.()];
    return `${times?.created} ${identity?.inode}\n`;
  }
}
