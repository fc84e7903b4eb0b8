import { toLatin1 } from '@kontiki/std';
import { EXPORT_FORMATS, exportKeys, MAX_FILE_BYTES, MAX_KEYS, TransferError } from '@kontiki/transfer';
import type { Run } from '../../command-line/command.js';
import { toBytes } from '../../formats/text.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { StatusLine } from '../../process/status-line.js';
import { exitWith, withSession } from '../with-session.js';
import { connectedStore } from './flag-values.js';

export const exportCommand: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  const [prefix = '', ...more] = args;
  if (more.length > 0) throw badArguments('kv export takes one prefix at the most, and prints the file: add > FILE');
  if (flags.number('rev') < 0) throw badArguments('--rev must not be negative');
  const format = EXPORT_FORMATS.find((each) => each === flags.text('format'));
  if (flags.isSet('format') && format === undefined)
    throw badArguments(`--format is one of ${EXPORT_FORMATS.join(', ')}`);
  const options = {
    prefix: toLatin1(toBytes(prefix)),
    revision: flags.number('rev'),
    format,
    relative: flags.isOn('relative'),
  };
  await withSession(invocation, async (connected) => {
    const status = new StatusLine(host);
    let last = { count: 0, revision: 0 };
    let bytes = 0;
    try {
      for await (const chunk of exportKeys(connectedStore(connected, flags), options)) {
        last = chunk;
        bytes += Buffer.byteLength(chunk.text);
        host.stdout.write(chunk.text);
        // A slow reader slows the export instead of filling the memory.
        await host.stdout.flushed();
        if (!host.stdout.isTerminal) status.show(`${chunk.count} keys`);
      }
    } catch (error) {
      if (error instanceof TransferError) {
        const message = error.message
          .replace('choose the format', 'use --format')
          .replace('leave out the prefix', '$& with --relative');
        throw new Exit(ExitCode.Error, message, { cause: error });
      }
      exitWith(ExitCode.Error, (message) => (bytes === 0 ? message : `${message}: the export is not complete`))(error);
    } finally {
      status.close();
    }
    host.stderr.write(`Exported ${last.count} keys at revision ${last.revision}\n`);
    if (last.count > MAX_KEYS || bytes > MAX_FILE_BYTES)
      host.stderr.write(
        `An import takes ${MAX_KEYS} keys and ${MAX_FILE_BYTES} bytes: export longer prefixes for it\n`,
      );
  });
};
