import type { FileSystem } from '@kontiki/std';
import { nodeFileSystem } from '@kontiki/std/node';

/** Flips a bit of each occurrence of `bytes`. */
export function damageBytes(content: Buffer, bytes: Uint8Array): Buffer {
  for (let at = content.indexOf(bytes); at >= 0; at = content.indexOf(bytes, at)) content[at]! ^= 1;
  return content;
}

/** Like {@link damageBytes}, in all files of a folder. */
export async function damageFiles(
  folder: string,
  bytes: Uint8Array,
  fileSystem: FileSystem = nodeFileSystem,
): Promise<void> {
  for (const name of await fileSystem.list(folder)) {
    const file = await fileSystem.open(`${folder}/${name}`, 'write');
    const content = Buffer.alloc(await file.size());
    await file.read(content, 0);
    await file.write([damageBytes(content, bytes)], 0);
    await file.close();
  }
}
