import { stat } from 'node:fs/promises';
import { readSmallFile } from '@kontiki/std/node';
import { checkFileSize, MAX_FILE_BYTES, TransferError } from '@kontiki/transfer';
import { Exit, ExitCode } from '../process/exit.js';
import type { Host } from '../process/host.js';
import { systemMessage } from '../session/settings.js';

/** The bytes of a file, or of the standard input for `-`. @throws TransferError if it is too large; Exit */
export async function readImportSource(path: string, { stdin }: Pick<Host, 'stdin'>): Promise<Uint8Array> {
  if (path === '-') return stdin.readAll(MAX_FILE_BYTES);
  try {
    checkFileSize((await stat(path)).size);
    return await readSmallFile(path, MAX_FILE_BYTES);
  } catch (error) {
    throw error instanceof TransferError ? error : new Exit(ExitCode.Error, systemMessage('open', path, error));
  }
}
