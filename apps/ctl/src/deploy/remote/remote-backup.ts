import { BackupError, missing } from '../../backup/errors.js';
import { HIDDEN } from '../../backup/storage/directory-storage.js';
import type { Storage } from '../../backup/storage/storage.js';
import { CHUNK_BYTES, type RemoteShell } from './remote-shell.js';
import { scriptOf } from './script.js';
import functions from './scripts/backup.sh?raw';

/** Reads a backup in a directory of another machine, so that a restore fetches only the files of its point. */
export function remoteBackup(shell: RemoteShell, directory: string): Storage {
  const location = `${shell.target.machine}:${directory}`;
  const readOnly = (): Promise<never> => Promise.reject(new BackupError('REFUSED', `${location} is only read`));
  return {
    location,
    async *list({ prefix = '', after = '' } = {}) {
      const text = (await shell.run(scriptOf(functions, ['list_files', directory]))).toString();
      yield [...text.matchAll(/(\d+) ([^\0]*)\0/g)]
        .map(([, bytes, name]) => ({ name: name!, bytes: Number(bytes) }))
        .filter(({ name }) => name.startsWith(prefix) && name > after && !HIDDEN.test(name))
        .sort((a, b) => (a.name < b.name ? -1 : 1));
    },
    async *read(name, start = 0) {
      for (let offset = start; ; offset += CHUNK_BYTES) {
        const reply = await shell.run(scriptOf(functions, ['read_chunk', `${directory}/${name}`, offset, CHUNK_BYTES]));
        if (reply.toString('latin1', 0, 1) === '-') throw missing(name);
        if (reply.length > 1) yield reply.subarray(1);
        if (reply.length <= CHUNK_BYTES) return;
      }
    },
    create: readOnly,
    remove: readOnly,
  };
}
