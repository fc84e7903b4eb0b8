import { BackupError, missing } from '../../backup/errors.js';
import { INDEX_PREFIX } from '../../backup/format/file-names.js';
import { HIDDEN } from '../../backup/storage/directory-storage.js';
import type { Storage } from '../../backup/storage/storage.js';
import { CHUNK_BYTES, type RemoteShell } from './remote-shell.js';
import { type Call, scriptOf } from './script.js';
import functions from './scripts/backup.sh?raw';
import { UnreachableError } from './ssh.js';

/** Reads a backup in a directory of another machine, so that a command fetches only the files that it needs. */
export function remoteBackup(shell: RemoteShell, directory: string): Storage {
  const location = `${shell.target.machine}:${directory}`;
  const readOnly = (): Promise<never> => Promise.reject(new BackupError('REFUSED', `${location} is only read`));
  const run = (call: Call): Promise<Buffer> =>
    shell.run(scriptOf(functions, call)).catch((cause: Error) => {
      throw cause instanceof UnreachableError
        ? cause
        : new BackupError('STORAGE', `${location}: ${cause.message}`, { cause });
    });
  /** A week has hundreds of these small files, and they never change. */
  let index: Promise<ReadonlyMap<string, Buffer>> | undefined;
  return {
    location,
    async *list({ prefix = '', after = '' } = {}) {
      const text = (await run(['list_files', directory])).toString();
      yield [...text.matchAll(/(\d+) ([^\0]*)\0/g)]
        .map(([, bytes, name]) => ({ name: name!, bytes: Number(bytes) }))
        .filter(({ name }) => name.startsWith(prefix) && name > after && !HIDDEN.test(name))
        .sort((a, b) => (a.name < b.name ? -1 : 1));
    },
    async *read(name, start = 0) {
      if (name.startsWith(INDEX_PREFIX)) index ??= run(['read_files', directory, INDEX_PREFIX]).then(parseFiles);
      const known = name.startsWith(INDEX_PREFIX) ? (await index!).get(name) : undefined;
      if (known !== undefined) return yield known.subarray(start);
      for (let offset = start; ; offset += CHUNK_BYTES) {
        const call: Call = ['read_chunk', `${directory}/${name}`, offset, CHUNK_BYTES];
        // A running service may remove the file just when it is opened. The second attempt then finds none.
        const reply = await run(call).catch(() => run(call));
        if (reply.toString('latin1', 0, 1) === '-') throw missing(name);
        if (reply.length > 1) yield reply.subarray(1);
        if (reply.length <= CHUNK_BYTES) return;
      }
    },
    create: readOnly,
    remove: readOnly,
  };
}

function parseFiles(lines: Buffer): ReadonlyMap<string, Buffer> {
  return new Map(
    [...lines.toString().matchAll(/^(\S+) (\S*)$/gm)].map(([, name, bytes]) => [name!, Buffer.from(bytes!, 'base64')]),
  );
}
