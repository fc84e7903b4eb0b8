import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

/** A temporary folder for the files of an archive. Their modes depend neither on the umask nor on the checkout. */
export class StagingFolder implements Disposable {
  readonly path: string = mkdtempSync(join(tmpdir(), 'kontiki-staging-'));

  /** @param name  the path in the folder */
  write(name: string, content: string | Uint8Array, mode = 0o644): void {
    const file = join(this.path, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
    chmodSync(file, mode);
    for (let folder = dirname(file); folder.startsWith(this.path); folder = dirname(folder)) chmodSync(folder, 0o755);
  }

  [Symbol.dispose](): void {
    rmSync(this.path, { recursive: true, force: true });
  }
}
