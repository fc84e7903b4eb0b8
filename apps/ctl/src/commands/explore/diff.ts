import { toLatin1 } from '@kontiki/std';
import { pagesOf, rangeOf, type StoredKey, TransferError } from '@kontiki/transfer';
import type { Run } from '../../command-line/command.js';
import { parseInt64, toCount } from '../../formats/go/integer.js';
import { quote } from '../../formats/go/quote.js';
import { toBytes } from '../../formats/text.js';
import { storeOf } from '../../keys/session-store.js';
import { valueLines } from '../../printers/value-lines.js';
import { badArguments, Exit, ExitCode } from '../../process/exit.js';
import { writeStored } from '../../process/write-stored.js';
import { CallError } from '../../session/call-error.js';
import { failedWith } from '../../session/error-kinds.js';
import { merge } from '../../session/pages.js';
import { JoinedBackup } from '../backup/joined-backup.js';
import { exitWith, withSession } from '../with-session.js';

/** `+` a key that is new, `-` one that is gone, `~` one with another value; below it the lines that differ, marked alike. */
export const diff: Run = async (invocation) => {
  const { args, flags, host } = invocation;
  if (args.length === 0 || args.length > 2) throw badArguments('diff takes one or two revisions');
  const [from = 0, to = 0] = args.map((text) => {
    const revision = parseInt64(text);
    if ('problem' in revision)
      throw badArguments(`${quote(text)} is not a revision: diff takes numbers, and a key or prefix with --prefix`);
    return toCount(revision.value);
  });
  const target = { folder: toLatin1(toBytes(flags.text('prefix'))) };
  await withSession(invocation, async ({ session, limited }) => {
    const cluster = storeOf(session, { limited, maxRequestBytes: 0 });
    await using backup = new JoinedBackup(invocation, cluster);
    const store = backup.history.storeFor([target]);
    const print = async (): Promise<void> => {
      const range = rangeOf(target);
      const current = async (): Promise<number> =>
        (await store.range(range.from || '\0', range.end, { limit: 1, keysOnly: true })).revision;
      async function* keysAt(revision: number): AsyncGenerator<StoredKey, void, undefined> {
        for await (const page of pagesOf(store, range, { revision: revision > 0 ? revision : await current() }))
          yield* page;
      }
      for await (const [before, after] of merge(keysAt(from), keysAt(to))) {
        if (before?.modRevision === after?.modRevision) continue;
        const sign = before === undefined ? '+' : after === undefined ? '-' : '~';
        const { key } = (before ?? after)!;
        const lines = valueLines({ key, before: before?.value, after: after?.value }, flags.isOn('show-secrets'));
        writeStored(host.stdout, Buffer.from(`${sign} ${key}\n${lines.join('\n')}\n`, 'latin1'));
      }
    };
    await print().catch((error: Error) => {
      if (error instanceof TransferError)
        throw new Exit(ExitCode.Error, `${error.message}. Name fewer keys with --prefix`, { cause: error });
      if (!(error instanceof CallError)) return backup.rethrow(error);
      if (backup.isOpen && failedWith(error, 'Compacted'))
        throw new Exit(ExitCode.Error, `${error.message}\n${backup.limitText}`, { cause: error });
      return exitWith()(error);
    });
  });
};
